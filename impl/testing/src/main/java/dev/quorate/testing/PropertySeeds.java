package dev.quorate.testing;

import java.util.SplittableRandom;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each jqwik property its seed, and adds to a failure the command that repeats it. jqwik has no setting for either.
 *
 * <p>The system property {@code quorate.seed} is a number, or {@code new} for a random one. {@code quorate.tries}
 * multiplies the number of tries. Quorate's build sets both. In other projects, this hook does nothing.
 */
public final class PropertySeeds implements AroundPropertyHook {
    private static final String SEED = "quorate.seed";
    private static final int JQWIK_TRIES = 1000;

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String given = System.getProperty(SEED);
        if (given == null || context.targetMethod().getParameterCount() == 0) {
            return property.execute();
        }
        PropertyAttributes attributes = context.attributes();
        String seed = attributes
                .seed()
                .orElse(given.equals("new") ? Long.toString(new SplittableRandom().nextLong()) : given);
        int factor = Integer.parseInt(System.getProperty("quorate.tries", "1"));
        attributes.setSeed(seed);
        attributes.setTries(Math.multiplyExact(factor, attributes.tries().orElse(JQWIK_TRIES)));
        PropertyExecutionResult result = property.execute();
        if (result.status() != PropertyExecutionResult.Status.FAILED) {
            return result;
        }
        Throwable cause = result.throwable().orElseGet(AssertionError::new);
        return result.mapToFailed(new AssertionError(cause + "\nrepeat: " + command(context, seed, factor), cause));
    }

    private static String command(PropertyLifecycleContext context, String seed, int factor) {
        return "mvn -B verify %s -Dtest='%s#%s' -Dsurefire.failIfNoSpecifiedTests=false -D%s=%s%s"
                .formatted(
                        System.getProperty("quorate.selection", "").strip(),
                        context.containerClass().getName(),
                        context.targetMethod().getName(),
                        SEED,
                        seed,
                        factor == 1 ? "" : " -Dquorate.tries=" + factor);
    }
}
