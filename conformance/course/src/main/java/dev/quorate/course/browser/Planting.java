package dev.quorate.course.browser;

import dev.quorate.bugs.PlantedBug;
import dev.quorate.suite.bugs.BugCatalog;
import dev.quorate.suite.bugs.KnownBug;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Date;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.teavm.classlib.impl.JCLPlugin;
import org.teavm.dependency.AbstractDependencyListener;
import org.teavm.dependency.DependencyAgent;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderSource;
import org.teavm.model.MethodHolder;
import org.teavm.model.ReferenceCache;
import org.teavm.model.util.ModelUtils;
import org.teavm.parsing.ClasspathClassHolderSource;
import org.teavm.parsing.resource.Resource;
import org.teavm.parsing.resource.ResourceProvider;
import org.teavm.vm.spi.Before;
import org.teavm.vm.spi.TeaVMHost;
import org.teavm.vm.spi.TeaVMPlugin;

/**
 * Plants the bugs of the catalogue while TeaVM compiles, each behind a switch. A browser cannot load a class, so it gets
 * all bugs at once, and a puzzle switches one of them on.
 *
 * <p>This runs before TeaVM's own changes to the classes, which would otherwise be lost.
 */
@Before(JCLPlugin.class)
public final class Planting extends AbstractDependencyListener implements TeaVMPlugin {
    private static final String CARRIER = "$Planted";

    private DependencyAgent agent;

    @Override
    public void started(DependencyAgent analysis) {
        agent = analysis;
    }

    @Override
    public void install(TeaVMHost host) {
        Map<String, List<KnownBug>> bugs = BugCatalog.all().stream()
                .collect(Collectors.groupingBy(bug -> file(bug.type().getName())));
        ClassHolderSource planted = new ClasspathClassHolderSource(
                new ClassFiles(bugs, host.getResourceProvider()), new ReferenceCache(), host.getClassLoader());
        Map<String, List<MethodHolder>> loaded = new HashMap<>();
        host.add(this);
        host.add((type, context) -> {
            String name = type.getName();
            if (bugs.containsKey(file(name))) {
                // TeaVM turns lambdas into classes when it loads a class, and never later. So the planted methods
                // travel in a class of their own, and come back to this transformer when TeaVM has loaded it.
                ClassHolder carrier = new ClassHolder(name + CARRIER);
                planted.get(name).getMethods().forEach(method -> carrier.addMethod(ModelUtils.copyMethod(method)));
                context.submit(carrier);
                agent.getClassSource().get(carrier.getName());
                type.removeAllMethods();
                loaded.remove(carrier.getName()).forEach(type::addMethod);
            } else if (name.endsWith(CARRIER)) {
                loaded.put(
                        name,
                        type.getMethods().stream().map(ModelUtils::copyMethod).toList());
                type.removeAllMethods();
            }
        });
    }

    private static String file(String type) {
        return type.replace('.', '/') + ".class";
    }

    /** The class path, with all bugs planted. */
    private record ClassFiles(Map<String, List<KnownBug>> bugs, ResourceProvider correct) implements ResourceProvider {
        @Override
        public Iterator<Resource> getResources(String file) {
            return bugs.containsKey(file)
                    ? List.<Resource>of(new ClassFile(bugs.get(file))).iterator()
                    : correct.getResources(file);
        }

        @Override
        public void close() {
            // TeaVM closes the class path.
        }
    }

    /** A class with these bugs. */
    private record ClassFile(List<KnownBug> bugs) implements Resource {
        @Override
        public InputStream open() {
            byte[] code = PlantedBug.bytes(bugs.get(0).type());
            for (KnownBug bug : bugs) {
                code = PlantedBug.behindSwitch(code, bug.type(), bug.about().method(), bug.code(), bug.name());
            }
            return new ByteArrayInputStream(code);
        }

        /** Unknown; only an incremental build would ask. */
        @Override
        public Date getModificationDate() {
            return null;
        }
    }
}
