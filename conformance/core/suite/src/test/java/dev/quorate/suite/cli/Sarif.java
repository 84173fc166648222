package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

/** Reads reports in SARIF, and checks them against its official JSON schema. */
final class Sarif {
    private static final String SCHEMA = "/schema/sarif-schema-2.1.0.json";

    private Sarif() {}

    /** The only run of a valid report. */
    static JsonNode run(Path file) throws IOException {
        JsonNode report = JsonMapper.builder().build().readTree(file.toFile());
        try (InputStream schema = Sarif.class.getResourceAsStream(SCHEMA)) {
            assertEquals(
                    List.of(),
                    SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                            .getSchema(schema, InputFormat.JSON)
                            .validate(report));
        }
        assertEquals(1, report.get("runs").size());
        return report.get("runs").get(0);
    }
}
