package dev.quorate.suite.bugs;

import java.util.List;
import java.util.Optional;

/** The planted bugs of a module, and the layers that it runs. It names its class in {@code META-INF/services}. */
public interface BugSource {
    /** The folder of the module, from the root of the project. */
    String module();

    /** The classes with its bugs. */
    List<Class<?>> families();

    /** Its layers, which also look for the bugs of other modules. */
    List<AddedLayer> layers();

    /** A layer outside the core. All its instances are equal. */
    interface AddedLayer extends Layer {
        /** Whether it runs the code that has the bug. */
        boolean applies(KnownBug bug);

        /** Empty if it misses the bug. */
        Optional<BugFinding> find(KnownBug bug);

        /** The same, but it begins where it has found the bug before. */
        Optional<BugFinding> confirm(KnownBug bug, BugFinding known);
    }
}
