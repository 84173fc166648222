package dev.quorate.mutants;

import dev.quorate.bugs.PlantedBug;
import dev.quorate.harness.search.StepLimit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.EngineArguments;
import org.pitest.mutationtest.build.CompoundInterceptorFactory;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.ReportOptions;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.config.GregorEngineFactory;

/**
 * A class with one small change, such as {@code <} in place of {@code <=}. PIT chooses the changes and makes them.
 *
 * @param name names the change; see {@link MutantNames}
 * @param place the file and line of the change
 * @param bug the changed class
 */
record CodeMutant(String name, String place, PlantedBug bug) implements Mutation.Mutant {
    private static final Comparator<MutationDetails> BY_PLACE = Comparator.comparingInt(MutationDetails::getLineNumber)
            .thenComparingInt(mutation -> mutation.getId().getFirstIndex());

    /** All mutants of a class, except those that PIT knows to be pointless, such as changes of a record's accessors. */
    static List<CodeMutant> of(String type) {
        ClassLoader loader = CodeMutant.class.getClassLoader();
        ClassByteArraySource source = new ClassloaderByteArraySource(loader);
        Mutater mutater = new GregorEngineFactory()
                .createEngine(EngineArguments.arguments())
                .createMutator(source);
        MutationInterceptor filter = new CompoundInterceptorFactory(
                        List.of(), PluginServices.makeForLoader(loader).findInterceptors())
                .createInterceptor(new ReportOptions(), null, source, null, null, null);
        filter.begin(ClassTree.fromBytes(source.getBytes(type).orElseThrow()));
        Collection<MutationDetails> found =
                filter.intercept(mutater.findMutations(ClassName.fromString(type)), mutater);
        filter.end();
        MutantNames names = new MutantNames();
        List<CodeMutant> mutants = new ArrayList<>();
        for (MutationDetails each : found.stream().sorted(BY_PLACE).toList()) {
            Location changed = each.getId().getLocation();
            mutants.add(new CodeMutant(
                    names.next(type, each.getMethod(), each.getDescription()),
                    each.getFilename() + ":" + each.getLineNumber(),
                    new PlantedBug(
                            type,
                            StepLimit.in(
                                    mutater.getMutation(each.getId()).getBytes(),
                                    (name, descriptor) -> name.equals(changed.getMethodName())
                                            && descriptor.equals(changed.getMethodDesc())))));
        }
        return mutants;
    }

    static byte[] bytes(String type) {
        return new ClassloaderByteArraySource(CodeMutant.class.getClassLoader())
                .getBytes(type)
                .orElseThrow();
    }
}
