package dev.quorate.server.members;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.RecordFormats;
import dev.quorate.server.wire.Utf8;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The members of a cluster, as one server knows them. A server that has joined keeps its roster on disk.
 *
 * @param founders the servers with which the cluster began. All replicas must start from the same ones
 * @param members all members by their ids, including the server itself
 */
public record Roster(Set<NodeId> founders, Map<NodeId, Member> members) {
    static final ByteFormat<Roster> FORMAT = new RecordFormats().of(Roster.class);

    /** The first byte of a roster on disk. An earlier one begins with the number of founders. */
    private static final byte WITH_DECISIONS = 0;

    private record EarlierRoster(Set<NodeId> founders, Map<NodeId, EarlierMember> members) {}

    private record EarlierMember(
            int generation, long folder, @Utf8 String address, long term) {}

    public Roster {
        founders = Collections.unmodifiableSet(new TreeSet<>(founders));
        members = Collections.unmodifiableMap(new TreeMap<>(members));
    }

    /**
     * The roster of a cluster that has just begun.
     *
     * @param folders the identity of each server's data folder
     */
    public static Roster founded(Map<NodeId, String> addresses, ToLongFunction<NodeId> folders) {
        Map<NodeId, Member> members = new TreeMap<>();
        addresses.forEach((id, address) -> members.put(id, new Member(0, folders.applyAsLong(id), address, 0).next()));
        return new Roster(addresses.keySet(), members);
    }

    /** The members that were not removed. */
    public Map<NodeId, Member> present() {
        return members.entrySet().stream()
                .filter(member -> !member.getValue().isRemoved())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a, TreeMap::new));
    }

    /** The entry of a server that is or was a member. */
    public Optional<Member> member(NodeId id) {
        return Optional.ofNullable(members.get(id));
    }

    /** The entry of a server that is known to have one, such as the owner of this roster. */
    public Member entry(NodeId id) {
        return requireNonNull(members.get(id));
    }

    /** The name by which the protocol knows the present data folder of a server. */
    public NodeId node(NodeId id) {
        return member(id)
                .filter(Member::isNewNode)
                .map(one -> NodeNames.of(id, one.folder()))
                .orElse(id);
    }

    /** A short text that stands for exactly these data folders. It does not reveal their numbers. */
    public String code() {
        Hasher hasher = Hashing.sha256().newHasher();
        members.values().forEach(member -> hasher.putLong(member.folder()));
        return hasher.hash().toString().substring(0, 12);
    }

    Roster with(NodeId id, Member member) {
        Map<NodeId, Member> changed = new TreeMap<>(members);
        changed.put(id, member);
        return new Roster(founders, changed);
    }

    /**
     * This roster with what another server knows better. With fixed members, two servers may admit different folders
     * in the same generation. Each keeps its own, and one refuses the member until it is replaced once more.
     */
    Roster merge(Roster other) {
        Map<NodeId, Member> merged = new TreeMap<>(members);
        other.members.forEach((id, theirs) -> merged.merge(id, theirs, Member::newer));
        return new Roster(founders, merged);
    }

    /** The ids of some servers, as one text. */
    public static String names(Collection<NodeId> nodes) {
        return nodes.stream().sorted().map(NodeId::name).collect(Collectors.joining(", "));
    }

    /** Encodes the roster for the disk. */
    public byte[] encode() {
        return Bytes.concat(new byte[] {WITH_DECISIONS}, FORMAT.toBytes(this));
    }

    /** Decodes what {@link #encode} has written, also in an earlier version. */
    public static Roster decode(byte[] bytes) {
        if (bytes[0] == WITH_DECISIONS) {
            return FORMAT.from(ByteBuffer.wrap(bytes, 1, bytes.length - 1));
        }
        EarlierRoster earlier = new RecordFormats().of(EarlierRoster.class).from(ByteBuffer.wrap(bytes));
        return new Roster(
                earlier.founders(),
                Maps.transformValues(
                        earlier.members(),
                        one -> new Member(one.generation(), one.folder(), one.address(), one.term())));
    }
}
