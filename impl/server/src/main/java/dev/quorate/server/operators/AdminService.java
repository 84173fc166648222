package dev.quorate.server.operators;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.quorate.server.admin.Connector;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.grpc.Call;
import dev.quorate.server.grpc.GrpcServer;
import dev.quorate.server.grpc.Methods;
import dev.quorate.server.grpc.StatusException;
import dev.quorate.server.limits.Budget;
import dev.quorate.server.members.Membership;
import dev.quorate.server.net.Printable;
import dev.quorate.server.service.ServerView;
import dev.quorate.server.zookeeper.Authentication;
import io.grpc.Status.Code;
import java.io.IOException;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The gRPC service behind {@code quorate admin}. It is on the port for other servers, which every server has, even one
 * without data or without a leader. Anybody who can connect may look; everything else is for operators.
 */
public record AdminService(
        Access access, Membership membership, ServerView view, OperatorRequests requests, Executor replicaLoop) {
    private static final int MAX_REQUEST_BYTES = 64 << 10;

    /** Anybody may connect, so nobody keeps a connection. Clients open a new one by themselves. */
    private static final Optional<Duration> CONNECTION_AGE = Optional.of(Duration.ofSeconds(30));

    public GrpcServer start() throws IOException {
        Methods methods = new Methods().add(Connector.METHOD, BytesValue.getDefaultInstance(), this::ask);
        return new GrpcServer(
                methods, Budget.WITHOUT_QUOTA, MAX_REQUEST_BYTES, CONNECTION_AGE, (method, succeeded, nanos) -> {});
    }

    private void ask(BytesValue request, Call call) {
        String cluster = access.cluster();
        String expected = call.header(Connector.CLUSTER).orElse("");
        if (!expected.equals(Connector.encode(cluster))) {
            throw new StatusException(
                    Code.FAILED_PRECONDITION,
                    "expected cluster " + Printable.name(expected) + ", but the node belongs to "
                            + Printable.name(cluster));
        }
        requests.take(
                request.getValue().toByteArray(),
                asked -> guard(call, asked),
                this::betweenTurns,
                answer -> call.reply(BytesValue.of(ByteString.copyFrom(answer))));
    }

    /** Waits, so that no requests pile up on the replica's loop, and an exception fails the call. */
    private void betweenTurns(Runnable task) {
        CompletableFuture.runAsync(task, replicaLoop).join();
    }

    private Optional<Response> guard(Call call, Request request) {
        String own = Long.toHexString(view.clusterId().orElse(0));
        boolean isForOther =
                call.header(Connector.CLUSTER_ID).filter(id -> !id.equals(own)).isPresent();
        if (isForOther && !(request instanceof Request.Status || request instanceof Request.Found)) {
            return Optional.of(new Response.Refused(
                    Response.Cause.NOT_NOW, "it belongs to another cluster, or does not take part yet"));
        } else if (hasUnknownFolder(call) && !hasEarlierFolder(call)) {
            // A server of another cluster would take any answer for that of its own, and might call its change done.
            // One that removes itself must still see when all have saved that.
            throw notAMember();
        } else if (request instanceof Request.Status || request instanceof Request.Members) {
            return Optional.empty();
        } else if (request instanceof Request.ChangeMember change
                && change.step() == Request.MemberStep.FORGET
                && membership.wasRemoved(change.member())
                && (hasRemovedKey(call) || hasUnknownFolder(call))) {
            // A server that removes itself repeats this step when it is no member any more. It is only answered:
            // if it were taken again, it could undo an admission that is under way.
            return Optional.of(new Response.Begun());
        } else if (request instanceof Request.Found && call.certificate().isEmpty()) {
            // `serve --local` has no password of the superuser. And without TLS, a new server believes any peer anyway.
            return Optional.empty();
        }
        return refusal(call, request).map(why -> new Response.Refused(Response.Cause.INVALID, why));
    }

    /** Why the caller is not an operator. Without TLS and without a superuser, nobody has an identity, and all are. */
    private Optional<String> refusal(Call call, Request request) {
        boolean wasRemoved = hasRemovedKey(call);
        Optional<String> superuser = access.superuser();
        if (hasUnknownFolder(call)
                || (!wasRemoved && hasDoubtfulKey(call))
                || (wasRemoved && call.header(Connector.FOLDER).isPresent())) {
            // Not a refusal for good: the caller may be removing itself, and another server may answer that.
            throw notAMember();
        } else if (wasRemoved) {
            return Optional.of("this is the certificate of a server that was removed");
        } else if (superuser.isPresent() && isEqual(superuser.get(), hashedPassword(call))) {
            return Optional.empty();
        } else if (call.certificate().isPresent()) {
            return call.certificate().get().refusalAsOperator(view.addresses().keySet());
        }
        return superuser
                .filter(hash -> !(request instanceof Request.ChangeMember && isServer(call, hash)))
                .map(name -> "only ZooKeeper's superuser may do this; set QUORATE_SUPERUSER to USER:PASSWORD");
    }

    private static StatusException notAMember() {
        return new StatusException(Code.FAILED_PRECONDITION, "the server that asks is not a member of this cluster");
    }

    private boolean hasEarlierFolder(Call call) {
        return membership.earlierFolders().stream()
                .anyMatch(folder -> call.header(Connector.FOLDER).equals(Optional.of(folder.toString())));
    }

    private boolean hasRemovedKey(Call call) {
        return call.certificate()
                .filter(owner -> owner.server() && view.wasRemoved(owner.names()))
                .isPresent();
    }

    private boolean hasDoubtfulKey(Call call) {
        return membership.hasJoined()
                && call.certificate()
                        .filter(owner -> owner.server() && view.mayBeRemoved(owner.names()))
                        .isPresent();
    }

    private boolean hasUnknownFolder(Call call) {
        return call.header(Connector.FOLDER)
                .filter(folder -> membership.roster().present().values().stream()
                        .noneMatch(one -> Long.toString(one.folder()).equals(folder)))
                .isPresent();
    }

    private static boolean isServer(Call call, String superuser) {
        return call.header(Connector.FOLDER)
                .filter(folder -> isEqual(
                        Connector.proof(superuser, folder),
                        call.header(Connector.PROOF).orElse("")))
                .isPresent();
    }

    private static String hashedPassword(Call call) {
        try {
            return Authentication.digest(
                    URLDecoder.decode(call.header(Connector.SUPERUSER).orElse(""), UTF_8)
                            .getBytes(UTF_8));
        } catch (IllegalArgumentException e) {
            throw new StatusException(Code.INVALID_ARGUMENT, "malformed header " + Connector.SUPERUSER);
        }
    }

    /** Takes the same time however many characters are right. */
    private static boolean isEqual(String secret, String guess) {
        return MessageDigest.isEqual(secret.getBytes(UTF_8), guess.getBytes(UTF_8));
    }
}
