package lock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A lock that clients get in the order in which they ask for it. */
public final class Lock {
    private final Deque<String> queue = new ArrayDeque<>();

    public void request(String client) {
        if (!queue.contains(client)) {
            queue.add(client);
        }
    }

    public void release(String client) {
        if (client.equals(queue.peek())) {
            queue.remove();
        }
    }

    /** The client that has the lock, followed by those that wait for it. */
    public List<String> queue() {
        return List.copyOf(queue);
    }
}
