package dev.quorate.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

class PropertySeedsTest {
    /** Runs around {@link PropertySeeds}, and passes only if that has told how to repeat the failure. */
    static final class ExpectsTheCommand implements AroundPropertyHook {
        @Override
        public int aroundPropertyProximity() {
            return -1;
        }

        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            assumeTrue(System.getProperty("quorate.seed") != null, "Maven sets the seed");
            PropertyExecutionResult result = property.execute();
            String message = result.throwable().orElseThrow().getMessage();
            assertTrue(message.contains("\nrepeat: mvn -B verify "), message);
            assertTrue(
                    message.contains(" -Dtest='dev.quorate.testing.PropertySeedsTest#aFailureTellsItsCommand' "),
                    message);
            assertTrue(message.contains(" -Dquorate.seed=4711"), message);
            return result.mapToSuccessful();
        }
    }

    @Property(seed = "4711")
    @AddLifecycleHook(ExpectsTheCommand.class)
    boolean aFailureTellsItsCommand(@ForAll boolean any) {
        return any;
    }
}
