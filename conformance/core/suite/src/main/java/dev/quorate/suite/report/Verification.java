package dev.quorate.suite.report;

import dev.quorate.suite.claim.Claim;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What a report is written from.
 *
 * @param home the folder to which the paths of files are relative
 * @param versions the versions of the programs that took part, by their names
 * @param results the result of each check
 * @param seconds how long the checks took
 * @param claims the claims of textbooks and papers
 */
public record Verification(
        Path home, Map<String, String> versions, Results results, double seconds, List<Claim> claims) {}
