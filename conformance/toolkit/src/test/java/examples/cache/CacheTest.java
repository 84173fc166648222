package examples.cache;

import dev.quorate.toolkit.Quorate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CacheTest {
    @Test
    void theCacheIsCurrent() {
        Quorate.spec("src/test/java/examples/cache/CachedValue.tla")
                .ignoringResultOf("miss")
                .isFollowedBy(CachedDatabase::new);
    }

    /** A database whose answers arrive when the spec says so, with the cache in front of it. */
    static final class CachedDatabase {
        record State(int stored, Optional<Integer> cached, List<Integer> answers) {}

        record Answer(int value, CompletableFuture<Integer> reader) {}

        private final Cache<Integer> cache = new Cache<>(this::query);
        private final Queue<Answer> answers = new ArrayDeque<>();
        private int stored;

        private CompletableFuture<Integer> query() {
            Answer answer = new Answer(stored, new CompletableFuture<>());
            answers.add(answer);
            return answer.reader();
        }

        CompletableFuture<Integer> miss() {
            return cache.read();
        }

        void receive() {
            Answer answer = answers.remove();
            answer.reader().complete(answer.value());
        }

        void write() {
            stored++;
            cache.invalidate();
        }

        State state() {
            return new State(
                    stored, cache.content(), answers.stream().map(Answer::value).toList());
        }
    }
}
