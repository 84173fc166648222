package dev.quorate.conformance.server.processes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetDataRequest;

/** The bytes of a well-behaved client. With real libraries, one machine could not send as fast as a thousand. */
enum RawProtocol {
    GRPC("--etcd", 1_000) {
        @Override
        void greet(ByteBuf out) {
            out.writeBytes(Http2CodecUtil.connectionPrefaceBuf());
            frame(out, 6, Http2FrameTypes.SETTINGS, 0, 0)
                    .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                    .writeInt(1 << 30);
            frame(out, 4, Http2FrameTypes.WINDOW_UPDATE, 0, 0).writeInt(2_000_000_000);
            frame(out, 0, Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0);
        }

        @Override
        void write(ByteBuf out, int number, Request request) {
            String path = "/etcdserverpb.KV/" + (request.operation() == Operation.READ ? "Range" : "Put");
            // RFC 7541, appendix A: POST, http, and the names :path and content-type.
            ByteBuf headers = Unpooled.buffer().writeByte(0x83).writeByte(0x86);
            literal(headers.writeByte(4), path);
            literal(headers.writeShort(0x0f10), "application/grpc");
            int stream = 2 * number + 1;
            frame(out, headers.readableBytes(), Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, stream)
                    .writeBytes(headers);
            byte[] message = request.forEtcd().toByteArray();
            ByteBuf data =
                    Unpooled.buffer().writeByte(0).writeInt(message.length).writeBytes(message);
            while (data.isReadable()) {
                int length = Math.min(data.readableBytes(), Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE);
                int flags = length == data.readableBytes() ? Http2Flags.END_STREAM : 0;
                frame(out, length, Http2FrameTypes.DATA, flags, stream).writeBytes(data, length);
            }
        }

        private void literal(ByteBuf out, String text) {
            out.writeByte(text.length()).writeCharSequence(text, US_ASCII);
        }

        private ByteBuf frame(ByteBuf out, int length, int type, int flags, int stream) {
            return out.writeMedium(length).writeByte(type).writeByte(flags).writeInt(stream);
        }

        @Override
        void read(DataInputStream in, int answers, Runnable succeeded) throws IOException {
            BitSet ended = new BitSet();
            BitSet withData = new BitSet();
            while (ended.cardinality() < answers) {
                int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
                int type = in.readByte();
                boolean isLast = (in.readByte() & Http2Flags.END_STREAM) != 0;
                int stream = in.readInt();
                in.skipNBytes(length);
                if (type == Http2FrameTypes.DATA && !withData.get(stream)) {
                    withData.set(stream);
                    succeeded.run();
                } else if (type == Http2FrameTypes.RST_STREAM || (type == Http2FrameTypes.HEADERS && isLast)) {
                    ended.set(stream);
                }
            }
        }
    },

    JSON("--etcd", 1) {
        @Override
        void greet(ByteBuf out) {}

        @Override
        void write(ByteBuf out, int number, Request request) throws IOException {
            String body = JsonFormat.printer().print(request.forEtcd());
            String method = request.operation() == Operation.READ ? "range" : "put";
            out.writeCharSequence(
                    "POST /v3/kv/" + method + " HTTP/1.1\r\ncontent-length: " + body.length() + "\r\n\r\n" + body,
                    US_ASCII);
        }

        @Override
        void read(DataInputStream in, int answers, Runnable succeeded) throws IOException {
            String head = "";
            while (!head.endsWith("\r\n\r\n")) {
                head += (char) in.readByte();
            }
            in.skipNBytes(Long.parseLong(head.replaceFirst("(?s).*content-length: (\\d+).*", "$1")));
            if (head.startsWith("HTTP/1.1 200")) {
                succeeded.run();
            }
        }
    },

    ZOOKEEPER("--zookeeper", 1_000) {
        private static final int CREATE = 1;
        private static final int GET_DATA = 4;
        private static final int SET_DATA = 5;
        private static final int ALL_RIGHTS = 31;

        @Override
        void greet(ByteBuf out) throws IOException {
            packet(out, new ConnectRequest(0, 0, 40_000, 0, new byte[16], false));
        }

        @Override
        void write(ByteBuf out, int number, Request request) throws IOException {
            String path = "/" + request.key();
            byte[] value = new byte[request.valueBytes()];
            List<ACL> open = List.of(new ACL(ALL_RIGHTS, new Id("world", "anyone")));
            switch (request.operation()) {
                case CREATE ->
                    packet(out, new RequestHeader(number + 1, CREATE), new CreateRequest(path, value, open, 0));
                case WRITE -> packet(out, new RequestHeader(number + 1, SET_DATA), new SetDataRequest(path, value, -1));
                case READ -> packet(out, new RequestHeader(number + 1, GET_DATA), new GetDataRequest(path, false));
            }
        }

        private void packet(ByteBuf out, Record... parts) throws IOException {
            ByteBuf packet = Unpooled.buffer();
            for (Record part : parts) {
                part.serialize(BinaryOutputArchive.getArchive(new ByteBufOutputStream(packet)), "");
            }
            out.writeInt(packet.readableBytes()).writeBytes(packet);
        }

        @Override
        void read(DataInputStream in, int answers, Runnable succeeded) throws IOException {
            int left = answers;
            while (left > 0) {
                int length = in.readInt();
                // The answer to the greeting has a zero in place of a request's number.
                boolean isReply = in.readInt() > 0;
                in.skipNBytes(Long.BYTES);
                int error = in.readInt();
                in.skipNBytes(length - 16L);
                left -= isReply ? 1 : 0;
                if (isReply && error == 0) {
                    succeeded.run();
                }
            }
        }
    };

    enum Operation {
        CREATE,
        WRITE,
        READ
    }

    record Request(Operation operation, String key, int valueBytes) {
        Message forEtcd() {
            ByteString name = ByteString.copyFromUtf8(key);
            ByteString value = ByteString.copyFrom(new byte[valueBytes]);
            return operation == Operation.READ
                    ? RangeRequest.newBuilder().setKey(name).build()
                    : PutRequest.newBuilder().setKey(name).setValue(value).build();
        }
    }

    /** The server's option for this port. */
    final String option;

    /** How many requests a connection sends without waiting. */
    final int maxOpen;

    RawProtocol(String option, int maxOpen) {
        this.option = option;
        this.maxOpen = maxOpen;
    }

    /** Writes the beginning of a connection. */
    abstract void greet(ByteBuf out) throws IOException;

    /** @param number counts the requests of a connection from 0 */
    abstract void write(ByteBuf out, int number, Request request) throws IOException;

    /** Waits for a number of answers, which may be refusals. */
    abstract void read(DataInputStream in, int answers, Runnable succeeded) throws IOException;
}
