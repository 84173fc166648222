package dev.quorate.server.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status.Code;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Describes methods to the library. The receiver parses a message, so that a malformed one fails like any bad request. */
final class Marshalling {
    /** Sends messages of any type. */
    static final Marshaller<MessageLite> MESSAGES = ProtoLiteUtils.marshaller(Empty.getDefaultInstance());

    static final Marshaller<InputStream> UNPARSED = new Marshaller<>() {
        @Override
        public InputStream stream(InputStream bytes) {
            return bytes;
        }

        @Override
        public InputStream parse(InputStream bytes) {
            return bytes;
        }
    };

    /** The memory of an inner message and of an unknown field, besides their bytes. On the wire, each may have only two. */
    private static final int MESSAGE_BYTES = 64;

    private static final int UNKNOWN_BYTES = 256;

    /** The parser's own limit. */
    private static final int MAX_DEPTH = 100;

    private Marshalling() {}

    static <Q, R> MethodDescriptor<Q, R> method(
            String path, boolean isStream, Marshaller<Q> requests, Marshaller<R> responses) {
        return MethodDescriptor.newBuilder(requests, responses)
                .setFullMethodName(path)
                .setType(isStream ? MethodType.BIDI_STREAMING : MethodType.UNARY)
                .build();
    }

    static <M> M parse(InputStream message, Parser<M> parser) {
        try {
            return parser.parseFrom(message.readNBytes(message.available()));
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    /** @param memory is told first how many more bytes the parsed request will take, and may refuse it */
    static <Q extends Message> Q parse(InputStream request, Methods.Method<Q> method, LongConsumer memory) {
        try {
            byte[] bytes = request.readNBytes(request.available());
            memory.accept(
                    growth(CodedInputStream.newInstance(bytes), method.request().getDescriptorForType(), 0));
            return method.parser().parseFrom(bytes);
        } catch (IOException e) {
            throw malformed(e);
        }
    }

    private static long growth(CodedInputStream in, Descriptor type, int depth) throws IOException {
        long bytes = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            boolean isKnown = field != null && field.getLiteType().getWireType() == wireType;
            if (depth > MAX_DEPTH || wireType == WireFormat.WIRETYPE_START_GROUP) {
                throw new IOException("it is nested too deeply, or has a group");
            } else if (isKnown && field.getType() == FieldDescriptor.Type.MESSAGE) {
                int outer = in.pushLimit(in.readRawVarint32());
                bytes += MESSAGE_BYTES + growth(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else {
                bytes += isKnown ? 0 : UNKNOWN_BYTES;
                int start = in.getTotalBytesRead();
                in.skipField(tag);
                if (field != null && field.isRepeated()) {
                    // In a packed list, each byte may become an object.
                    bytes += (long) MESSAGE_BYTES * (isKnown ? 1 : in.getTotalBytesRead() - start);
                }
            }
        }
        return bytes;
    }

    private static StatusException malformed(IOException e) {
        return new StatusException(Code.INTERNAL, "malformed message: " + e.getMessage());
    }
}
