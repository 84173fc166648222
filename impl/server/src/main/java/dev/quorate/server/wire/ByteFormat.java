package dev.quorate.server.wire;

import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** How values of a type are written as bytes and read again. */
public record ByteFormat<T>(BiConsumer<Encoder, T> writer, Function<Decoder, T> reader) {
    public void write(Encoder out, T value) {
        writer.accept(out, value);
    }

    public T read(Decoder in) {
        return reader.apply(in);
    }

    /** Reads a value that takes all the bytes that are left. */
    public T readLast(Decoder in) {
        T value = read(in);
        in.end();
        return value;
    }

    public byte[] toBytes(T value) {
        Encoder out = new Encoder();
        write(out, value);
        return out.toBytes();
    }

    /** Reads a value that takes all of a buffer. */
    public T from(ByteBuffer bytes) {
        return readLast(new Decoder(bytes));
    }
}
