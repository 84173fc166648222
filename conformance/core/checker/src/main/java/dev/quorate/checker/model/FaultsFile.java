package dev.quorate.checker.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads models that must violate a property. Each is written as its difference from a verified model in the same folder.
 *
 * <pre>
 * raft/forget-vote:
 *   about: A restarted node forgets its vote. Two leaders are elected in the same term.
 *   like: small                                   a model of the same spec
 *   with: MaxTerm = 1  Durable &lt;- ForgetVote      constants, and then sections, that are new or different
 *   without: SYMMETRY                             constants and sections that it does not have
 *   violates: ElectionSafety
 *   distinct: 2595
 * </pre>
 *
 * <p>An INVARIANT or PROPERTY under {@code with} replaces all invariants and properties. The fields {@code module},
 * {@code symmetry}, {@code size}, {@code distinct}, {@code depth} and {@code trace} are the tags of {@link ModelFile}. The
 * first two are inherited.
 */
public final class FaultsFile {
    public static final String NAME = "faults.yaml";

    private static final List<String> TAGS = List.of("size", "distinct", "depth", "trace");
    private static final List<String> FIELDS = List.of(
            "about", "like", "module", "with", "without", "violates", "symmetry", "size", "distinct", "depth", "trace");
    private static final Set<String> PROPERTIES = Set.of("INVARIANT", "PROPERTY");
    private static final String CONSTANT = "CONSTANT";

    private final Path file;
    private final String id;
    private final JsonNode entry;

    private FaultsFile(Path file, String id, JsonNode entry) {
        this.file = file;
        this.id = id;
        this.entry = entry;
    }

    /**
     * Reads all models of a file.
     *
     * @param plain the models that have a configuration file of their own in this folder
     * @throws BadInputException if it is no list of entries
     */
    static List<Model> read(
            Path file, List<Model> plain, Predicate<String> wantsSpec, Function<Path, ModuleFiles> modules) {
        JsonNode root = Mappers.yaml(file);
        if (!root.isObject()) {
            throw new BadInputException(file + ": expected entries that begin with SPEC/MODEL:");
        }
        return root.properties().stream()
                .filter(entry -> wantsSpec.test(entry.getKey().split("/", 2)[0]))
                .map(entry -> new FaultsFile(file, entry.getKey(), entry.getValue()).modelOrBroken(plain, modules))
                .toList();
    }

    private Model modelOrBroken(List<Model> plain, Function<Path, ModuleFiles> modules) {
        try {
            return model(plain, modules);
        } catch (BadInputException e) {
            String[] parts = id.split("/", 2);
            return Model.broken(parts[0], parts[parts.length - 1], file, e.getMessage());
        }
    }

    private Model model(List<Model> plain, Function<Path, ModuleFiles> modules) {
        if (!id.matches("[\\w-]+/[\\w-]+")) {
            throw wrong("expected a name such as raft/forget-vote");
        }
        entry.properties().forEach(field -> {
            if (!FIELDS.contains(field.getKey())) {
                throw wrong("unknown field " + field.getKey() + Similar.to(field.getKey(), FIELDS));
            } else if (!field.getValue().isValueNode()) {
                throw wrong(field.getKey() + ": expected a text or a number");
            }
        });
        String spec = id.substring(0, id.indexOf('/'));
        String like = spec + "/" + required("like");
        Model sound = plain.stream()
                .filter(model -> model.id().equals(like))
                .findFirst()
                .orElseThrow(() -> wrong("like: there is no configuration file of " + like + " in this folder"
                        + Similar.to(like, plain.stream().map(Model::id).toList())));
        Map<String, String> sections = sections(sound);
        return ModelFile.read(
                file, id, comments(spec, sound, sections.containsKey("SYMMETRY")) + "\n" + text(sections), modules);
    }

    private String comments(String spec, Model sound, boolean isSymmetric) {
        String module = sound.module().getFileName().toString().replaceFirst("\\.tla$", "");
        List<String> lines = new ArrayList<>(required("about").lines().toList());
        lines.add("@module " + entry.path("module").asText(module));
        lines.add("@spec " + spec);
        lines.add("@expect violates " + required("violates"));
        TAGS.stream().filter(entry::has).forEach(tag -> lines.add("@" + tag + " " + required(tag)));
        String symmetric = entry.path("symmetry")
                .asText(isSymmetric ? String.join(" ", sound.configuration().symmetric()) : "");
        if (!symmetric.isEmpty()) {
            lines.add("@symmetry " + symmetric);
        }
        return lines.stream().map(line -> "\\* " + line + "\n").collect(Collectors.joining());
    }

    /** The constants keep their order. TLC sorts model values by it, and so it decides which counterexample comes first. */
    private Map<String, String> sections(Model sound) {
        Map<String, String> sections = ModelFile.sections(file, sound.text());
        Map<String, String> constants = ModelFile.assignments(sections.getOrDefault(CONSTANT, ""));
        for (String name : entry.path("without").asText().split("\\s+", -1)) {
            if (!name.isEmpty() && constants.remove(name) == null && sections.remove(name) == null) {
                throw wrong("without: " + sound + " has no constant or section " + name);
            }
        }
        Map<String, String> changes =
                ModelFile.sections(file, CONSTANT + " " + entry.path("with").asText());
        String changed = changes.remove(CONSTANT).strip();
        if (!changed.isEmpty() && !changed.matches("(?s)\\w+\\s*(=|<-).*")) {
            throw wrong(
                    "with: expected NAME = VALUE, NAME <- OPERATOR or a section such as INVARIANT, found " + changed);
        }
        constants.putAll(ModelFile.assignments(changed));
        if (changes.keySet().stream().anyMatch(PROPERTIES::contains)) {
            sections.keySet().removeAll(PROPERTIES);
        }
        sections.putAll(changes);
        sections.put(
                CONSTANT,
                constants.values().stream().map(each -> "\n    " + each).collect(Collectors.joining()));
        return sections;
    }

    private static String text(Map<String, String> sections) {
        Map<String, String> ordered = new LinkedHashMap<>(Map.of(CONSTANT, sections.get(CONSTANT)));
        sections.forEach(
                (name, body) -> ordered.putIfAbsent(name, " " + body.strip().replaceAll("\\s+", " ")));
        return ordered.entrySet().stream()
                .filter(section -> !section.getValue().isBlank())
                .map(section -> section.getKey() + section.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private String required(String field) {
        if (entry.path(field).asText("").isBlank()) {
            throw wrong("missing field " + field);
        }
        return entry.path(field).asText();
    }

    private BadInputException wrong(String problem) {
        return new BadInputException(file + ": " + id + ": " + problem);
    }
}
