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
import java.util.regex.Pattern;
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

    /** These take up to six characters when a value is printed for the parser. A value needs a few, and base 64 none. */
    private static final CharMatcher ESCAPED =
            CharMatcher.inRange(' ', '~').negate().or(CharMatcher.is('"'));

    /** The messages of a body are served in one step, while all other clients wait. */
    private static final int MAX_MESSAGES = 1_000;

    /** No field can hold these. A parser that computes all digits before it looks at the range may take hours. */
    private static final Pattern HUGE = Pattern.compile(".{65}|[eE][+-]?\\p{Nd}{3}", Pattern.DOTALL);

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /** The requests in a body. Only a stream may have more than one. */
    <Q> List<Q> requests(String body, Parser<Q> parser) {
        if (BEFORE_VALUE.countIn(body) > MAX_VALUES || ESCAPED.countIn(body) > 5 * MAX_VALUES) {
            throw tooLarge();
        }
        List<Q> requests = new ArrayList<>();
        try {
            JsonStreamParser values = new JsonStreamParser(body.isBlank() ? "{}" : body);
            do {
                if (requests.size() == MAX_MESSAGES) {
                    throw tooLarge();
                }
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
                field.filter(JsonMessages::isNumber).ifPresent(known -> checkNumber(member.getValue()));
                return field.isEmpty();
            });
        }
    }

    private static StatusException tooLarge() {
        return new StatusException(Code.INVALID_ARGUMENT, "etcdserver: request is too large");
    }

    private static boolean isNumber(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT, LONG, ENUM -> true;
            default -> false;
        };
    }

    private static void checkNumber(JsonElement value) {
        if (value.isJsonArray()) {
            value.getAsJsonArray().forEach(JsonMessages::checkNumber);
        } else if (value.isJsonPrimitive() && HUGE.matcher(value.getAsString()).find()) {
            throw new JsonParseException("a number is out of range");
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
