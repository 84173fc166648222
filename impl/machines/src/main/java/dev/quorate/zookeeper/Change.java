package dev.quorate.zookeeper;

import java.util.List;

/**
 * A change of the tree, which clients may watch.
 *
 * @param path the znode that changed
 * @param acl the znode's access control list. Only clients that may read it receive the event
 */
public record Change(Kind kind, String path, List<Acl> acl) {
    /** The kinds of changes, with ZooKeeper's numbers for the events. */
    public enum Kind {
        CREATED(1),
        DELETED(2),
        DATA_CHANGED(3),
        CHILDREN_CHANGED(4);

        private final int number;

        Kind(int number) {
            this.number = number;
        }

        /** ZooKeeper's number for the event. */
        public int number() {
            return number;
        }
    }

    /** Whether a client with these identities may receive the event. */
    public boolean isVisibleTo(List<Identity> client) {
        return Acl.allows(acl, Acl.READ, client);
    }
}
