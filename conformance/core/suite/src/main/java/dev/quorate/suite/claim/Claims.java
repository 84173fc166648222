package dev.quorate.suite.claim;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The claims of a YAML file, in the same order. The file is a list of objects with the fields of a {@link Claim}. The
 * field {@code claim} is the sentence, and {@code trace} is optional.
 *
 * @param list the claims
 */
public record Claims(List<Claim> list) {
    private static final Pattern ID = Pattern.compile("[a-z0-9-]+/[a-z0-9-]+");
    private static final Set<String> FIELDS = Set.of("id", "claim", "source", "command", "finds", "verdict", "trace");

    public Claims {
        list = List.copyOf(list);
    }

    /**
     * Reads a file.
     *
     * @throws BadInputException if the file cannot be read, or a claim is invalid
     */
    public static Claims read(Path file) {
        List<Claim> claims = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        for (JsonNode node : parse(file)) {
            Claim claim = claim(node, file + ", claim " + (claims.size() + 1));
            if (!ids.add(claim.id())) {
                throw new BadInputException(file + ": two claims have the id " + claim.id());
            }
            claims.add(claim);
        }
        return new Claims(claims);
    }

    private static JsonNode parse(Path file) {
        JsonNode root = Mappers.yaml(file);
        if (!root.isArray() || root.isEmpty()) {
            throw new BadInputException(file + ": expected a list of claims");
        }
        return root;
    }

    private static Claim claim(JsonNode node, String place) {
        node.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                throw new BadInputException(place + ": unknown field \"" + field + "\"");
            }
        });
        String id = text(node, "id", place);
        if (!ID.matcher(id).matches()) {
            throw new BadInputException(place + ": expected an id such as raft/two-leaders, found \"" + id + "\"");
        }
        String verdict = text(node, "verdict", place);
        boolean isByProof = text(node, "command", place).matches("prove(\\s+[\\w][\\w-]*)+")
                && text(node, "finds", place).startsWith("proved ");
        if (isByProof != verdict.equals(ClaimVerdict.PROVED.toString())) {
            throw new BadInputException(place + ": the verdict is \"proved\" exactly if `prove SPEC` finds a proof");
        }
        return new Claim(
                id,
                text(node, "claim", place),
                text(node, "source", place),
                text(node, "command", place),
                text(node, "finds", place),
                Arrays.stream(ClaimVerdict.values())
                        .filter(known -> known.toString().equals(verdict))
                        .findAny()
                        .orElseThrow(() -> new BadInputException(place + ": unknown verdict \"" + verdict
                                + "\"; expected proved, checked, tested, refuted, shown or counted")),
                node.has("trace") ? Optional.of(text(node, "trace", place)) : Optional.empty());
    }

    private static String text(JsonNode node, String field, String place) {
        String text = node.path(field).asText("").strip();
        if (text.isEmpty()) {
            throw new BadInputException(place + ": missing field \"" + field + "\"");
        }
        return text;
    }

    /**
     * Selects claims by their ids or topics, in the order of the file. Without names, selects all claims.
     *
     * @throws BadInputException if a name matches no claim
     */
    public List<Claim> select(List<String> names) {
        for (String name : names) {
            if (list.stream().noneMatch(claim -> isNamed(claim, name))) {
                throw new BadInputException("there is no claim \"" + name + "\"; `quorate claims --list` shows them");
            }
        }
        return list.stream()
                .filter(claim -> names.isEmpty() || names.stream().anyMatch(name -> isNamed(claim, name)))
                .toList();
    }

    private static boolean isNamed(Claim claim, String name) {
        return claim.id().equals(name) || claim.subject().equals(name);
    }
}
