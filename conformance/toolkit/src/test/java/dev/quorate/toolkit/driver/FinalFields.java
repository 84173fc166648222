package dev.quorate.toolkit.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ser.BeanSerializerBuilder;

/**
 * A racy counter without a switch point of its own. {@link WatchedCodeTest} loads it as if it came from a jar.
 *
 * @param cell keeps the count in a plain field of the large library. So only one of its switch points shows the race
 */
public record FinalFields(BeanSerializerBuilder cell, JsonNode table, JsonNode same) implements Runnable {
    @Override
    public void run() {
        boolean before = table.equals(same);
        cell.setFilterId(Math.min((int) cell.getFilterId() + 1, 3));
        if (before != table.equals(same)) {
            throw new IllegalStateException("a table has changed");
        }
    }
}
