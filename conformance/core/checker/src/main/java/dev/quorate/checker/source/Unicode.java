package dev.quorate.checker.source;

import dev.quorate.checker.model.ModelFile;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the Unicode symbols of TLA+ in ASCII, which is all that the bundled TLC reads.
 *
 * <p>The meaning of a bulleted list depends on columns, and the ASCII forms are wider. So a column is widened in all
 * lines at once: bullets that were aligned stay aligned, and what was to the left of one stays there.
 */
final class Unicode {
    private static final String TABLE = """
            ≜ ==  ← <-  → ->  ↦ |->  ⟨ <<  ⟩ >>  ∷ ::  ∀ \\A  ∃ \\E  ℕ Nat  ℤ Int  ℝ Real
            ∧ /\\  ∨ \\/  ¬ ~  ⇒ =>  ⇔ <=>  ≡ \\equiv  □ []  ◇ <>  ↝ ~>  ⇝ ~>  ⇸ -+->  ⥅ -+->  ′ '
            ≠ #  ≤ <=  ≥ >=  ∈ \\in  ∉ \\notin  ∩ \\cap  ∪ \\cup  ⊆ \\subseteq  ⊂ \\subset  ⊇ \\supseteq  ⊃ \\supset
            × \\X  ÷ \\div  ‥ ..  … ...  ∘ \\o  ⋅ \\cdot  ≔ :=  ⩴ ::=  ‖ ||  ⁇ ??  ‼ !!  ⁺ ^+
            ⊕ (+)  ⊖ (-)  ⊙ (.)  ⊘ (/)  ⊗ (\\X)  ⊎ \\uplus  ⊓ \\sqcap  ⊔ \\sqcup  ⋆ \\star  ● \\bullet  ◯ \\bigcirc
            ≺ \\prec  ≻ \\succ  ⪯ \\preceq  ⪰ \\succeq  ≪ \\ll  ≫ \\gg  ≀ \\wr  ∝ \\propto
            ⊏ \\sqsubset  ⊐ \\sqsupset  ⊑ \\sqsubseteq  ⊒ \\sqsupseteq  ⊢ |-  ⊨ |=  ⊣ -|  ⫤ =|
            ≈ \\approx  ≍ \\asymp  ≅ \\cong  ≐ \\doteq  ∼ \\sim  ≃ \\simeq
            """;

    private static final Map<Character, String> ASCII = Stream.of(TABLE.strip().split("  |\n", -1))
            .collect(Collectors.toMap(entry -> entry.charAt(0), entry -> entry.substring(2)));

    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    private static final int TAB = 8;

    private Unicode() {}

    /** Whether a text has such symbols outside its strings. */
    static boolean isIn(String text) {
        return text.chars().anyMatch(c -> c > Byte.MAX_VALUE)
                && masked(text).chars().anyMatch(c -> ASCII.containsKey((char) c));
    }

    /** A text without tabs in ASCII, with the same lines. Strings stay as they are. */
    static String toAscii(String text) {
        List<String> lines = text.lines().toList();
        List<String> code = maskedInParts(text).lines().toList();
        int[] starts = starts(code);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> widened(lines.get(i), code.get(i), starts) + "\n")
                .collect(Collectors.joining());
    }

    /** A comment may have strings and comments of PlusCal, but no string reaches beyond its end. */
    private static String maskedInParts(String text) {
        StringBuilder code = new StringBuilder();
        for (ModelFile.Comment comment : ModelFile.comments(text)) {
            code.append(masked(text.substring(code.length(), comment.start() + 2)));
            code.append(maskedInParts(text.substring(code.length(), comment.end())));
        }
        return code + masked(text.substring(code.length()));
    }

    /** The new place of each column. A symbol gets a space on both sides. */
    private static int[] starts(List<String> lines) {
        int[] widths = new int[lines.stream().mapToInt(String::length).max().orElse(0)];
        for (String line : lines) {
            for (int column = 0; column < line.length(); column++) {
                widths[column] = Math.max(
                        widths[column],
                        ASCII.getOrDefault(line.charAt(column), "").length());
            }
        }
        int[] starts = new int[widths.length];
        int next = 0;
        for (int column = 0; column < widths.length; column++) {
            starts[column] = widths[column] == 0 ? next : next + 1;
            next = starts[column] + widths[column] + 1;
        }
        return starts;
    }

    private static String widened(String line, String code, int[] starts) {
        StringBuilder result = new StringBuilder();
        int column = 0;
        while (column < line.length()) {
            String symbol = ASCII.get(code.charAt(column));
            boolean isBullet = code.startsWith("/\\", column) || code.startsWith("\\/", column);
            // Only the columns of bullets and of the first token in a line matter, which may follow a comment.
            boolean mayBeFirst = column == 0 || code.charAt(column - 1) == ' ' || code.startsWith("*)", column - 2);
            if (symbol != null || isBullet || (mayBeFirst && code.charAt(column) != ' ')) {
                result.append(" ".repeat(starts[column] - result.length()));
            }
            int end = column + (isBullet ? 2 : 1);
            if (symbol == null) {
                result.append(line, column, end);
            } else {
                // In <<A>>_v, the underscore belongs to the bracket.
                result.append(symbol).append(symbol.equals(">>") && code.startsWith("_", end) ? "" : " ");
            }
            column = end;
        }
        return result.toString();
    }

    private static String masked(String text) {
        return STRING.matcher(text)
                .replaceAll(string -> "s".repeat(string.group().length()));
    }

    /** The text with spaces for tabs. Everything stays in the column in which TLC's parser sees it. */
    static String withoutTabs(String text) {
        StringBuilder result = new StringBuilder();
        int lineStart = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\t') {
                result.append(" ".repeat(TAB - (result.length() - lineStart) % TAB));
            } else {
                result.append(c);
                lineStart = c == '\n' ? result.length() : lineStart;
            }
        }
        return result.toString();
    }
}
