package dev.quorate.server.zookeeper;

import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Converts between the values of the state machine and ZooKeeper's records. */
final class Records {
    private Records() {}

    /** The state machine has one character for each byte. */
    static Optional<String> data(byte @Nullable [] bytes) {
        return Optional.ofNullable(bytes).map(Records::text);
    }

    static byte @Nullable [] data(Optional<String> data) {
        return data.map(Records::bytes).orElse(null);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** A list that is missing, or contains nobody, grants nothing. The state machine refuses it. */
    static List<Acl> acl(List<ACL> entries) {
        return Optional.ofNullable(entries).orElse(List.of()).stream()
                .map(entry -> new Acl(entry.getPerms(), identity(entry.getId())))
                .toList();
    }

    private static Identity identity(Id id) {
        return new Identity(
                Optional.ofNullable(id.getScheme()).orElse(""),
                Optional.ofNullable(id.getId()).orElse(""));
    }

    static List<ACL> records(List<Acl> acl) {
        return acl.stream()
                .map(entry -> new ACL(
                        entry.permissions(),
                        new Id(entry.identity().scheme(), entry.identity().id())))
                .toList();
    }

    static Stat record(dev.quorate.zookeeper.Stat stat) {
        return new Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }
}
