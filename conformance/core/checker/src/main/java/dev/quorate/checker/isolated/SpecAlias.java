package dev.quorate.checker.isolated;

import dev.quorate.checker.tlc.Alias;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tla2sany.semantic.OpDeclNode;
import tlc2.additions.NewKeywords;
import tlc2.tool.TLCState;
import tlc2.tool.impl.Tool;
import tlc2.util.FP64;
import tlc2.util.IdThread;
import tlc2.value.IValue;

/** Evaluates an {@link Alias}, in a copy of TLC. The result says why that has failed. */
final class SpecAlias implements Function<Alias, Optional<String>> {
    @Override
    public Optional<String> apply(Alias alias) {
        try {
            FP64.Init(0);
            Tool tool = Specs.read(alias.model(), alias.library());
            List<TLCState> states = states(alias.result().trace());
            int last = states.size() - 1;
            for (int i = 0; i <= last; i++) {
                // As in TLC, an alias may use the next state, and ask for the level.
                TLCState next =
                        states.get(i < last ? i + 1 : alias.result().loop().orElse(last));
                IdThread.setCurrentState(states.get(i));
                Object shown = NewKeywords.evaluate(tool, alias.name(), states.get(i), next);
                if (i == 0) {
                    alias.lines().accept("alias     " + alias.name());
                }
                alias.lines().accept("%8d  %s".formatted(i, TlcValues.toValue(TlcMaker.whole(shown, null))));
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
        } finally {
            IdThread.resetCurrentState();
        }
    }

    static List<TLCState> states(List<Map<String, Value>> trace) {
        List<TLCState> states = new ArrayList<>();
        for (Map<String, Value> values : trace) {
            TLCState state = TLCState.Empty.createEmpty();
            for (OpDeclNode variable : state.getVars()) {
                state.bind(variable.getName(), (IValue)
                        TlcMaker.of(values.get(variable.getName().toString())));
            }
            if (!states.isEmpty()) {
                state.setPredecessor(states.getLast());
            }
            states.add(state);
        }
        return states;
    }
}
