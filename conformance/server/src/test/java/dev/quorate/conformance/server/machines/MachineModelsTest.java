package dev.quorate.conformance.server.machines;

import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.suite.ModelsTest;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the models of the state machines that this module binds. */
public class MachineModelsTest extends ModelsTest {
    public static final Set<String> SPECS = MachineBinding.all().stream()
            .filter(binding -> binding.getClass().getPackage().equals(EtcdBinding.class.getPackage()))
            .map(MachineBinding::spec)
            .collect(Collectors.toSet());

    @Override
    protected Set<String> specs() {
        return SPECS;
    }
}
