package dev.quorate.server.operators;

import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers the requests of operators. */
public record OperatorRequests(
        MemberRequests members,
        BackupRequests backups,
        Supplier<Response.ServerStatus> standing,
        Supplier<ClusterIdentity> cluster) {
    /** Answers one request.
     *
     * @param guard gives the answer to a request that must not be carried out, such as that of a stranger
     * @param betweenTurns carries the request out, so that it sees one state of the replica
     */
    public void take(
            byte[] payload, Function<Request, Optional<Response>> guard, Executor betweenTurns, Consumer<byte[]> send) {
        Consumer<Response> answer = response ->
                send.accept(Wire.write(new Wire.Answer(response, cluster.get().knownId())));
        try {
            Request request = Wire.request(payload);
            Optional<Response> instead = guard.apply(request);
            if (instead.isPresent()) {
                answer.accept(instead.get());
            } else {
                betweenTurns.execute(() -> take(request, answer));
            }
        } catch (MalformedException e) {
            answer.accept(new Response.Refused(Cause.INVALID, "malformed request: " + e.getMessage()));
        }
    }

    private void take(Request request, Consumer<Response> answer) {
        if (request instanceof Request.Status) {
            answer.accept(standing.get());
        } else if (request instanceof Request.Found found) {
            answer.accept(members.found(found.code()));
        } else if (!members.membership().hasJoined()) {
            answer.accept(
                    new Response.Refused(Cause.NOT_NOW, members.membership().trouble()));
        } else if (request instanceof Request.Members) {
            answer.accept(members.members());
        } else if (request instanceof Request.ChangeMember change) {
            answer.accept(members.change(change));
        } else if (request instanceof Request.Transfer transfer) {
            members.transfer(transfer.to(), answer);
        } else if (request instanceof Request.BeginBackup) {
            backups.begin(answer);
        } else if (request instanceof Request.ContinueBackup backup) {
            backups.next(backup.number(), answer);
        } else {
            throw new IllegalArgumentException("unknown request: " + request);
        }
    }
}
