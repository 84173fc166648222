package dev.quorate.checker.isolated;

import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tla2sany.drivers.InitException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.parser.Operator;
import util.InternTable;
import util.ToolIO;
import util.UniqueString;

/**
 * Resets TLC's static table of names, so that several specs can be read in one JVM.
 *
 * <p>TLC numbers the names in the order in which it meets them, and sorts sets by these numbers. It also notes in each
 * name where the spec keeps the variable or definition of that name. Without a reset, a definition of one spec could
 * replace that of another, and counterexamples would differ from those of a new JVM.
 */
public final class TlcNames {
    /**
     * TLC's classes that keep names in static fields. They must be loaded before the table is copied, because that
     * happens only once.
     */
    private static final List<String> HOLDERS = List.of(
            "tla2sany.st.SyntaxTreeConstants",
            "tla2sany.st.Location",
            "tla2sany.parser.Operators",
            "tla2sany.semantic.ASTConstants",
            "tla2sany.semantic.Generator",
            "tla2sany.semantic.Context",
            "tlc2.tool.ToolGlobals",
            "tlc2.tool.BuiltInOPs",
            "tlc2.tool.Action",
            "tlc2.module.TLC");

    private static final TlcNames INSTANCE = new TlcNames();

    private final Map<UniqueString, Integer> places = new HashMap<>();
    private final InternTable fresh;

    private TlcNames() {
        try {
            for (String holder : HOLDERS) {
                Class.forName(holder);
            }
            // The parser creates this name for the first module only.
            Operator.VoidOperator();
            SANY.frontEndInitialize(new SpecObj("none", null), ToolIO.err);
            fresh = copy(UniqueString.internTbl);
            UniqueString.setVariableCount(0);
            for (UniqueString name : (UniqueString[]) field("table").get(fresh)) {
                if (name != null) {
                    places.put(name, name.getDefnLoc());
                }
            }
        } catch (ReflectiveOperationException | InitException e) {
            throw new IllegalStateException("unsupported version of TLC: cannot read its table of names", e);
        }
    }

    /** Removes the names of the previous spec. */
    public static synchronized void reset() {
        try {
            UniqueString.internTbl = copy(INSTANCE.fresh);
            INSTANCE.places.forEach(UniqueString::setLoc);
            TlcValues.forgetNames();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The number of names and strings that TLC has met. */
    public static int count() {
        try {
            return field("tokenCnt").getInt(UniqueString.internTbl);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** These names and strings, in the order in which TLC has met them. */
    static List<String> all() {
        try {
            return Stream.of((UniqueString[]) field("table").get(UniqueString.internTbl))
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparingInt(UniqueString::getTok))
                    .map(UniqueString::toString)
                    .toList();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Field field(String name) throws ReflectiveOperationException {
        Field field = InternTable.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static InternTable copy(InternTable from) throws ReflectiveOperationException {
        InternTable copy = new InternTable(1);
        for (String name : List.of("count", "length", "thresh", "tokenCnt")) {
            field(name).setInt(copy, field(name).getInt(from));
        }
        field("table").set(copy, ((UniqueString[]) field("table").get(from)).clone());
        return copy;
    }
}
