package dev.quorate.server.zookeeper;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import dev.quorate.server.net.Printable;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.service.ServerView.Member;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.CreateMode;
import dev.quorate.zookeeper.ErrorCode;
import dev.quorate.zookeeper.Identity;
import dev.quorate.zookeeper.Operation;
import dev.quorate.zookeeper.Reads;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Transaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request {@code reconfig}: adds, replaces and removes servers, like {@code quorate admin}. As in ZooKeeper, a client
 * needs the permission to write the znode with the configuration. At first, only the superuser has it.
 *
 * <p>A new server must run already. It has told the others its address, so the one in the request is not used. A
 * learner may stay an observer or become a participant, but no other server can become an observer.
 *
 * <p>A change takes several steps, so its server holds a lock meanwhile: an ephemeral znode of a session of its own.
 * Otherwise, two servers could accept changes that both expect the same version.
 */
final class Reconfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);

    /** Such as {@code server.4=10.0.0.4:2888:3888:participant;2181}. */
    private static final Pattern SERVER =
            Pattern.compile("server\\.([^=]+)=[^;]+?:\\d+:\\d+(:participant|:observer)?(;.+)?");

    /** Anybody can have a list parsed, because a wrong one is reported before a missing permission. */
    private static final int MAX_LIST_CHARACTERS = 4096;

    private static final int MAX_LISTED = 100;
    private static final String LOCK = ServerAddresses.PATH + "/lock";
    private static final int LOCK_TIMEOUT_MILLIS = 10_000;
    private static final long ANY_VERSION = -1;
    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final ServerView server;
    private final FrontEnd frontEnd;
    private final Executor thread;

    /** The session that holds the lock, while this server makes a change. */
    private Optional<Answer.Connected> holder = Optional.empty();

    /** A change that is done or has failed, until the clients of this server can see it. */
    private Optional<Done> done = Optional.empty();

    private record Plan(Set<String> joining, Set<String> leaving) {}

    private record Done(Set<String> joined, Set<String> left, long since, Runnable answer) {
        Done(Set<String> joined, Set<String> left, Runnable answer) {
            this(joined, left, System.nanoTime(), answer);
        }

        /** A new server shows its own address. It may have stopped before that. */
        boolean isShown(Map<String, String> lines) {
            return (joined.stream()
                                    .map(id -> lines.get(ServerAddresses.number(id)))
                                    .allMatch(line -> line != null && !line.contains(ServerAddresses.OBSERVER))
                            && left.stream().map(ServerAddresses::number).noneMatch(lines::containsKey))
                    || System.nanoTime() - since > TIMEOUT_NANOS;
        }
    }

    /** @param thread the thread that uses this object */
    Reconfiguration(ServerView server, FrontEnd frontEnd, Executor thread) {
        this.server = server;
        this.frontEnd = frontEnd;
        this.thread = thread;
    }

    /**
     * Begins a change.
     *
     * @param answered receives the reply when the change is done or has failed
     * @throws RequestException if the request is not possible, or not allowed
     */
    void begin(ReconfigRequest request, List<Identity> client, Consumer<Supplier<ReplyBody>> answered)
            throws RequestException {
        check(
                Stream.of(request.getNewMembers(), request.getJoiningServers(), request.getLeavingServers())
                        .allMatch(list -> list == null || list.length() <= MAX_LIST_CHARACTERS),
                ErrorCode.BAD_ARGUMENTS);
        // Not every client may take the lock.
        var _ = plan(request, client);
        unlockForRemovedServer();
        frontEnd.submit(new Transaction.OpenSession(frontEnd.newPassword(), LOCK_TIMEOUT_MILLIS), opened -> {
            Answer.Connected session = (Answer.Connected) opened;
            Consumer<Supplier<ReplyBody>> unlock = reply -> frontEnd.submit(
                    new Transaction.CloseSession(session.session(), session.connection()),
                    closed -> answered.accept(reply));
            frontEnd.submit(lock(session), locked -> {
                try {
                    check(locked instanceof Answer.Created && holder.isEmpty(), ErrorCode.RECONFIG_IN_PROGRESS);
                    // An earlier change has kept the lock until the znode showed it.
                    carryOut(plan(request, client), client, unlock);
                    holder = Optional.of(session);
                } catch (RequestException e) {
                    unlock.accept(() -> ReplyBody.failed(e.error()));
                }
            });
        });
    }

    private Transaction lock(Answer.Connected session) {
        long now = frontEnd.host().millis().getAsLong();
        Operation create =
                new Operation.Create(LOCK, Optional.of(server.id()), Acl.READ_ONLY, CreateMode.EPHEMERAL, -1);
        return new Transaction.Write(
                session.session(), session.connection(), 1, now, List.of(Authentication.SUPERUSER), create);
    }

    /** A server that has removed itself cannot give the lock back. Its change is done when the znode shows it. */
    private void unlockForRemovedServer() {
        State state = frontEnd.state().orElseThrow();
        if (Reads.getData(state, LOCK, List.of()) instanceof Answer.Data lock
                && !server.addresses().containsKey(lock.data().orElse(""))
                && !ServerAddresses.read(state)
                        .containsKey(ServerAddresses.number(lock.data().orElse("")))) {
            long owner = lock.stat().ephemeralOwner();
            state.sessions()
                    .get(owner)
                    .ifPresent(session ->
                            frontEnd.submit(new Transaction.CloseSession(owner, session.connection()), closed -> {}));
        }
    }

    private Plan plan(ReconfigRequest request, List<Identity> client) throws RequestException {
        Set<String> members = server.addresses().keySet();
        Set<String> learners = server.members().stream()
                .filter(Member::isLearner)
                .map(Member::name)
                .collect(toSet());
        Set<String> joining = new HashSet<>();
        Set<String> observers = new HashSet<>();
        for (String line : parts(request.getNewMembers(), request.getJoiningServers())) {
            Matcher part = SERVER.matcher(line);
            check(part.matches(), ErrorCode.BAD_ARGUMENTS);
            (ServerAddresses.OBSERVER.equals(part.group(2)) ? observers : joining).add(id(part.group(1)));
        }
        Set<String> listed = Stream.concat(joining.stream(), observers.stream()).collect(toSet());
        Set<String> leaving = new HashSet<>();
        if (request.getNewMembers() == null) {
            parts(request.getLeavingServers()).forEach(number -> leaving.add(id(number)));
        } else {
            leaving.addAll(members);
            // An earlier attempt may have removed a server here, but not at a majority.
            leaving.addAll(server.formerMembers());
            leaving.removeAll(listed);
            joining.removeIf(id -> members.contains(id) && !learners.contains(id));
        }
        // ZooKeeper's client sends an empty list of new members as an empty text.
        boolean isEmpty = request.getNewMembers() == null
                ? listed.isEmpty() && leaving.isEmpty()
                : parts(request.getNewMembers()).isEmpty();
        // The servers leave one by one, so the last step would be too late to refuse.
        boolean keepsVoter = leaving.isEmpty()
                || !joining.isEmpty()
                || members.stream().anyMatch(id -> !leaving.contains(id) && !learners.contains(id));
        check(!isEmpty && keepsVoter && Collections.disjoint(listed, leaving), ErrorCode.BAD_ARGUMENTS);
        long version = ServerAddresses.version(frontEnd.state().orElseThrow());
        check(List.of(ANY_VERSION, version).contains(request.getCurConfigId()), ErrorCode.BAD_VERSION);
        check(mayWrite(client), ErrorCode.NO_AUTH);
        check(learners.containsAll(observers), ErrorCode.UNIMPLEMENTED);

        return new Plan(joining, leaving);
    }

    private void carryOut(Plan plan, List<Identity> client, Consumer<Supplier<ReplyBody>> answered) {
        CompletableFuture<?> _ = server.change(plan.joining(), plan.leaving())
                .whenCompleteAsync(
                        (nothing, failure) -> {
                            Plan made = failure == null ? plan : completedPart(plan);
                            Supplier<ReplyBody> reply = () -> failure == null ? shown(client) : failed(failure);
                            done = Optional.of(new Done(made.joining(), made.leaving(), () -> answered.accept(reply)));
                            finish();
                        },
                        thread);
    }

    private Plan completedPart(Plan plan) {
        Plan made = new Plan(new HashSet<>(), new HashSet<>(plan.leaving()));
        for (Member member : server.members()) {
            made.leaving().remove(member.name());
            if (!member.isLearner() && plan.joining().contains(member.name())) {
                made.joining().add(member.name());
            }
        }
        return made;
    }

    /** The id of the member that the znode shows with this number. A new server is named by its id. */
    private String id(String number) {
        return server.addresses().keySet().stream()
                .filter(id -> ServerAddresses.number(id).equals(number))
                .findFirst()
                .orElse(number);
    }

    private static void check(boolean valid, ErrorCode error) throws RequestException {
        if (!valid) {
            throw new RequestException(error);
        }
    }

    /** The entries of these lists. A client may send a whole configuration; ZooKeeper ignores its version, too. */
    private static List<String> parts(String... lists) throws RequestException {
        List<String> parts = Stream.of(lists)
                .flatMap(Stream::ofNullable)
                .flatMap(Pattern.compile("[,\\n]")::splitAsStream)
                .map(String::strip)
                .filter(part -> !part.isEmpty() && !part.startsWith(ServerAddresses.VERSION))
                .toList();
        check(parts.size() <= MAX_LISTED, ErrorCode.BAD_ARGUMENTS);
        return parts;
    }

    private boolean mayWrite(List<Identity> client) {
        Answer answer =
                Reads.getAcl(frontEnd.state().orElseThrow(), ServerAddresses.PATH, List.of(Authentication.SUPERUSER));
        return answer instanceof Answer.Acls acls && Acl.allows(acls.acl(), Acl.WRITE, client);
    }

    private static ReplyBody failed(Throwable failure) {
        Throwable why = failure instanceof CompletionException ? requireNonNull(failure.getCause()) : failure;
        LOG.warn("a client's reconfig has failed: {}", Printable.of(String.valueOf(why.getMessage()), 500));
        return ReplyBody.failed(
                why instanceof UnsupportedOperationException
                        ? ErrorCode.UNIMPLEMENTED
                        : ErrorCode.NEW_CONFIG_NO_QUORUM);
    }

    /** Answers the client if this server shows the new configuration. Keeps the lock until then. */
    void finish() {
        holder.ifPresent(session -> frontEnd.touch(session.session()));
        Optional<Done> shown = done.filter(change -> frontEnd.state()
                .map(ServerAddresses::read)
                .filter(change::isShown)
                .isPresent());
        if (shown.isPresent()) {
            holder = Optional.empty();
            done = Optional.empty();
            shown.get().answer().run();
        }
    }

    private ReplyBody shown(List<Identity> client) {
        return Reads.getData(frontEnd.state().orElseThrow(), ServerAddresses.PATH, client) instanceof Answer.Data data
                ? ReplyBody.of(new GetDataResponse(Records.data(data.data()), Records.record(data.stat())))
                : ReplyBody.of(new GetDataResponse());
    }
}
