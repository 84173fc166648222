package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.syntax.Configuration;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Place;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.source.ModuleText;
import dev.quorate.checker.source.ModuleTexts;
import dev.quorate.checker.tlc.SourceLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The files of a model. It reads them, and turns places back into lines of the author's files. */
public final class Source {
    private final ModuleFiles files;
    private final ModuleTexts texts;
    private final Configuration configuration;

    /**
     * Reads the files.
     *
     * @param file that of the configuration, for messages
     * @param library the folders and jars in which modules are looked up
     * @throws dev.quorate.checker.model.BadInputException if one cannot be read, or the configuration has an error
     */
    public Source(Path module, Path file, String configurationText, List<Path> library) {
        files = new ModuleFiles(module, library);
        texts = new ModuleTexts(module, library);
        configuration = new Configuration(file, texts.completed(configurationText));
    }

    public Source(Model model, List<Path> library) {
        this(model.module(), model.file(), model.text(), library);
    }

    /** The texts of the modules and of the configuration, as they were read. */
    public String text() {
        return new TreeMap<>(texts.all()) + configuration.text();
    }

    public ModuleFiles files() {
        return files;
    }

    /**
     * Parses the modules.
     *
     * @param extensions Java code for definitions, under names such as {@code TraceLog!LogEvent}. The user's overrides are added
     * @throws dev.quorate.checker.model.BadInputException with the parser's messages, or if the configuration does not fit
     */
    public Spec spec(Surroundings surroundings, Map<String, Host> extensions) {
        Modules modules = Modules.read(files, texts);
        List<String> names = new ArrayList<>(modules.names());
        names.addAll(modules.builtinNames(), configuration.names());
        Map<String, Host> all = JavaOverrides.addedTo(extensions, files, modules, names, surroundings);
        return new Spec(modules, configuration, surroundings, files.communityOperators(), all);
    }

    /** The first of some places that is in the user's files. If that is in a library, the first beside the root module follows. */
    public List<SourceLine> lines(List<Place> places) {
        List<SourceLine> lines = new ArrayList<>();
        for (Place place : places) {
            Optional<ModuleText> module = texts.own(place.module());
            boolean isBesideRoot = module.filter(texts::isBesideRoot).isPresent();
            if (isBesideRoot || (module.isPresent() && lines.isEmpty())) {
                lines.add(module.orElseThrow().lineAt(place.line(), place.column()));
            }
            if (isBesideRoot) {
                break;
            }
        }
        return lines;
    }

    /** A message with places, in the terms of the author's files. */
    public String explained(String message) {
        return texts.explained(message);
    }
}
