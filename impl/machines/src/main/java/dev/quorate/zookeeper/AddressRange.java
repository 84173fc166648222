package dev.quorate.zookeeper;

import java.util.Optional;

/**
 * A range of IP addresses, such as {@code 10.0.0.0/8}, {@code 10.1.2.3} or {@code fe80::/10}. One multi can make each replica
 * parse millions of them.
 *
 * @param address an address in the range, with one character for each of its 4 or 16 bytes
 * @param bits the number of leading bits that all addresses of the range have in common
 */
record AddressRange(String address, int bits) {
    static Optional<AddressRange> parse(String text) {
        int slash = text.indexOf('/');
        String host = slash < 0 ? text : text.substring(0, slash);
        int length = host.indexOf(':') < 0 ? 4 : 16;
        try {
            String address = length == 4 ? bytes(host, '.') : version6(host);
            int bits = slash < 0 ? 8 * length : atMost(8 * length, Integer.parseInt(text.substring(slash + 1)));
            return address.length() == length ? Optional.of(new AddressRange(address, bits)) : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    boolean contains(AddressRange other) {
        int whole = bits / 8;
        return address.length() == other.address.length()
                && address.regionMatches(0, other.address, 0, whole)
                && (bits % 8 == 0 || (address.charAt(whole) ^ other.address.charAt(whole)) >> (8 - bits % 8) == 0);
    }

    /** Two colons stand for as many zeros as are missing, and at least one. */
    private static String version6(String text) {
        int gap = text.indexOf("::");
        if (gap < 0) {
            return bytes(text, ':');
        }
        String head = bytes(text.substring(0, gap), ':');
        String tail = bytes(text.substring(gap + 2), ':');
        return head + "\0".repeat(Math.max(1, 16 - head.length() - tail.length())) + tail;
    }

    /** Dots separate decimal bytes, and colons separate hexadecimal pairs of bytes. */
    private static String bytes(String text, char separator) {
        StringBuilder bytes = new StringBuilder();
        for (int start = 0; !text.isEmpty() && start <= text.length(); ) {
            int next = text.indexOf(separator, start);
            int end = next < 0 ? text.length() : next;
            if (separator == '.') {
                bytes.append((char) atMost(0xff, Integer.parseInt(text, start, end, 10)));
            } else {
                int pair = atMost(0xffff, Integer.parseInt(text, start, end, 16));
                bytes.append((char) (pair >> 8)).append((char) (pair & 0xff));
            }
            start = end + 1;
        }
        return bytes.toString();
    }

    private static int atMost(int max, int number) {
        if (number < 0 || number > max) {
            throw new NumberFormatException();
        }
        return number;
    }
}
