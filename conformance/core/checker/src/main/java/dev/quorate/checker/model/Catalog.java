package dev.quorate.checker.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All specs and models in a folder. A spec is {@code FOLDER/MODULE.tla}; its models are
 * {@code FOLDER/models/MODEL.cfg}, and the entries of {@code FOLDER/models/faults.yaml}. Modules that only models need may be in
 * that folder, too. The configuration of a trace spec is not a model, nor is one with the tag {@code @skip}.
 *
 * @param root the folder that contains the folders of the specs
 * @param models all models, sorted by spec, size and name
 * @param added more folders and jars with modules
 */
public record Catalog(Path root, List<Model> models, List<Path> added) {
    private static final String MODELS = "models";
    private static final Pattern SKIP = Pattern.compile("(?m)^\\\\\\* *@skip\\b");
    private static final Pattern SPEC = Pattern.compile("\\\\\\*\\s*@spec\\s+(\\S+)");
    private static final Pattern PROPERTY = Pattern.compile("\\b(INVARIANT|PROPERT|POSTCONDITION)");

    /** Models that need no library. */
    public Catalog(Path root, List<Model> models) {
        this(root, models, List.of());
    }

    /**
     * Reads all models.
     *
     * @throws BadInputException if the folder does not exist or has no models, or if two different
     *     modules have the same name
     */
    public static Catalog read(Path root) {
        return read(root, List.of());
    }

    /** The same with a library, which comes before that of the specs' {@link Project}. */
    public static Catalog read(Path root, List<Path> library) {
        return read(root, library, List.of());
    }

    /** The same, but it may have only the specs that are needed to {@link #select} these, which is much faster. */
    public static Catalog read(Path root, List<Path> library, List<String> selectors) {
        Catalog some = readOnly(root, library, selectors);
        // The message about an unknown name suggests others.
        return selectors.stream().allMatch(selector -> !some.named(selector).isEmpty()) ? some : read(root, library);
    }

    private static Catalog readOnly(Path root, List<Path> library, List<String> selectors) {
        Predicate<String> isWanted = spec -> selectors.isEmpty()
                || selectors.stream()
                        .anyMatch(
                                selector -> selector.startsWith(spec + "/") || (spec + "-").startsWith(selector + "-"));
        if (!Files.isDirectory(root)) {
            throw new BadInputException(
                    root + ": there is no such folder of specs; --home names the folder that contains it");
        }
        List<Model> models = new ArrayList<>();
        List<Path> added = Project.around(root).under(library, Map.of()).library();
        Map<Path, ModuleFiles> known = new HashMap<>();
        Function<Path, ModuleFiles> modules =
                module -> known.computeIfAbsent(module, any -> new ModuleFiles(module, added));
        boolean hasModels = false;
        for (Path folder : folders(root)) {
            Path files = folder.resolve(MODELS);
            if (Files.isDirectory(files)) {
                List<Path> all = list(files).stream().filter(Catalog::isModel).toList();
                List<Model> plain = all.stream()
                        .filter(file -> isWanted.test(specOf(file)))
                        .map(file -> model(file, modules))
                        .toList();
                hasModels |= !all.isEmpty();
                models.addAll(plain);
                if (Files.exists(files.resolve(FaultsFile.NAME)) && (all.isEmpty() || !plain.isEmpty())) {
                    Path faults = files.resolve(FaultsFile.NAME);
                    try {
                        models.addAll(FaultsFile.read(faults, plain, isWanted, modules));
                    } catch (BadInputException e) {
                        // Nobody knows which of these specs lack models now.
                        Stream<String> specs = plain.isEmpty()
                                ? Stream.of(folder.getFileName().toString())
                                : plain.stream().map(Model::spec);
                        specs.distinct()
                                .forEach(spec ->
                                        models.add(Model.broken(spec, FaultsFile.NAME, faults, e.getMessage())));
                    }
                }
            }
        }
        if (!hasModels && models.isEmpty()) {
            throw new BadInputException(root + ": there are no models here; a model is a file FOLDER/models/NAME.cfg."
                    + " To check a folder of specs as it is, run  quorate check " + root);
        }
        refuseUnread(root, root, added);
        models.sort(Comparator.comparing(Model::spec).thenComparing(Model::size).thenComparing(Model::name));
        Map<String, Model> byId = new LinkedHashMap<>();
        for (Model model : models) {
            Model other = byId.put(model.id(), model);
            if (other != null) {
                throw new BadInputException(
                        "two models are called " + model.id() + ": " + other.file() + " and " + model.file());
            }
        }
        Catalog catalog = new Catalog(root, List.copyOf(models), added);
        Predicate<Path> isUsed = file -> selectors.isEmpty()
                || models.stream()
                        .map(Model::module)
                        .distinct()
                        .anyMatch(module -> new ModuleFiles(module, catalog.library())
                                .all().stream().anyMatch(used -> used.endsWith(file.getFileName())));
        catalog.refuseEqualNames(file -> isUsed.test(file) && (file.startsWith(root) || catalog.isBorrowed(file)));
        return catalog;
    }

    private static Model model(Path file, Function<Path, ModuleFiles> modules) {
        try {
            return ModelFile.read(file, modules);
        } catch (BadInputException e) {
            String spec = specOf(file);
            String name = file.getFileName().toString().replaceAll("^" + Pattern.quote(spec) + "-|\\.cfg$", "");
            return Model.broken(spec, name, file, e.getMessage());
        }
    }

    private static String specOf(Path file) {
        return SPEC.matcher(TextFile.readLeniently(file))
                .results()
                .map(tag -> tag.group(1))
                .findFirst()
                .orElse(folderOf(file).getFileName().toString());
    }

    /** Refuses each file in or below a folder that looks like an input, and would be dropped in silence. */
    private static void refuseUnread(Path root, Path folder, List<Path> library) {
        int depth = folder.equals(root) ? 0 : root.relativize(folder).getNameCount();
        boolean hasModels = depth == 2 && folder.endsWith(MODELS);
        for (Path file : list(folder)) {
            String name = file.getFileName().toString();
            if (Files.isDirectory(file)) {
                boolean isSpec = Files.isDirectory(file.resolve(MODELS))
                        || (Files.isReadable(file) && !name.matches("\\..*|target"));
                boolean isRead = depth == 0 ? isSpec : depth == 1 && name.equals(MODELS);
                if (isRead || !isForeign(file, library)) {
                    refuseUnread(root, file, library);
                }
            } else if (depth > 0 && Project.FILES.contains(name)) {
                throw new BadInputException(
                        file + " would not be read; these specs share one library, so move it above their folders");
            } else if (depth <= 2 && name.matches("faults\\.ya?ml") && !(hasModels && name.equals(FaultsFile.NAME))) {
                throw new BadInputException(file + " would not be read; it must be FOLDER/models/" + FaultsFile.NAME);
            } else if (!(hasModels && name.endsWith(".cfg"))
                    && name.matches("(?i).*\\.cfg")
                    && !Files.isSymbolicLink(file)
                    && asksForCheck(file)) {
                throw new BadInputException(file + " would not be checked; a model is a file FOLDER/models/NAME.cfg");
            }
        }
    }

    /** Whether the models in a folder are copies that a tool has made, or belong somewhere else. */
    private static boolean isForeign(Path folder, List<Path> library) {
        return folder.getFileName().toString().matches("\\..*|target|build|out")
                || Files.isSymbolicLink(folder)
                || !Files.isReadable(folder)
                || library.stream().anyMatch(entry -> Library.absolute(entry).equals(Library.absolute(folder)));
    }

    private static boolean isModel(Path file) {
        return file.toString().endsWith(".cfg") && !isSecondName(file) && asksForCheck(file);
    }

    /** The contents of a configuration decide this, not its name. That of a trace spec needs a log, and has no properties. */
    private static boolean asksForCheck(Path file) {
        String text = TextFile.readLeniently(file);
        if (SKIP.matcher(text).find()) {
            return false;
        } else if (text.contains("@expect")
                || text.contains("@module")
                || PROPERTY.matcher(ModelFile.code(text)).find()) {
            return true;
        }
        return ModelFile.hasBehaviours(text)
                && modulesAround(file).entrySet().stream()
                        .filter(module -> file.getFileName().toString().startsWith(module.getKey()))
                        .noneMatch(module -> ModelFile.code(TextFile.readLeniently(module.getValue()))
                                .matches("(?s).*\\bTraceLog\\b.*"));
    }

    /** Editors look for a configuration with the name of its module. A link or a copy gives that name to a model beside it. */
    private static boolean isSecondName(Path file) {
        if (Files.isSymbolicLink(file)) {
            return list(file.getParent()).stream()
                    .anyMatch(other -> !Files.isSymbolicLink(other) && isSame(file, other) && isModel(other));
        }
        return hasNamesake(file)
                && list(file.getParent()).stream()
                        .filter(other -> other.toString().endsWith(".cfg")
                                && other.toFile().length() == file.toFile().length()
                                && !Files.isSymbolicLink(other)
                                && !hasNamesake(other))
                        .anyMatch(other -> TextFile.readLeniently(other).equals(TextFile.readLeniently(file)));
    }

    private static boolean hasNamesake(Path configuration) {
        return Files.exists(Path.of(configuration.toString().replaceFirst("cfg$", "tla")));
    }

    /** Whether two paths lead to one file. */
    public static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            throw new BadInputException(one + ": cannot read the file; is it a link that leads nowhere?");
        }
    }

    /**
     * TLC takes the first module of a name that it finds. So a model could check another spec than its own.
     *
     * @param matters whether it is an error if this file is hidden by an earlier one
     * @throws BadInputException if two different modules have such a name
     */
    public void refuseEqualNames(Predicate<Path> matters) {
        Map<Path, Path> modules = new HashMap<>();
        List<Path> own = ownFolders().toList();
        library().stream()
                .map(entry -> Files.isRegularFile(entry) ? Library.folderOf(entry) : entry)
                .filter(Files::isDirectory)
                .flatMap(folder -> list(folder).stream())
                .filter(file -> file.toString().endsWith(".tla"))
                .forEach(file -> {
                    // Among the added folders, the user has chosen the order.
                    Path other = own.contains(file.getParent())
                            ? modules.put(file.getFileName(), file)
                            : modules.get(file.getFileName());
                    if (other != null
                            && !TextFile.readLeniently(file).equals(TextFile.readLeniently(other))
                            && matters.test(file)) {
                        throw new BadInputException(
                                "two modules have the same name, and TLC would take one for the other: " + other
                                        + " and " + shown(file) + "; rename one of them, or make them equal");
                    }
                });
    }

    private String shown(Path module) {
        return added.stream()
                .filter(entry -> Files.isRegularFile(entry) && module.startsWith(Library.folderOf(entry)))
                .map(jar -> module.getFileName() + " in " + jar)
                .findFirst()
                .orElse(module.toString());
    }

    /** Whether a spec may use a module of this name that is not in its own folder. */
    private boolean isBorrowed(Path module) {
        String name = module.getFileName().toString().replace(".tla", "");
        List<Path> library = library();
        return ownFolders()
                .flatMap(folder -> list(folder).stream())
                .filter(file -> file.toString().endsWith(".tla"))
                .anyMatch(user ->
                        !modulesAround(user).containsKey(name) && new ModuleFiles(user, library).mentions(name));
    }

    /** The folders and jars in which TLC looks for modules. */
    public List<Path> library() {
        return Stream.concat(ownFolders(), added.stream()).toList();
    }

    private Stream<Path> ownFolders() {
        return folders(root).stream()
                .flatMap(folder -> Stream.of(folder, folder.resolve(MODELS)))
                .filter(Files::isDirectory);
    }

    /** The folder of the spec that a module belongs to. The module is in it, or in its folder {@code models}. */
    public static Path folderOf(Path module) {
        Path folder = module.toAbsolutePath().getParent();
        return folder.endsWith(MODELS) ? folder.getParent() : folder;
    }

    /** The modules of the spec that a module belongs to, by their names. Those beside the module come first. */
    public static Map<String, Path> modulesAround(Path module) {
        Map<String, Path> modules = new LinkedHashMap<>();
        Stream.of(module.toAbsolutePath().getParent(), folderOf(module))
                .distinct()
                .flatMap(folder -> list(folder).stream())
                .filter(file -> file.toString().endsWith(".tla"))
                .forEach(file ->
                        modules.putIfAbsent(file.getFileName().toString().replace(".tla", ""), file));
        return modules;
    }

    /** The names of all specs. */
    public Set<String> specs() {
        return models.stream().map(Model::spec).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Selects models.
     *
     * <p>{@code SPEC/MODEL} selects one model of any size. {@code SPEC} selects the models of that spec up to
     * {@code size}, and those of the specs that build on it, which are called {@code SPEC-...}. Without selectors, all
     * specs are selected.
     *
     * @throws BadInputException if a selector matches nothing
     */
    public List<Model> select(List<String> selectors, Size size) {
        if (selectors.isEmpty()) {
            return upTo(size, models, root.toString());
        }
        Set<Model> selected = new LinkedHashSet<>();
        for (String selector : selectors) {
            List<Model> named = named(selector);
            if (named.isEmpty()) {
                named(selector.replaceFirst("/.*", "/" + FaultsFile.NAME)).forEach(Model::requireReadable);
                Set<String> names = specs();
                models.forEach(model -> names.add(model.id()));
                throw new BadInputException("there is no spec or model \"" + selector + "\" in " + root
                        + Similar.to(selector, names) + "; `quorate show` shows all");
            }
            selected.addAll(named.get(0).id().equals(selector) ? named : upTo(size, named, selector));
        }
        return List.copyOf(selected);
    }

    private List<Model> named(String selector) {
        return models.stream()
                .filter(model -> model.id().equals(selector) || isOf(selector, model))
                .toList();
    }

    private static List<Model> upTo(Size size, List<Model> all, String name) {
        List<Model> fitting =
                all.stream().filter(model -> model.size().compareTo(size) <= 0).toList();
        if (fitting.isEmpty()) {
            throw new BadInputException(
                    name + ": all its models are larger, so nothing would be checked; raise --size");
        }
        return fitting;
    }

    private static boolean isOf(String spec, Model model) {
        return model.spec().equals(spec) || model.spec().startsWith(spec + "-");
    }

    private static List<Path> folders(Path root) {
        return list(root).stream().filter(Files::isDirectory).toList();
    }

    public static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(folder + ": cannot list the folder", e);
        }
    }
}
