package dev.quorate.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/**
 * Gives the fields of etcd's messages values from their whole range. It follows the descriptor of a message, so no field
 * can be forgotten.
 */
public final class ExtremeFields {
    private static final Arbitrary<Long> NUMBER = Arbitraries.frequencyOf(
            Tuple.of(2, Arbitraries.longs().between(-2, 3)),
            Tuple.of(2, Arbitraries.of(Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1, 1L << 31, 1L << 32)),
            Tuple.of(1, Arbitraries.longs()));

    /** The long ones are just below and above the limit of a request. */
    private static final Arbitrary<String> TEXT = Arbitraries.frequencyOf(
            Tuple.of(60, Arbitraries.of("", "\0", "a", "b", "a\0", "\u00ff")),
            Tuple.of(20, Arbitraries.strings().withCharRange('\0', '\u00ff').ofMaxLength(4)),
            Tuple.of(1, Arbitraries.of(1_500_000, 1_600_000).map("z"::repeat)));

    private ExtremeFields() {}

    /** A message with another value in one field, which may lie deep inside. */
    public static Arbitrary<Message> change(Message message) {
        List<FieldDescriptor> fields = message.getDescriptorForType().getFields();
        if (fields.isEmpty()) {
            return Arbitraries.just(message);
        }
        Arbitrary<Message> known = Arbitraries.of(fields)
                .flatMap(field -> (field.isRepeated() ? list(message, field) : value(message.getField(field), field))
                        .map(value -> message.toBuilder().setField(field, value).build()));
        Arbitrary<Message> special = message instanceof TxnRequest txn ? nested(txn) : newer(message);
        return Arbitraries.frequencyOf(Tuple.of(12, known), Tuple.of(1, special));
    }

    /** Fields 7 and 8 of watches and conditions are newer than jetcd's messages. The server reads them all the same. */
    private static Arbitrary<Message> newer(Message message) {
        return Combinators.combine(Arbitraries.of(7, 8), NUMBER)
                .as((field, number) -> message.getDescriptorForType().findFieldByNumber(field) != null
                        ? message
                        : message.toBuilder()
                                .setUnknownFields(UnknownFieldSet.newBuilder()
                                        .addField(
                                                field,
                                                UnknownFieldSet.Field.newBuilder()
                                                        .addVarint(number)
                                                        .build())
                                        .build())
                                .build());
    }

    /** Protobuf parses 100 levels, and each transaction takes two. */
    private static Arbitrary<Message> nested(TxnRequest inner) {
        return Arbitraries.of(1, 10, 45).map(depth -> {
            TxnRequest txn = inner;
            for (int i = 0; i < depth; i++) {
                txn = TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder().setRequestTxn(txn))
                        .build();
            }
            return txn;
        });
    }

    /** Changes one element, or adds one, or repeats one. A transaction may have 128 operations. */
    private static Arbitrary<?> list(Message message, FieldDescriptor field) {
        List<Object> old = new ArrayList<>((List<?>) message.getField(field));
        old.add(
                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        ? message.toBuilder().newBuilderForField(field).build()
                        : "");
        return Arbitraries.integers()
                .between(0, old.size() - 1)
                .flatMap(i -> Combinators.combine(
                                value(old.get(i), field),
                                Arbitraries.frequency(Tuple.of(30, 1), Tuple.of(1, 128), Tuple.of(1, 129)))
                        .as((value, copies) -> {
                            List<Object> changed = new ArrayList<>(old.subList(0, i));
                            boolean isLong = value instanceof Message part && part.getSerializedSize() > 1000;
                            changed.addAll(Collections.nCopies(isLong ? 1 : copies, value));
                            changed.addAll(old.subList(Math.min(i + 1, old.size() - 1), old.size() - 1));
                            return changed;
                        }));
    }

    private static Arbitrary<?> value(Object old, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case LONG -> NUMBER;
            case BOOLEAN -> Arbitraries.of(true, false);
            case STRING -> TEXT;
            case BYTE_STRING -> TEXT.map(text -> ByteString.copyFrom(text, StandardCharsets.ISO_8859_1));
            case ENUM ->
                Arbitraries.of(0, 1, 2, 3, 4, 5, -1, Integer.MAX_VALUE)
                        .map(field.getEnumType()::findValueByNumberCreatingIfUnknown);
            case MESSAGE -> {
                Message part = (Message) old;
                // Of the kinds of an operation, mostly keep the one that it has, so that it stays valid.
                yield part.getAllFields().size() == 1 && part instanceof RequestOp operation
                        ? Arbitraries.frequencyOf(Tuple.of(9, inside(operation)), Tuple.of(1, change(part)))
                        : change(part);
            }
            default -> throw new IllegalArgumentException("no values for " + field.getFullName());
        };
    }

    private static Arbitrary<Message> inside(RequestOp operation) {
        var only = operation.getAllFields().entrySet().iterator().next();
        return change((Message) only.getValue())
                .map(part -> operation.toBuilder().setField(only.getKey(), part).build());
    }
}
