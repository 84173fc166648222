package dev.quorate.zookeeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A range of IP addresses, such as {@code 10.0.0.0/8}, {@code 10.1.2.3} or {@code fe80::/10}.
 *
 * @param address the bytes of an address in the range: 4 or 16
 * @param bits the number of leading bits that all addresses of the range have in common
 */
record AddressRange(List<Integer> address, int bits) {
    static Optional<AddressRange> parse(String text) {
        String[] parts = text.split("/", 2);
        return (parts[0].contains(":") ? version6(parts[0]) : version4(parts[0]))
                .flatMap(address -> (parts.length == 1
                                ? Optional.of(8 * address.size())
                                : number(parts[1], 10, 8 * address.size()))
                        .map(bits -> new AddressRange(address, bits)));
    }

    boolean contains(String other) {
        return parse(other)
                .filter(range -> range.address.size() == address.size())
                .filter(range -> prefix(range.address).equals(prefix(address)))
                .isPresent();
    }

    private List<Integer> prefix(List<Integer> bytes) {
        List<Integer> prefix = new ArrayList<>(bytes.subList(0, bits / 8));
        if (bits % 8 > 0) {
            prefix.add(bytes.get(bits / 8) >> (8 - bits % 8));
        }
        return prefix;
    }

    private static Optional<List<Integer>> version4(String text) {
        return numbers(text, "\\.", 10, 255).filter(bytes -> bytes.size() == 4);
    }

    /** Two colons stand for as many zeros as are missing. */
    private static Optional<List<Integer>> version6(String text) {
        String[] halves = text.split("::", -1);
        Optional<List<Integer>> head = numbers(halves[0], ":", 16, 0xffff);
        Optional<List<Integer>> tail =
                halves.length == 2 ? numbers(halves[1], ":", 16, 0xffff) : Optional.of(List.of());
        if (halves.length > 2 || head.isEmpty() || tail.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> words = new ArrayList<>(head.get());
        int missing = 8 - words.size() - tail.get().size();
        if (halves.length == 2 ? missing < 1 : missing != 0) {
            return Optional.empty();
        }
        for (int i = 0; i < missing; i++) {
            words.add(0);
        }
        words.addAll(tail.get());
        return Optional.of(words.stream()
                .flatMap(word -> List.of(word >> 8, word & 255).stream())
                .toList());
    }

    private static Optional<List<Integer>> numbers(String text, String separator, int radix, int max) {
        List<Integer> numbers = new ArrayList<>();
        for (String digits : text.isEmpty() ? new String[0] : text.split(separator, -1)) {
            Optional<Integer> number = number(digits, radix, max);
            if (number.isEmpty()) {
                return Optional.empty();
            }
            numbers.add(number.get());
        }
        return Optional.of(numbers);
    }

    private static Optional<Integer> number(String digits, int radix, int max) {
        try {
            int number = Integer.parseInt(digits, radix);
            return number >= 0 && number <= max ? Optional.of(number) : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
