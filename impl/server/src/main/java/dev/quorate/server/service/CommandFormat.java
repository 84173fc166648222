package dev.quorate.server.service;

import dev.quorate.core.Command;
import dev.quorate.forwarding.Decision;
import dev.quorate.server.wire.ByteFormat;
import dev.quorate.server.wire.Decoder.MalformedException;
import dev.quorate.server.wire.Encoder;
import dev.quorate.server.wire.RecordFormats;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Writes the commands of a state machine for the log, and reads them again.
 *
 * @param mark the first byte of each. A protocol's own commands do not start with it
 */
public record CommandFormat<C>(char mark, ByteFormat<C> format) {
    /** The decisions of leaders, for all state machines. */
    public static final CommandFormat<Decision> DECISIONS = new CommandFormat<>(
            (char) 6,
            new RecordFormats()
                    .ofKinds(
                            Decision.class,
                            Decision.TakeOver.class,
                            Decision.Expire.class,
                            Decision.Chore.class,
                            Decision.Checkpoint.class,
                            Decision.Renew.class));

    /** The decisions in logs from before format 6. Their leaders recorded no renewals, so their takeovers begin no silence. */
    static final CommandFormat<Decision> OLD_DECISIONS = new CommandFormat<>((char) 4, DECISIONS.format);

    /** The prefix of a long command from an old log of Multi-Paxos. It does not change the command's effect. */
    public static final char MIGRATED = 8;

    /** The commands of clients. */
    public CommandFormat(ByteFormat<C> format) {
        this((char) 2, format);
    }

    /** The longest command. A message between replicas may have 32 of them, and the network takes 64 MiB. */
    public static final int MAX_BYTES = 7 << 18;

    public Command write(C command) {
        // A small number takes one byte, with twice its value.
        Encoder out = new Encoder().number(mark / 2);
        format.write(out, command);
        return new Command(out.toByteString());
    }

    /**
     * Reads a command. The result is empty if it has another mark, as a protocol's no-op does.
     *
     * @throws MalformedException if it has this mark, but cannot be decoded
     */
    public Optional<C> read(Command command) {
        int start = command.name().charAt(0) == MIGRATED ? 1 : 0;
        if (!command.name().startsWith(String.valueOf(mark), start)) {
            return Optional.empty();
        }
        byte[] bytes = command.name().getBytes(StandardCharsets.ISO_8859_1);
        return Optional.of(format.from(ByteBuffer.wrap(bytes).position(start + 1)));
    }

    /** Whether the log can take a command. A longer one could keep a follower from ever catching up. */
    public boolean fits(C command) {
        return write(command).name().length() <= MAX_BYTES;
    }
}
