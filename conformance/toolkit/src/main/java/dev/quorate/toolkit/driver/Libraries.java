package dev.quorate.toolkit.driver;

import dev.quorate.checker.model.BadInputException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kotlin.jvm.functions.Function1;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee;
import org.jetbrains.lincheck.util.AnalysisSectionType;

/**
 * The classes that come from a jar. One call of a library can make hundreds of reads and writes. If the threads may switch at
 * each of them, a sample of interleavings has hardly any switch in the user's own code.
 */
final class Libraries {
    private final ClassLoader loader;

    /** Whether each class that the threads have called is in a jar. */
    private final Map<String, Boolean> called = new ConcurrentHashMap<>();

    Libraries(ClassLoader loader) {
        this.loader = loader;
    }

    /** Lets a thread finish each call of a library, unless it must wait. Lincheck offers this only to itself. */
    ManagedStrategyGuarantee withoutSwitches() {
        Function1<String, Boolean> classes = name -> called.computeIfAbsent(name, this::isInJar);
        Function1<String, Boolean> methods = _ -> true;
        try {
            Constructor<ManagedStrategyGuarantee> guarantee = ManagedStrategyGuarantee.class.getDeclaredConstructor(
                    Function1.class, Function1.class, AnalysisSectionType.class);
            guarantee.setAccessible(true);
            return guarantee.newInstance(classes, methods, AnalysisSectionType.SILENT_PROPAGATING);
        } catch (ReflectiveOperationException e) {
            throw new BadInputException(ConcurrentCalls.WRONG_VERSION, e);
        }
    }

    /** Whether {@link #withoutSwitches} has applied to a call. */
    boolean wereCalled() {
        return called.containsValue(true);
    }

    /** @param name a canonical name, so its last parts may be those of nested classes */
    private boolean isInJar(String name) {
        URL file = loader.getResource(name.replace('.', '/') + ".class");
        return file == null
                ? name.contains(".") && isInJar(name.substring(0, name.lastIndexOf('.')))
                : file.getProtocol().equals("jar");
    }
}
