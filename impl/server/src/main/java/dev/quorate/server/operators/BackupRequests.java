package dev.quorate.server.operators;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.service.BackupStream;
import dev.quorate.server.service.ForwardingService;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Answers the requests of {@code quorate admin snapshot save}. Thread-safe. */
public final class BackupRequests {

    private final String cluster;
    private final ForwardingService<?, ?, ?> service;
    private final AtomicLong numbers;
    private final Map<Long, BackupStream> backups = new ConcurrentHashMap<>();

    /** @param millis the time of day, so that the numbers of backups differ from those of an earlier process */
    public BackupRequests(String cluster, ForwardingService<?, ?, ?> service, long millis) {
        this.cluster = cluster;
        this.service = service;
        numbers = new AtomicLong(millis);
    }

    /** Answers when this server has all writes that were acknowledged before. Without a leader, it does not answer. */
    void begin(Consumer<Response> answer) {
        service.sync(() -> {
            answer.accept(new Response.BackupBegun(add(send(service))));
        });
    }

    private <S> BackupStream send(ForwardingService<?, ?, S> typed) {
        return typed.send(typed.backup(cluster));
    }

    private long add(BackupStream backup) {
        backups.values().removeIf(BackupStream::isClosed);
        long number = numbers.incrementAndGet();
        backups.put(number, backup);

        return number;
    }

    void next(long number, Consumer<Response> answer) {
        Response gone = new Response.Refused(Cause.NOT_NOW, BackupStream.GIVEN_UP);
        BackupStream backup = backups.get(number);
        if (backup == null) {
            answer.accept(gone);
            return;
        }
        var _ = backup.next().whenComplete((piece, why) -> {
            if (why != null || piece.length == 0) {
                backups.remove(number);
            }
            answer.accept(why == null ? new Response.BackupPiece(new String(piece, ISO_8859_1)) : gone);
        });
    }
}
