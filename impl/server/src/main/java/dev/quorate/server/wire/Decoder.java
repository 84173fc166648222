package dev.quorate.server.wire;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decodes what an {@link Encoder} has written. The bytes may come from an attacker: the decoder never reads beyond
 * their end, and never needs more memory than a small multiple of their length.
 */
public final class Decoder {
    /** Values inside of each other take up the stack. */
    private static final int MAX_DEPTH = 100;

    private final ByteBuffer bytes;
    private int depth;

    /** Decodes the bytes between the buffer's position and its limit. */
    public Decoder(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    /** The bytes are not what the reader expected. */
    public static final class MalformedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public MalformedException(String message) {
            super(message);
        }
    }

    public boolean bool() {
        long value = number();
        check(value == 0 || value == 1, "0 or 1");
        return value == 1;
    }

    public long number() {
        long value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            check(bytes.hasRemaining(), "a number");
            byte next = bytes.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                check(shift < 63 || next <= 1, "a 64-bit number");
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw malformed("a 64-bit number");
    }

    /** Reads a number that fits into an int. */
    public int integer() {
        long value = number();
        check(value == (int) value, "a 32-bit number");
        return (int) value;
    }

    /** Reads a number that cannot be negative, such as a count, an index or a term. */
    public int natural() {
        int value = integer();
        check(value >= 0, "a number of 0 or more");
        return value;
    }

    /** A term, an index or a round: a 64-bit number that is not negative. */
    public long counter() {
        long value = number();
        check(value >= 0, "a number of 0 or more");
        return value;
    }

    public String text() {
        int size = size();
        ByteBuffer utf8 = bytes.slice().limit(size);
        bytes.position(bytes.position() + size);
        if (isAscii(utf8)) {
            byte[] ascii = new byte[size];
            utf8.get(ascii);
            return new String(ascii, StandardCharsets.US_ASCII);
        }
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(utf8);
            return text.toString();
        } catch (CharacterCodingException e) {
            throw malformed("a text in valid UTF-8");
        }
    }

    /** Reads a string whose characters are bytes; see {@link Encoder#bytes}. */
    public String bytes() {
        int size = size();
        int start = bytes.position();
        bytes.position(start + size);
        if (bytes.hasArray()) {
            return new String(bytes.array(), bytes.arrayOffset() + start, size, StandardCharsets.ISO_8859_1);
        }
        byte[] value = new byte[size];
        bytes.get(start, value);
        return new String(value, StandardCharsets.ISO_8859_1);
    }

    /** Reads a string that {@link Encoder#string} has written. */
    public String string() {
        return bool() ? text() : bytes();
    }

    /** Most texts are pure ASCII, and copying those takes a tenth of the time of decoding them. */
    private static boolean isAscii(ByteBuffer text) {
        for (int i = 0; i < text.limit(); i++) {
            if (text.get(i) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Reads bytes. The result shares the decoder's memory. */
    public ByteBuffer buffer() {
        int size = size();
        ByteBuffer value = bytes.slice(bytes.position(), size);
        bytes.position(bytes.position() + size);
        return value;
    }

    public <T> Optional<T> optional(Function<Decoder, T> decode) {
        return bool() ? Optional.of(decode.apply(this)) : Optional.empty();
    }

    public <T> List<T> all(Function<Decoder, T> decode) {
        int size = size();
        List<T> values = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            values.add(decode.apply(this));
        }
        return values;
    }

    /** Reads an element of the list, which is encoded as its position. */
    public <T> T oneOf(List<T> values) {
        int i = natural();
        if (i >= values.size()) {
            throw malformed("one of " + values);
        }
        return values.get(i);
    }

    /** Reads a value that may contain others of its type. */
    <T> T nested(Function<Decoder, T> decode) {
        check(depth < MAX_DEPTH, "fewer values inside of each other");
        depth++;
        T value = decode.apply(this);
        depth--;
        return value;
    }

    /** Whether there are more bytes. */
    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    /** Checks that there are no more bytes. */
    public void end() {
        check(!bytes.hasRemaining(), "the end");
    }

    /** Creates an exception that says what was expected at this position. */
    public MalformedException malformed(String expected) {
        return new MalformedException("byte " + bytes.position() + " of " + bytes.limit() + ": expected " + expected);
    }

    /** Reads how many elements follow. Each takes at least one byte, which limits their number. */
    private int size() {
        int size = natural();
        check(size <= bytes.remaining(), "a size that fits the remaining bytes");
        return size;
    }

    /**
     * Checks a condition on what was read.
     *
     * @throws MalformedException if the condition does not hold; names what was expected
     */
    public void check(boolean holds, String expected) {
        if (!holds) {
            throw malformed(expected);
        }
    }
}
