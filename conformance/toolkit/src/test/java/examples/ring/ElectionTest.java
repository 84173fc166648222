package examples.ring;

import dev.quorate.toolkit.Quorate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ElectionTest {
    @Test
    void theMembersElectTheHighestNumber() {
        Quorate.spec("src/test/java/examples/ring/RingElection.tla").isFollowedBy(Ring::new);
    }

    /** The members, and the numbers on their way between them. */
    static final class Ring {
        record State(List<List<Integer>> inbox, Set<Integer> candidate, Set<Integer> leader) {}

        private final List<Queue<Integer>> inboxes = new ArrayList<>();
        private final List<Member> members = new ArrayList<>();

        Ring(int size) {
            for (int i = 0; i < size; i++) {
                inboxes.add(new ArrayDeque<>());
            }
            for (int i = 0; i < size; i++) {
                members.add(new Member(i + 1, inboxes.get((i + 1) % size)::add));
            }
        }

        void start(int n) {
            members.get(n - 1).start();
        }

        void receive(int n) {
            members.get(n - 1).receive(inboxes.get(n - 1).remove());
        }

        State state() {
            return new State(
                    inboxes.stream().map(List::copyOf).toList(),
                    numbers(Member::isCandidate),
                    numbers(Member::isLeader));
        }

        private Set<Integer> numbers(Predicate<Member> which) {
            return members.stream().filter(which).map(Member::number).collect(Collectors.toSet());
        }
    }
}
