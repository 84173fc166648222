package dev.quorate.toolkit.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** A racy counter without a switch point of its own. {@link WatchedCodeTest} loads it as if it came from a jar. */
public record FinalFields(ObjectNode counter, JsonNode table, JsonNode same) implements Runnable {
    @Override
    public void run() {
        if (table.equals(same)) {
            counter.put("x", Math.min(counter.get("x").asInt() + 1, 3));
        }
    }
}
