package dev.quorate.server.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Servers of this version must understand the messages and the disks of earlier ones. If a format changes on purpose, its
 * version must change as well: {@code FileHeader.VERSION} for the disk, {@code Hello.VERSION} for messages.
 */
class StoredFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    private static List<String> stored(String file) throws IOException {
        try (InputStream in = StoredFormatTest.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        }
    }

    @Test
    void allMessagesHaveTheSameBytesAsBefore() throws IOException {
        List<String> lines = new ArrayList<>();
        add(TestAdapters.RAFT, dev.quorate.raft.complete.Message.class, lines);
        add(TestAdapters.MULTI_PAXOS, dev.quorate.paxos.multi.complete.Message.class, lines);
        add(TestAdapters.ZAB, dev.quorate.zab.zookeeper.ServerMessage.class, lines);
        for (Request request : Samples.of(Request.class)) {
            byte[] bytes = Wire.write(request);
            assertEquals(request, Wire.request(bytes));
            lines.add("REQUEST " + HEX.formatHex(bytes));
        }
        for (Response response : Samples.of(Response.class)) {
            byte[] bytes = Wire.write(new Wire.Answer(response, OptionalLong.empty()));
            assertEquals(response, Wire.answer(bytes).response());
            lines.add("RESPONSE " + HEX.formatHex(bytes));
        }
        assertEquals(
                String.join("\n", stored("messages.txt")),
                String.join("\n", lines.stream().sorted().toList()));
    }

    @SuppressWarnings("unchecked")
    private static <M> void add(TestAdapters protocol, Class<M> type, List<String> lines) {
        ByteFormat<M> format = (ByteFormat<M>)
                protocol.small(() -> 0, commands -> commands).codec().messages();
        for (M message : Samples.of(type)) {
            Encoder out = new Encoder();
            format.write(out, message);
            assertEquals(message, format.readLast(new Decoder(out.view())));
            lines.add(protocol + " " + HEX.formatHex(out.toBytes()));
        }
    }

    /** Each line of the file has the records of a server's run, and then the checkpoint that it wrote at the end. */
    @ParameterizedTest
    @EnumSource
    void anEarlierDiskIsRead(TestAdapters protocol) throws IOException {
        String[] line = stored("disks.txt").stream()
                .map(each -> each.split(" ", 0))
                .filter(each -> each[0].equals(protocol.name()))
                .findFirst()
                .orElseThrow();
        assertEquals(line[2], checkpoint(protocol.small(() -> 0, commands -> commands), HEX.parseHex(line[1])));
    }

    private static <S> String checkpoint(ProtocolAdapter<S, ?, ?> adapter, byte[] records) {
        S initial = adapter.protocol().initial(TestAdapters.NODES.get(0));
        S state = adapter.codec().replayAll(initial, new Decoder(ByteBuffer.wrap(records)));
        Encoder out = new Encoder();
        adapter.codec().checkpoint(state).forEach(record -> record.accept(out));
        return HEX.formatHex(out.toBytes());
    }
}
