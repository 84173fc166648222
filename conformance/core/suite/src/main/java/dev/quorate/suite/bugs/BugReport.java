package dev.quorate.suite.bugs;

import java.util.Arrays;
import java.util.List;

/**
 * A public report of a bug in another system.
 *
 * @param repository the system, as its owner and name on GitHub
 * @param number the number of the issue or pull request
 * @param words what happened there
 */
public record BugReport(String repository, int number, String words) {
    /** The reports of a bug. */
    public static List<BugReport> of(KnownBug bug) {
        return Arrays.stream(bug.about().seen()).map(BugReport::parse).toList();
    }

    private static BugReport parse(String text) {
        int hash = text.indexOf('#');
        int space = text.indexOf(' ');
        return new BugReport(
                text.substring(0, hash), Integer.parseInt(text.substring(hash + 1, space)), text.substring(space + 1));
    }

    /** Its address; GitHub leads from the number of an issue to a pull request. */
    public String address() {
        return "github.com/" + repository + "/issues/" + number;
    }
}
