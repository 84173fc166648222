package dev.quorate.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** A persistent list behaves like an ordinary list, and an operation never changes the list that it starts from. */
class PersistentListProperties {
    /**
     * An operation on a list.
     *
     * @param what the kind of operation, from 0 to 4
     * @param part the position in the list, as a fraction of its length
     * @param amount the number of new elements
     */
    record Change(int what, double part, int amount) {}

    @Provide
    Arbitrary<List<Change>> changes() {
        return Combinators.combine(
                        Arbitraries.integers().between(0, 4),
                        // Mostly keep nearly the whole list, so that lists get long.
                        Arbitraries.oneOf(
                                Arbitraries.doubles().between(0.9, 1),
                                Arbitraries.doubles().between(0, 1)),
                        Arbitraries.integers().between(0, 100))
                .as(Change::new)
                .list()
                .ofMaxSize(60);
    }

    private static PersistentList<Integer> apply(
            PersistentList<Integer> list, List<Integer> model, Change change, int n) {
        int count = (int) Math.round(change.part() * model.size());
        return switch (change.what()) {
            case 0 -> {
                model.add(n);
                yield list.plus(n);
            }
            case 1 -> {
                List<Integer> more =
                        IntStream.range(n, n + change.amount()).boxed().toList();
                model.addAll(more);
                yield list.plusAll(more);
            }
            case 2 -> {
                model.subList(count, model.size()).clear();
                yield list.first(count);
            }
            case 3 -> {
                model.subList(0, model.size() - count).clear();
                yield list.after(list.size() - count);
            }
            default -> {
                if (count == model.size()) {
                    yield list;
                }
                model.set(count, n);
                yield list.with(count, n);
            }
        };
    }

    @Property(tries = 2000)
    void aPersistentListBehavesLikeAnOrdinaryList(@ForAll("changes") List<Change> changes) {
        List<List<Integer>> models = new ArrayList<>(List.of(List.of()));
        List<PersistentList<Integer>> lists = new ArrayList<>(List.of(PersistentList.empty()));
        List<Integer> model = new ArrayList<>();
        for (Change change : changes) {
            lists.add(apply(lists.getLast(), model, change, 1000 * lists.size()));
            models.add(List.copyOf(model));
        }
        for (int i = 0; i < lists.size(); i++) {
            PersistentList<Integer> list = lists.get(i);
            assertEquals(models.get(i), list, "by its iterator");
            assertEquals(models.get(i).hashCode(), list.hashCode());
            assertEquals(
                    models.get(i),
                    IntStream.range(0, list.size()).mapToObj(list::get).toList(),
                    "by its indices");
            int next = Math.min(i + 1, lists.size() - 1);
            int shared = list.shared(lists.get(next));
            assertEquals(models.get(i).subList(0, shared), models.get(next).subList(0, shared), "what both share");
        }
    }

    @Example
    void invalidArgumentsAreRejected() {
        PersistentList<Integer> three = PersistentList.from(List.of(1, 2, 3));
        assertThrows(IndexOutOfBoundsException.class, () -> three.get(3));
        assertThrows(IndexOutOfBoundsException.class, () -> three.get(-1));
        assertThrows(IndexOutOfBoundsException.class, () -> three.with(3, 0));
        assertThrows(IndexOutOfBoundsException.class, () -> three.first(4));
        assertThrows(IndexOutOfBoundsException.class, () -> three.after(4));
        assertThrows(NullPointerException.class, () -> three.plus(null));
        assertThrows(UnsupportedOperationException.class, () -> three.add(4));
        assertEquals(List.of(), three.after(3));
    }
}
