package tla2sany.parser;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import tla2sany.st.ParseTree;
import util.NamedInputStream;
import util.UniqueString;

/**
 * Parses a module only once, however many models use it. This class is in the parser's package, because it copies the
 * parser's nodes.
 *
 * <p>This cannot change a result. The parser reads nothing but the text, which is compared in full. If it succeeds, it
 * has two effects, and both are repeated here:
 *
 * <ul>
 *   <li>It builds a tree. Each spec gets a new copy, so specs share nothing that TLC could change.
 *   <li>It enters names into TLC's table. Their order decides how TLC sorts sets, and so which counterexample it finds.
 *       The same names are entered again, in the same order.
 * </ul>
 *
 * <p>The semantic analysis is not kept, because TLC stores the constants of a model in its result.
 */
public final class SyntaxTrees {
    private static final Field FILE_NAME = field("fileName");
    private static final Field COMMENTS = field("preComment");

    /** The last text of each module. */
    private static final Map<String, Parsed> KNOWN = new HashMap<>();

    /** The names that the parser has asked for; null while it does not run. */
    private static Set<String> asked;

    private SyntaxTrees() {}

    private static final class Parsed {
        final byte[] text;
        final Set<String> names;
        final SyntaxTreeNode tree;

        Parsed(byte[] text, Set<String> names, SyntaxTreeNode tree) {
            this.text = text;
            this.names = names;
            this.tree = tree;
        }
    }

    /** Called before any text is read. The lexer would still count a comment that an earlier text has left open. */
    public static void forgetOpenComments() {
        TLAplusParserTokenManager.bracketCount = 0;
    }

    /** Replaces {@code ParseTree.parse}. Returns whether the module has no syntax error. */
    public static boolean parse(ParseTree result, NamedInputStream file) throws IOException, IllegalAccessException {
        TLAplusParser parser = (TLAplusParser) result;
        byte[] text = file.readAllBytes();
        Parsed known = KNOWN.get(file.getModuleName());
        if (known != null && Arrays.equals(known.text, text)) {
            known.names.forEach(UniqueString::uniqueStringOf);
            parser.ParseTree = copy(known.tree);
            return true;
        }
        parser.ReInit(new ByteArrayInputStream(text), "UTF-8");
        forgetOpenComments();
        Set<String> names = new LinkedHashSet<>();
        asked = names;
        try {
            if (!parser.parse()) {
                return false;
            }
        } finally {
            asked = null;
        }
        KNOWN.put(file.getModuleName(), new Parsed(text, names, copy(parser.ParseTree)));
        return true;
    }

    /** Called whenever TLC looks for a name in its table. */
    public static void note(String name) {
        if (asked != null) {
            asked.add(name);
        }
    }

    private static SyntaxTreeNode copy(SyntaxTreeNode node) throws IllegalAccessException {
        SyntaxTreeNode copy = new SyntaxTreeNode();
        copy.kind = node.kind;
        copy.image = current(node.image);
        copy.originalImage = current(node.originalImage);
        System.arraycopy(node.location, 0, copy.location, 0, copy.location.length);
        copy.zero = copy(node.zero);
        copy.one = copy(node.one);
        FILE_NAME.set(copy, current(node.getFN()));
        COMMENTS.set(copy, node.getPreComments().clone());
        return copy;
    }

    private static SyntaxTreeNode[] copy(SyntaxTreeNode[] nodes) throws IllegalAccessException {
        if (nodes == null) {
            return null;
        }
        SyntaxTreeNode[] copies = new SyntaxTreeNode[nodes.length];
        for (int i = 0; i < nodes.length; i++) {
            copies[i] = nodes[i] == null ? null : copy(nodes[i]);
        }
        return copies;
    }

    /** The same name in the table of the current spec. */
    private static UniqueString current(UniqueString name) {
        return name == null ? null : UniqueString.uniqueStringOf(name.toString());
    }

    private static Field field(String name) {
        try {
            Field field = SyntaxTreeNode.class.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot copy its syntax trees", e);
        }
    }
}
