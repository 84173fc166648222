package dev.quorate.course.site;

import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Escaped;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Turns one Markdown page of the project into an article of the site. */
final class Markdown {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

    /** The frame gets the height of its page. A scroll bar would narrow the page, and so change that height. */
    private static final String PLAYER = """
            <figure class="player">
            <iframe title="%1$s" data-src="%2$s?embed" scrolling="no"></iframe>
            <figcaption>%1$s <a href="%2$s">Open on its own page</a></figcaption>
            </figure>
            """;

    /** Each row of this page's tables names a protocol, and links to its modules and its class. */
    static final String COMPARISONS = "spec-and-code.md";

    /** In a chapter, the living cluster takes the place of this recording. */
    private static final String RECORDING = "living-cluster.gif";

    private final Path file;
    private final Links links;
    private final Node document;
    private final List<Article.Section> sections = new ArrayList<>();
    private final IdGenerator anchors = IdGenerator.builder().build();

    Markdown(Path file, Links links) throws IOException {
        this.file = file;
        this.links = links;
        document = parse(TextFile.read(file));
    }

    /** Parses a page. A line break in a paragraph becomes a space, because it may divide a term. */
    static Node parse(String text) {
        Node document = PARSER.parse(text);
        for (SoftLineBreak end : all(SoftLineBreak.class, document)) {
            if (end.getPrevious() instanceof Text before && end.getNext() instanceof Text after) {
                before.setLiteral(before.getLiteral() + " " + after.getLiteral());
                end.unlink();
                after.unlink();
            }
        }
        return document;
    }

    /** The nodes of a type in a tree, in the order of the text. */
    static <N> List<N> all(Class<N> type, Node root) {
        List<N> found = new ArrayList<>(type.isInstance(root) ? List.of(type.cast(root)) : List.of());
        children(root).forEach(child -> found.addAll(all(type, child)));
        return found;
    }

    private static List<Node> children(Node parent) {
        return Stream.iterate(parent.getFirstChild(), child -> child != null, Node::getNext)
                .toList();
    }

    /** The words of a node, without markup and addresses. */
    static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        } else if (node instanceof org.commonmark.node.Code code) {
            return code.getLiteral();
        }
        return node instanceof SoftLineBreak
                ? " "
                : String.join("", children(node).stream().map(Markdown::text).toList());
    }

    String title() {
        return all(Heading.class, document).stream()
                .findFirst()
                .map(Markdown::text)
                .orElse(links.name(file));
    }

    Article article(Glossary glossary) {
        if (links.isChapter(file) && !file.endsWith(Glossary.FILE) && !file.endsWith(COMPARISONS)) {
            glossary.link(document);
        }
        if (file.endsWith(COMPARISONS)) {
            all(TableBody.class, document).forEach(table -> children(table).forEach(this::compare));
        }
        all(Link.class, document).forEach(link -> relink(link, glossary));
        all(Image.class, document).forEach(this::show);
        all(IndentedCodeBlock.class, document).forEach(block -> replace(block, Code.block("", block.getLiteral())));
        all(FencedCodeBlock.class, document).forEach(block -> replace(block, quotation(block)));
        String html = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(context -> (node, tag, attributes) -> annotate(node, attributes))
                .build()
                .render(document);
        return new Article(title(), html, sections);
    }

    private void show(Image image) {
        if (links.isChapter(file) && image.getDestination().endsWith(RECORDING)) {
            replace(image.getParent(), PLAYER.formatted(Escaped.html(text(image)), "living.html"));
        } else {
            address(image.getDestination()).ifPresent(image::setDestination);
        }
    }

    private void compare(Node row) {
        Node name = row.getFirstChild().getFirstChild();
        List<Path> files = all(Link.class, row).stream()
                .flatMap(link -> links.target(file, link.getDestination()).stream())
                .toList();
        HtmlInline link = new HtmlInline();
        Path page = links.compare(new Links.Comparison(text(name), files));
        link.setLiteral("<b>" + links.link(file, page, text(name)) + "</b>");
        name.insertAfter(link);
        name.unlink();
    }

    private void relink(Link link, Glossary glossary) {
        String destination = link.getDestination();
        glossary.definition(destination).ifPresent(link::setTitle);
        Optional<String> address = address(destination);
        if (address.isEmpty()) {
            children(link).forEach(link::insertBefore);
            link.unlink();
        } else if (link.getParent() instanceof Paragraph paragraph
                && children(paragraph).size() == 1
                && destination.endsWith(".txt")
                && links.isPlayed(file, file.resolveSibling(destination).normalize())) {
            replace(paragraph, PLAYER.formatted(Escaped.html(text(link)), address.get()));
        } else {
            link.setDestination(address.get());
        }
    }

    /** Where a link leads in the site; empty if it is broken. */
    private Optional<String> address(String link) {
        if (link.matches("#.*|\\w+:.*")) {
            return Optional.of(link);
        }
        String path = link.replaceFirst("#.*", "");
        return links.target(file, path).map(target -> links.address(file, target) + link.substring(path.length()));
    }

    /** A block may name the file that it quotes, after its language. */
    private String quotation(FencedCodeBlock block) {
        String[] info = block.getInfo().split(" ", 2);
        String code = Code.block(info[0], block.getLiteral());
        return Optional.of(info)
                .filter(words -> words.length == 2)
                .flatMap(words -> links.fromRoot(file, words[1]))
                .map(source -> "<figure class=\"quotation\"><figcaption>%s</figcaption>%s</figure>\n"
                        .formatted(caption(source), code))
                .orElse(code);
    }

    private String caption(Path source) {
        return links.link(file, source, source.getFileName().toString())
                + links.linkToComparison(file, source).map(link -> " · " + link).orElse("");
    }

    private static void replace(Node node, String html) {
        HtmlBlock block = new HtmlBlock();
        block.setLiteral(html);
        node.insertAfter(block);
        node.unlink();
    }

    private void annotate(Node node, Map<String, String> attributes) {
        if (node instanceof TableCell && node.getParent().getParent() instanceof TableBody body) {
            // On a phone, the cells of a wide table stand below each other, each with its heading.
            int column = children(node.getParent()).indexOf(node);
            attributes.put(
                    "data-heading",
                    text(children(body.getPrevious().getFirstChild()).get(column)));
        } else if (node instanceof Heading heading) {
            attributes.put("id", anchors.generateId(text(heading)));
            if (heading.getLevel() == 2) {
                sections.add(new Article.Section(text(heading), attributes.get("id")));
            }
        }
    }
}
