package dev.quorate.toolkit.driver;

import dev.quorate.checker.model.BadInputException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jetbrains.lincheck.jvm.agent.TransformationConfiguration;
import org.jetbrains.lincheck.jvm.agent.TransformationProfile;

/**
 * Lets Lincheck look into atomic variables. By itself, it knows only some of their methods, and only where watched code
 * calls them. So the other thread would never run before {@code updateAndGet}, or before {@code x::incrementAndGet}, and
 * an object that they publish would still count as local to its thread. It also lets Lincheck look into {@code
 * Iterable}, from which many collections inherit {@code forEach}.
 *
 * @param usual what Lincheck watches by itself
 */
record WatchedJdk(TransformationProfile usual) implements TransformationProfile {
    /** Applies to the running check. Lincheck has no option for it. */
    static void install() {
        LincheckInstrumentation agent = LincheckInstrumentation.INSTANCE;
        try {
            Field profile = LincheckInstrumentation.class.getDeclaredField("transformationProfile");
            profile.setAccessible(true);
            profile.set(null, new WatchedJdk(agent.getTransformationProfile()));
        } catch (ReflectiveOperationException e) {
            throw new BadInputException(ConcurrentCalls.WRONG_VERSION, e);
        }
        // Lincheck does not meet all of them by itself: it passes over a field updater.
        List<Class<?>> added = Arrays.<Class<?>>stream(
                        agent.getInstrumentation().getAllLoadedClasses())
                .filter(type -> isAdded(type.getName()) && !type.isHidden())
                .toList();
        added.forEach(type -> agent.getInstrumentedClasses().add(type.getName()));
        agent.retransformClasses(added);
    }

    private static boolean isAdded(String type) {
        return type.startsWith("java.util.concurrent.atomic.Atomic") || type.equals("java.lang.Iterable");
    }

    @Override
    public boolean shouldTransform(String type) {
        return isAdded(type) || usual.shouldTransform(type);
    }

    @Override
    public TransformationConfiguration getMethodConfiguration(String type, String method, String descriptor) {
        return usual.getMethodConfiguration(type, method, descriptor);
    }
}
