package dev.quorate.server.replica;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.turns.Reply;
import java.util.Optional;
import java.util.function.Consumer;

/** Gives the commands and reads of clients to the core of a protocol, when it can take them. */
public final class ClientRequests<S, E> {
    /**
     * How many commands may be in the log and not applied yet. This is less than Raft's window, or else a learner that
     * keeps up with the voters could never become one.
     */
    private static final int MAX_LOGGED = 4000;

    /** Together, they may fill this many turns. */
    private static final int LOGGED_TURNS = 4;

    private final NodeId self;
    private final ProtocolAdapter<S, E, ?> adapter;
    private final ProtocolDriver<S, E, ?> driver;
    private final AppliedState<?, ?> machine;
    private final Snapshotting<S, E, ?> snapshots;
    private final ReplicaOptions options;
    private final PendingCommands commands;
    private final Readers<S, E> readers;
    private final Quota quota;
    private final Announcements announcements;

    /** The term in which the replica has accepted the waiting requests; -1 if it does not lead. */
    private long leaderTerm = -1;

    /** Whether the core has ignored a command in this turn, as a leader does while it hands over. */
    private boolean ignored;

    private boolean isOverworked;

    ClientRequests(
            NodeId self,
            ProtocolAdapter<S, E, ?> adapter,
            ProtocolDriver<S, E, ?> driver,
            AppliedState<?, ?> machine,
            Snapshotting<S, E, ?> snapshots,
            ReplicaOptions options) {

        this.self = self;
        this.adapter = adapter;
        this.driver = driver;
        this.machine = machine;
        this.snapshots = snapshots;
        this.options = options;
        commands = new PendingCommands(MAX_LOGGED, (long) LOGGED_TURNS * options.turnBytes());
        readers = new Readers<>(adapter.log(), options.waiting());
        quota = new Quota(self, options.budget().quota());
        announcements = new Announcements(driver);
    }

    void add(Input.Submit submit) {
        commands.add(submit.command(), submit.priority());
    }

    void add(Input.Read read) {
        Consumer<Reply> reply = read.reply();
        if (!leads()) {
            reply.accept(new Reply.NotLeader(leader()));
        } else if (readers.isFull()) {
            reply.accept(new Reply.Refused("too many reads are waiting: " + options.waiting()));
        } else {
            readers.add(reply);
        }
    }

    void add(Input.Announce announce) {
        announcements.awaitedBy(announce.server());
    }

    /** Submits commands as long as the turn and the core have room for them, and starts a round for the new reads. */
    void submit() {
        announcements.turn(leads(), commands.hasNext());
        ignored = false;
        boolean servesClient = false;
        while (canSubmit()) {
            ignored = !driver.propose(commands.next());
            if (!ignored) {
                announcements.proposed();
                servesClient |= !commands.hurries();
                snapshots.compaction.admitted(commands.next());
                commands.logged();
            }
            // A large command must wait for this turn's commands anyway. Small ones can use the slots that it cannot.
            if (servesClient && commands.hasNext() && !adapter.log().hasRoom(driver.state(), commands.next())) {
                commands.letMoreOvertake();
            }
        }
        if (readers.hasFresh()) {
            S before = driver.state();
            driver.step(adapter.log().read(self));
            readers.asked(before, driver.state());
        }
    }

    boolean hasCommandsToSubmit() {
        return leads() && commands.hasNext();
    }

    /** When the next turn is due. */
    long next(long now) {
        return canSubmit() ? now : announcements.next();
    }

    /** Whether a command waits that the core can take now. While the disk is busy, commands gather for one message. */
    private boolean canSubmit() {
        return commands.hasNext()
                && driver.canWrite(options.turnBytes())
                && !ignored
                && (!isOverworked || commands.hurries())
                && leads()
                && driver.status().term() == leaderTerm
                && adapter.log().hasRoom(driver.state(), commands.next())
                && snapshots.compaction.admits()
                && !snapshots.awaitsRoom();
    }

    void transfer(Input.Transfer transfer) {
        Consumer<Reply> reply = transfer.reply();
        Optional<E> event = adapter.features().transfer(self, transfer.to());
        if (event.isEmpty()) {
            reply.accept(new Reply.Refused(adapter.name() + " does not support leadership transfer"));
            return;
        }
        S before = driver.state();
        // Commands that have waited for one handover go first. Otherwise requests for a dead server would starve them.
        if (!ignored) {
            driver.step(event.get());
        }
        if (!driver.state().equals(before) || (leads() && transfer.to().equals(self))) {
            reply.accept(new Reply.Begun());
        } else if (leads() && !isVoter(transfer.to())) {
            reply.accept(new Reply.Refused(
                    "server " + NodeNames.server(transfer.to()) + " is no voter; see `quorate admin list`"));
        } else {
            reply.accept(new Reply.NotLeader(leader()));
        }
    }

    private boolean isVoter(NodeId node) {
        return adapter.features()
                .configuration(driver.state())
                .map(now -> now.voters().contains(node))
                .orElse(true);
    }

    /**
     * Says whether applying has run out of time in this turn. Then the clients' commands wait. Otherwise the replica could stay
     * behind for ever, and confirm neither a read nor another server's contact.
     */
    void overworked(boolean isSo) {
        isOverworked = isSo;
    }

    void applied(Command command) {
        commands.applied(command);
    }

    /**
     * Answers reads, or gives up the waiting requests if the leadership was lost.
     *
     * @param current whether all committed entries were applied
     */
    void answer(boolean current) {
        boolean leads = leads();
        if (!leads || driver.status().term() != leaderTerm) {
            commands.forgetLogged();
            commands.forgetUrgent();
            readers.giveUp(leader());
        }
        if (!leads && leader().isPresent()) {
            commands.forgetWaiting();
        }
        leaderTerm = leads ? driver.status().term() : -1;
        if (current) {
            readers.answer(driver.released(), new Reply.Current(machine.state()));
        }
        quota.watch(machine.bytes());
    }

    /** Gives up all requests whose steps were undone. */
    void giveUp() {
        commands.forgetLogged();
        readers.giveUp(Optional.empty());
    }

    /** How full the store is, if that is worth a warning. */
    Optional<String> alarm() {
        return quota.alarm();
    }

    private Optional<NodeId> leader() {
        return driver.status().leader().map(NodeNames::server);
    }

    private boolean leads() {
        return driver.status().leader().equals(Optional.of(self));
    }
}
