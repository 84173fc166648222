package dev.quorate.checker.isolated;

import dev.quorate.checker.source.Syntax;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import pcal.Translator;
import pcal.ValidationCallBack;
import tla2sany.parser.SyntaxTrees;
import tla2sany.parser.TLAplusParser;
import tla2sany.st.Location;
import tla2sany.st.SyntaxTreeConstants;
import tla2sany.st.TreeNode;
import util.ToolIO;

/** Implements {@link Syntax} in a copy of TLC. */
final class SpecSyntax implements Syntax {
    /** With the options {@code -spec} and {@code -myspec}, the translator writes files and starts a process. */
    private static final Pattern STARTS_TLC = Pattern.compile("PlusCal\\s*options\\s*\\([^)]*spec");

    @Override
    public Optional<List<Unit>> units(String module) {
        ToolIO.setMode(ToolIO.TOOL);
        TlcNames.reset();
        SyntaxTrees.forgetOpenComments();
        try {
            TLAplusParser parser = new TLAplusParser(new StringReader(module));
            return parser.parse() ? Optional.of(unitsOf(parser.rootNode()).toList()) : Optional.empty();
        } catch (RuntimeException | StackOverflowError e) {
            // TLC reports it when it reads the module.
            return Optional.empty();
        }
    }

    private static Stream<Unit> unitsOf(TreeNode node) {
        List<TreeNode> parts = List.of(node.heirs());
        return switch (node.getKind()) {
            case SyntaxTreeConstants.N_Module ->
                parts.stream()
                        .filter(part -> part.isKind(SyntaxTreeConstants.N_Body))
                        .flatMap(SpecSyntax::unitsOf);
            case SyntaxTreeConstants.N_Body -> parts.stream().flatMap(SpecSyntax::unitsOf);
            case SyntaxTreeConstants.N_UseOrHide -> Stream.of(unit(Kind.PROOF, parts));
            case SyntaxTreeConstants.N_Theorem -> theorem(parts);
            default -> Stream.of(unit(Kind.SPEC, List.of(node)));
        };
    }

    private static Stream<Unit> theorem(List<TreeNode> parts) {
        TreeNode last = parts.getLast();
        return last.isKind(SyntaxTreeConstants.N_Proof) || last.isKind(SyntaxTreeConstants.N_TerminalProof)
                ? Stream.of(unit(Kind.THEOREM, parts.subList(0, parts.size() - 1)), unit(Kind.PROOF, List.of(last)))
                : Stream.of(unit(Kind.THEOREM, parts));
    }

    private static Unit unit(Kind kind, List<TreeNode> nodes) {
        List<String> tokens = new ArrayList<>();
        nodes.forEach(node -> addTokens(node, tokens));
        boolean isNamed = kind == Kind.THEOREM && tokens.indexOf("==") == 2;
        String name = tokens.get(isNamed ? 1 : 0).replaceFirst("^(VARIABLE|CONSTANT)S$", "$1");
        Location first = nodes.get(0).getLocation();
        Location last = nodes.getLast().getLocation();
        return new Unit(name, kind, tokens, first.beginLine(), first.beginColumn(), last.endLine(), last.endColumn());
    }

    private static void addTokens(TreeNode node, List<String> tokens) {
        boolean isItem = node.isKind(SyntaxTreeConstants.N_ConjItem) || node.isKind(SyntaxTreeConstants.N_DisjItem);
        if (isItem) {
            tokens.add("(");
        }
        // An optional part of the grammar that is absent has no token, but the name of its rule.
        if (node.heirs().length == 0
                && (node.getKind() < SyntaxTreeConstants.NULL_ID
                        || !node.getImage().startsWith("N_"))) {
            tokens.add(node.getImage());
        }
        Stream.of(node.heirs()).forEach(part -> addTokens(part, tokens));
        if (isItem) {
            tokens.add(")");
        }
    }

    @Override
    public Translated translate(String module, List<String> options) {
        if (STARTS_TLC.matcher(module).find()) {
            return Translated.failed("the options -spec and -myspec are not supported");
        }
        // It wants the name of a file, complains that there is none, and reads the text all the same.
        Translator translator = new Translator(
                module, Stream.concat(options.stream(), Stream.of("none")).toList());
        ToolIO.reset();
        try {
            boolean isDone = translator.translate(new ValidationCallBack.Noop());
            Optional<String> error =
                    translator.getErrors().stream().map(Object::toString).findFirst();
            return isDone
                    ? new Translated(Optional.of(translator.getOutput()), error)
                    : Translated.failed(error.orElse("the translator gives no reason"));
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (RuntimeException | Error e) {
            // It throws a plain Error for some mistakes in an algorithm.
            return Translated.failed("the translator has failed with " + e);
        }
    }
}
