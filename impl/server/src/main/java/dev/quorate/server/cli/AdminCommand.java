package dev.quorate.server.cli;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.NoAnswerException;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.MemberStatus;
import dev.quorate.server.storage.DiskException;
import dev.quorate.server.turns.Configuration.Role;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows and changes the servers of a running cluster. A change that was interrupted continues when it is repeated. */
@Command(
        name = "admin",
        subcommands = SnapshotCommand.class,
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Look at the servers of a running cluster, change them, or back it up.",
        footer = {
            "",
            "A change can be interrupted with Ctrl-C. It continues if you run the same command again.",
            "Exit status: 0 done; 2 bad usage or not possible; 3 no answer, or the outcome is unknown."
        })
final class AdminCommand {
    private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    @Command(
            mixinStandardHelpOptions = true,
            description = "Found a new cluster. Start all its servers first, with empty data folders.")
    int found(
            @Mixin AdminOptions options,
            @Parameters(paramLabel = "CODE", description = "The code that `quorate admin status` shows.") String code) {
        return options.with(client -> {
            client.found(code);
            System.out.println("the cluster is founded");
            return 0;
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "Print the servers and what each of them does.")
    int list(@Mixin AdminOptions options) {
        return options.with(client -> {
            Response.Members all = client.members();
            all.members().forEach(member -> System.out.println(line(all, member)));
            checkMajority(all);
            return 0;
        });
    }

    /**
     * Servers with empty disks cannot vote before a majority has brought them up to date. So a change would never end.
     * And the remaining servers need not know the last ballot or epoch.
     */
    private static void checkMajority(Response.Members all) {
        List<MemberStatus> voters = all.members().stream()
                .filter(member -> member.role() == Role.VOTER)
                .toList();
        long lost = voters.stream()
                .filter(member -> member.condition() == Response.Condition.NEW)
                .count();
        if (lost > 0 && 2 * lost >= voters.size()) {
            throw new NoAnswerException(lost + " of " + voters.size()
                    + " servers have empty data folders, so none of them can be replaced");
        }
    }

    private static String line(Response.Members all, MemberStatus member) {
        boolean isMember = member.role() != Role.REMOVED;
        String condition = switch (member.condition()) {
            case CONNECTED -> "connected";
            case AWAY -> "not connected";
            case JOINING -> "connected, but not up to date, or its disk is full or hangs; see quorate admin status";
            case UNKNOWN ->
                isMember
                        ? "its data folder is not known"
                        : "its admission or removal is not saved yet; repeat the command";
            case NEW ->
                isMember
                        ? "has lost its data; to let it take part again: quorate admin replace " + member.id()
                        : all.fixed() ? "is not a member" : "wants to join: quorate admin add " + member.id();
        };
        String role = isMember ? member.role().name().toLowerCase(Locale.ROOT) : "-";
        return "server %-4s %-21s  %-7s  %s".formatted(member.id(), member.address(), role, condition);
    }

    @Command(mixinStandardHelpOptions = true, description = "Print the role and the log position of each server.")
    int status(@Mixin AdminOptions options) {
        return options.with(client -> {
            boolean isLed = false;
            for (CompletableFuture<ServerLine> asked : options.servers().stream()
                    .map(server -> ServerLine.ask(client, server))
                    .toList()) {
                ServerLine line = asked.join();
                System.out.println(line.text());
                isLed |= line.leads();
            }
            client.requireOneCluster();
            if (!isLed) {
                System.err.println(
                        "no leader: none of these servers says that it leads. Are all servers running, and in --cluster? "
                                + DiskException.LOST_MAJORITY);
            }
            return isLed ? 0 : ServerCommands.UNDECIDED;
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "Transfer the leadership to another server.")
    int transfer(@Mixin AdminOptions options, @Parameters(paramLabel = "ID") String id) {
        return options.with(client -> {
            client.transfer(new NodeId(id));
            System.out.println("transfer started; see `quorate admin status`");
            return 0;
        });
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Add a server. Start it first, with an empty data folder. Only for Raft.")
    int add(@Mixin AdminOptions options, @Parameters(paramLabel = "ID") String id) {
        return change(options, changes -> changes.add(new NodeId(id)), "server " + id + " is a member");
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Let a server take part again that has lost its disk. Start it first, with an empty one.")
    int replace(@Mixin AdminOptions options, @Parameters(paramLabel = "ID") String id) {
        return change(options, changes -> changes.replace(new NodeId(id)), "server " + id + " is a member");
    }

    @Command(mixinStandardHelpOptions = true, description = "Remove a server. Only for Raft.")
    int remove(@Mixin AdminOptions options, @Parameters(paramLabel = "ID") String id) {
        return change(options, changes -> changes.remove(new NodeId(id)), "server " + id + " was removed; stop it now");
    }

    private static int change(AdminOptions options, Consumer<MemberChanges> change, String done) {
        return options.with(client -> {
            checkMajority(client.members());
            change.accept(new MemberChanges(
                    client, System.out::println, options.timeout().orElse(UNLIMITED)));
            System.out.println(done);
            return 0;
        });
    }
}
