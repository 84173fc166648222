package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.Size;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardTest {
    @Test
    void eachModelIsInOneShardInWhateverOrderTheJobsListThem() {
        List<Model> all = new ArrayList<>(
                Catalog.read(Path.of("../../../specs"), List.of()).select(List.of(), Size.SMALL));
        long total = all.stream().mapToLong(ModelTasks::workOf).sum();
        List<String> checked = new ArrayList<>();
        for (int job = 1; job <= 3; job++) {
            Collections.shuffle(all, new Random(job));
            List<Model> own = Shard.parse(job + "/3").of(all, new Console());
            own.forEach(model -> checked.add(model.id()));
            assertTrue(own.stream().mapToLong(ModelTasks::workOf).sum() < total * 0.35);
        }
        assertEquals(
                all.stream().map(Model::id).sorted().toList(),
                checked.stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/3", "4/3", "3", "1/0", "-1/2", "a/b", ""})
    void aShardThatDoesNotExistIsRefused(String text) {
        assertThrows(BadInputException.class, () -> Shard.parse(text));
    }
}
