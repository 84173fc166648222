package dev.quorate.server.grpc;

import com.google.common.base.CharMatcher;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonStreamParser;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.util.JsonFormat;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Translates between JSON and the messages of a method. Each message is serialized and parsed again, so that a service
 * sees exactly what it would see of gRPC, even if its classes lack a field that the descriptor has.
 */
record JsonMessages(MethodDescriptor method) {
    /** Protects the stack. It is more than the parser accepts. */
    private static final int MAX_DEPTH = 300;

    /** Once it is parsed, each value takes some hundred bytes. */
    private static final int MAX_VALUES = 100_000;

    /** Base 64 has none of these. The parser takes a semicolon for a comma. */
    private static final CharMatcher BEFORE_VALUE = CharMatcher.anyOf("{[,;");

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /** The requests in a body. Only a stream may have more than one. */
    <Q> List<Q> requests(String body, Parser<Q> parser) {
        if (BEFORE_VALUE.countIn(body) > MAX_VALUES) {
            throw new StatusException(Code.INVALID_ARGUMENT, "etcdserver: request is too large");
        }
        List<Q> requests = new ArrayList<>();
        try {
            JsonStreamParser values = new JsonStreamParser(body.isBlank() ? "{}" : body);
            do {

                JsonElement value = values.next();
                dropUnknown(value, method.getInputType(), 0);
                DynamicMessage.Builder message = DynamicMessage.newBuilder(method.getInputType());
                JsonFormat.parser().merge(value.toString(), message);
                requests.add(parser.parseFrom(message.build().toByteString()));
            } while (method.isClientStreaming() && values.hasNext());
        } catch (InvalidProtocolBufferException | JsonParseException | NoSuchElementException e) {
            throw new StatusException(Code.INVALID_ARGUMENT, "malformed JSON: " + e.getMessage());
        }
        return requests;
    }

    /**
     * Ignores unknown fields, as etcd does. The parser's own option for this also ignores a known field whose value it does
     * not know, and so would turn a misspelt condition into another one.
     */
    private static void dropUnknown(JsonElement value, @Nullable Descriptor type, int depth) {
        if (depth > MAX_DEPTH) {
            throw new JsonParseException("nested too deeply");
        } else if (value.isJsonArray()) {
            value.getAsJsonArray().forEach(one -> dropUnknown(one, type, depth + 1));
        } else if (value.isJsonObject()) {
            value.getAsJsonObject().entrySet().removeIf(member -> {
                Optional<FieldDescriptor> field = type == null ? Optional.empty() : field(type, member.getKey());
                field.ifPresent(known -> dropUnknown(
                        member.getValue(),
                        known.getJavaType() == FieldDescriptor.JavaType.MESSAGE ? known.getMessageType() : null,
                        depth + 1));

                return field.isEmpty();
            });
        }
    }

    private static Optional<FieldDescriptor> field(Descriptor type, String name) {
        return type.getFields().stream()
                .filter(field ->
                        field.getName().equals(name) || field.getJsonName().equals(name))
                .findFirst();
    }

    String response(MessageLite message) {
        try {
            CodedInputStream bytes = message.toByteString().newCodedInput();
            // An answer is a little deeper than its request.
            bytes.setRecursionLimit(MAX_DEPTH);
            return PRINTER.print(DynamicMessage.parseFrom(method.getOutputType(), bytes));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
