package lock;

import dev.quorate.toolkit.Quorate;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockTest {
    @Test
    void theLockFollowsTheSpec() {
        Quorate.spec("specs/Lock.tla").isFollowedBy(LockActions::new);
    }

    /** Connects the code to the spec: one method for each action, and the variables to compare. */
    static final class LockActions {
        record State(List<String> queue) {}

        private final Lock lock = new Lock();

        void request(String client) {
            lock.request(client);
        }

        void release(String client) {
            lock.release(client);
        }

        State state() {
            return new State(lock.queue());
        }
    }
}
