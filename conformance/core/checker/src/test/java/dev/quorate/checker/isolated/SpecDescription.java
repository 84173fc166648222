package dev.quorate.checker.isolated;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import tla2sany.parser.SyntaxTreeNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.st.TreeNode;
import util.UniqueString;

/** Reads a spec in a copy of TLC, and describes all that the parser has made: the trees, and the order of the names. */
public final class SpecDescription implements Function<Path, String> {
    private final StringBuilder text = new StringBuilder();

    @Override
    public String apply(Path module) {
        ModuleNode[] modules = Specs.read(module, module.resolveSibling("model.cfg"), List.of())
                .getSpecProcessor()
                .getModuleTbl()
                .getModuleNodes();
        UniqueString.internTbl.toMap().values().stream()
                .sorted(Comparator.comparingInt(UniqueString::getTok))
                .forEach(name -> text.append(name).append('\n'));
        for (ModuleNode each : modules) {
            add((SyntaxTreeNode) each.getTreeNode());
        }
        return text.toString();
    }

    private void add(SyntaxTreeNode node) {
        for (UniqueString name : Arrays.asList(node.image, node.originalImage, node.getFN())) {
            text.append(name == null ? "-" : name + "#" + name.getTok()).append(' ');
        }
        text.append(List.of(node.getKind(), node.getLocation(), node.local(), List.of(node.getPreComments())));
        text.append(" (\n");
        for (TreeNode child : node.heirs()) {
            add((SyntaxTreeNode) child);
        }
        text.append(')');
    }
}
