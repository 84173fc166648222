package dev.quorate.server.peers;

import dev.quorate.core.NodeId;
import java.nio.ByteBuffer;

/**
 * The answer to an accepted {@link Hello}.
 *
 * @param node the node that has accepted the connection
 * @param frameBytes the maximum payload that it accepts on this connection
 * @param introduction what the node says about itself
 */
record Welcome(NodeId node, int frameBytes, Introduction introduction) {
    Frame frame() {
        ByteBuffer bytes = ByteBuffer.allocate(Frame.HANDSHAKE_BYTES);
        Hello.putName(bytes, node.name());
        bytes.putInt(frameBytes);
        introduction.write(bytes);
        return Frame.of(FrameType.WELCOME, bytes);
    }

    static Welcome decode(byte[] payload) throws RefusedException {
        return Hello.whole(
                ByteBuffer.wrap(payload),
                in -> new Welcome(new NodeId(Hello.name(in)), Math.max(0, in.getInt()), Introduction.read(in)));
    }
}
