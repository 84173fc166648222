package dev.quorate.course.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;

/** The terms of the glossary. Each is a heading, with synonyms after commas; the paragraph below defines it. */
final class Glossary {
    static final String FILE = "glossary.md";

    /** These words have an everyday meaning, too, so only an author can link them. */
    private static final Set<String> AMBIGUOUS = Set.of(
            "action",
            "behaviour",
            "broadcast",
            "checked",
            "chosen",
            "deliver",
            "discovery",
            "gap",
            "history",
            "index",
            "lock",
            "model",
            "phase",
            "promise",
            "session",
            "state",
            "synchronization",
            "term",
            "tested",
            "transaction",
            "up to date",
            "vote",
            "watch");

    private final Map<String, String> anchors = new HashMap<>();
    private final Map<String, String> definitions = new HashMap<>();

    private Glossary() {}

    static Glossary read(Path file) throws IOException {
        Glossary glossary = new Glossary();
        IdGenerator ids = IdGenerator.builder().build();
        for (Heading heading :
                Markdown.all(Heading.class, Markdown.parse(Files.exists(file) ? Files.readString(file) : ""))) {
            String title = Markdown.text(heading);
            String anchor = ids.generateId(title);
            if (heading.getLevel() > 1 && heading.getNext() instanceof Paragraph definition) {
                glossary.definitions.put(anchor, Markdown.text(definition));
                List.of(title.toLowerCase(Locale.ROOT).split(", ", -1))
                        .forEach(term -> glossary.anchors.put(term, anchor));
            }
        }
        return glossary;
    }

    /** The definition that a link of a chapter leads to. */
    Optional<String> definition(String link) {
        return Optional.of(link)
                .filter(any -> link.startsWith(FILE + "#"))
                .map(any -> definitions.get(link.substring(FILE.length() + 1)));
    }

    /** Links the first use of each term in a chapter, unless the chapter defines it in bold, or links it itself. */
    void link(Node chapter) {
        if (anchors.isEmpty()) {
            return;
        }
        Pattern terms = Pattern.compile(anchors.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?i)(?<![\\w-])(", ")s?(?![\\w-])")));
        Set<String> done = new HashSet<>();
        Markdown.all(Link.class, chapter).forEach(link -> done.add(link.getDestination()));
        for (StrongEmphasis bold : Markdown.all(StrongEmphasis.class, chapter)) {
            Matcher term = terms.matcher(Markdown.text(bold));
            if (term.matches()) {
                done.add(destination(term.group(1)));
            }
        }
        for (Text text : Markdown.all(Text.class, chapter)) {
            if (text.getParent() instanceof Paragraph) {
                link(text, terms, done);
            }
        }
    }

    private void link(Text text, Pattern terms, Set<String> done) {
        String words = text.getLiteral();
        List<Node> before = new ArrayList<>();
        Matcher term = terms.matcher(words);
        int end = 0;
        while (term.find()) {
            if (!AMBIGUOUS.contains(term.group(1).toLowerCase(Locale.ROOT)) && done.add(destination(term.group(1)))) {
                Link link = new Link(destination(term.group(1)), null);
                link.appendChild(new Text(term.group()));
                before.addAll(List.of(new Text(words.substring(end, term.start())), link));
                end = term.end();
            }
        }
        before.forEach(text::insertBefore);
        text.setLiteral(words.substring(end));
    }

    private String destination(String term) {
        return FILE + "#" + anchors.get(term.toLowerCase(Locale.ROOT));
    }
}
