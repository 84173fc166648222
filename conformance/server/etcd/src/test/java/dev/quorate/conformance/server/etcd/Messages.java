package dev.quorate.conformance.server.etcd;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.etcd.jetcd.api.ResponseHeader;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Changes and describes messages of etcd's protocol. */
final class Messages {
    /** What differs between two clusters that do the same, and the time that a lease has left. */
    private static final Set<String> OWN = Set.of("cluster_id", "member_id", "raft_term", "TTL");

    private Messages() {}

    /** Changes all revisions in a message, except 0, which stands for no revision. */
    static Message mapRevisions(Message message, LongUnaryOperator change) {
        Message.Builder builder = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                builder.setField(
                        field,
                        value instanceof List<?> several
                                ? several.stream()
                                        .map(one -> mapRevisions((Message) one, change))
                                        .toList()
                                : mapRevisions((Message) value, change));
            } else if (field.getName().endsWith("revision") && (long) value != 0) {
                builder.setField(field, change.applyAsLong((long) value));
            }
        });
        return builder.build();
    }

    /** Describes a reply without what depends on the cluster. */
    static String describe(Message reply, long firstRevision) {
        return text(withoutOwn(mapRevisions(reply, revision -> revision - firstRevision)));
    }

    private static Message withoutOwn(Message message) {
        Message.Builder builder = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (OWN.contains(field.getName())) {
                builder.clearField(field);
            } else if (value instanceof Message part) {
                builder.setField(field, withoutOwn(part));
            }
        });
        return builder.build();
    }

    /** The revision in the header of a reply, or 0 if there is none. */
    static long revision(Message reply) {
        return reply.getAllFields().values().stream()
                .filter(ResponseHeader.class::isInstance)
                .mapToLong(header -> ((ResponseHeader) header).getRevision())
                .findFirst()
                .orElse(0);
    }

    /** A message on one line. Very long values are cut short. */
    static String text(Message message) {
        return message.getDescriptorForType().getName() + " "
                + TextFormat.printer()
                        .emittingSingleLine(true)
                        .printToString(message)
                        .replaceAll("z{100,}", "z...");
    }
}
