package examples.queue;

import dev.quorate.toolkit.Quorate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueueTest {
    @Test
    void noThreadWaitsWithoutReason() {
        Quorate.spec("src/test/java/examples/queue/BoundedQueue.tla").isFollowedBy(QueueWithThreads::new);
    }

    /** A queue, and real threads that use it. */
    static final class QueueWithThreads {
        record State(int elements, int putting, int taking) {}

        private interface Call {
            void run() throws InterruptedException;
        }

        private final BoundedQueue<String> queue;
        private final List<Thread> putting = new ArrayList<>();
        private final List<Thread> taking = new ArrayList<>();

        QueueWithThreads(int capacity) {
            queue = new BoundedQueue<>(capacity);
        }

        void call(int puts, int takes) {
            // Nobody can enter the queue before all threads are here.
            synchronized (queue) {
                start(putting, puts, () -> queue.put("element"));
                start(taking, takes, queue::take);
            }
            while (!areAtRest()) {
                Thread.onSpinWait();
            }
        }

        private static void start(List<Thread> threads, int count, Call call) {
            for (int i = 0; i < count; i++) {
                Thread thread = new Thread(() -> {
                    try {
                        call.run();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                });
                thread.setDaemon(true);
                thread.start();
                while (thread.getState() != Thread.State.BLOCKED) {
                    Thread.onSpinWait();
                }
                threads.add(thread);
            }
        }

        /** Whether each thread has returned or waits. */
        private boolean areAtRest() {
            synchronized (queue) {
                putting.removeIf(thread -> !thread.isAlive());
                taking.removeIf(thread -> !thread.isAlive());
                return putting.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING)
                        && taking.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING);
            }
        }

        State state() {
            return new State(queue.size(), putting.size(), taking.size());
        }
    }
}
