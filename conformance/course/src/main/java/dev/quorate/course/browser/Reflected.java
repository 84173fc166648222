package dev.quorate.course.browser;

import org.teavm.extension.introspect.IntrospectMethod;
import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/** Tells TeaVM what is read by reflection: the components of the protocols' records. */
public final class Reflected extends SimpleReflectionPolicy {
    @Override
    protected void setup() {
        for (String name : new String[] {"core", "raft", "paxos", "zab", "replication"}) {
            selectPackage("dev.quorate." + name, true)
                    .reflectableFields(INSTANCE)
                    .reflectableMethods(method -> method.isConstructor() || isAccessor(method));
        }
    }

    private static boolean isAccessor(IntrospectMethod method) {
        return method.parameters().isEmpty()
                && (method.declaringClass().isInterface()
                        || method.declaringClass().declaredField(method.name()) != null);
    }
}
