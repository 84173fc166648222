package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Escaped;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes this machine's folders out of a message, so that a page with it can be shared. */
final class WithoutLocalPaths implements UnaryOperator<String> {
    /** A command with an absolute path, which would work on no other machine. */
    private static final Pattern LOCAL_COMMAND = Pattern.compile("(?md)^(repeat|trace) .*[ =]\\$?'?/.*\\n?");

    private final Pattern folders;

    /** @param used the files and folders of a run. Their folders, and all those above, are taken out */
    WithoutLocalPaths(List<Path> used) {
        folders = Pattern.compile(used.stream()
                .flatMap(path -> Stream.iterate(path.toAbsolutePath().normalize(), Objects::nonNull, Path::getParent))
                .filter(path -> path.getNameCount() > 0)
                .map(path -> path + "/")
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.\"-])(", ")")));
    }

    @Override
    public String apply(String message) {
        return Escaped.visible(
                folders.matcher(LOCAL_COMMAND.matcher(message).replaceAll("")).replaceAll(""));
    }
}
