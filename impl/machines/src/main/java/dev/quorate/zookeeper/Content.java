package dev.quorate.zookeeper;

import java.util.List;
import java.util.Optional;

/**
 * The content of a znode itself, without its children. {@link Stat} explains the numbers.
 *
 * @param data one character for each byte
 */
public record Content(
        Optional<String> data,
        List<Acl> acl,
        Lifetime lifetime,
        long czxid,
        long ctime,
        long mzxid,
        long mtime,
        int version,
        int aversion) {
    public Content {
        acl = acl.equals(Acl.OPEN) ? Acl.OPEN : acl;
    }

    /** The content of a new znode. */
    public static Content created(Optional<String> data, List<Acl> acl, Lifetime lifetime, long zxid, long time) {
        return new Content(data, acl, lifetime, zxid, time, zxid, time, 0, 0);
    }

    public Content withData(Optional<String> changed, int newVersion, long zxid, long time) {
        return new Content(changed, acl, lifetime, czxid, ctime, zxid, time, newVersion, aversion);
    }

    /** The same content with other data, as if it had always been there. */
    Content showing(String computed) {
        return new Content(Optional.of(computed), acl, lifetime, czxid, ctime, mzxid, mtime, version, aversion);
    }

    Content withAcl(List<Acl> changed, int newVersion) {
        return new Content(data, changed, lifetime, czxid, ctime, mzxid, mtime, version, newVersion);
    }

    /** The same content. If the parent has an equal access control list, both share it, which saves memory. */
    Content sharing(Content parent) {
        return acl.equals(parent.acl)
                ? new Content(data, parent.acl, lifetime, czxid, ctime, mzxid, mtime, version, aversion)
                : this;
    }

    int length() {
        return data.map(String::length).orElse(0);
    }
}
