package dev.quorate.raft.complete;

import dev.quorate.core.PersistentList;
import java.util.AbstractList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.pcollections.ConsPStack;
import org.pcollections.PStack;

/**
 * A persistent list of log entries that also records where the configuration changes are. A node looks up its
 * configuration in almost every step, and would otherwise have to search the whole log. Equal to any list of the same
 * entries.
 */
final class Entries extends AbstractList<Entry> {
    private static final Entries NONE = new Entries(PersistentList.empty(), ConsPStack.empty());

    private final PersistentList<Entry> all;

    /** The positions of the configuration changes, counted from 1, last one first. */
    private final PStack<Integer> changes;

    private Entries(PersistentList<Entry> all, PStack<Integer> changes) {
        this.all = all;
        this.changes = changes;
    }

    /** A list of these entries. Returns the argument itself if it is one already. */
    static Entries from(List<Entry> list) {
        return list instanceof Entries entries ? entries : NONE.plusAll(list);
    }

    Entries plus(Entry entry) {
        PersistentList<Entry> more = all.plus(entry);
        return new Entries(more, entry instanceof Entry.Change ? changes.plus(more.size()) : changes);
    }

    Entries plusAll(Collection<Entry> following) {
        return new Entries(all.plusAll(following), withChanges(changes, all.size(), following));
    }

    /** Adds the positions of the changes among entries that follow {@code before} others. */
    private static PStack<Integer> withChanges(PStack<Integer> known, int before, Collection<Entry> following) {
        PStack<Integer> more = known;
        int count = before;
        for (Entry entry : following) {
            count++;
            if (entry instanceof Entry.Change) {
                more = more.plus(count);
            }
        }
        return more;
    }

    /** The first {@code count} entries. */
    Entries first(int count) {
        return count == all.size() ? this : new Entries(all.first(count), changesAmong(count));
    }

    /** This list without its first {@code count} entries. */
    Entries after(int count) {
        PersistentList<Entry> left = all.after(count);
        return new Entries(left, withChanges(ConsPStack.empty(), 0, left));
    }

    /** The position, from 1, of the last configuration change among the first {@code count} entries; 0 if none. */
    int lastChange(int count) {
        PStack<Integer> among = changesAmong(count);
        return among.isEmpty() ? 0 : among.get(0);
    }

    private PStack<Integer> changesAmong(int count) {
        PStack<Integer> among = changes;
        while (!among.isEmpty() && among.get(0) > count) {
            among = among.minus(0);
        }
        return among;
    }

    @Override
    public Entry get(int index) {
        return all.get(index);
    }

    @Override
    public int size() {
        return all.size();
    }

    @Override
    public Iterator<Entry> iterator() {
        return all.iterator();
    }
}
