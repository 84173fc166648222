package dev.quorate.mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads the file {@code mutations.xml} that PIT writes. */
final class PitReport {
    private static final Comparator<Element> BY_PLACE = Comparator.<Element, String>comparing(
                    mutation -> text(mutation, "mutatedClass"))
            .thenComparingInt(mutation -> Integer.parseInt(text(mutation, "lineNumber")))
            .thenComparingInt(mutation -> Integer.parseInt(text(mutation, "index")))
            .thenComparing(mutation -> text(mutation, "mutatedMethod"));

    private PitReport() {}

    /**
     * A mutant, and what the tests made of it.
     *
     * @param place the file and line of the change
     * @param isNoticed whether a test has failed, or has not ended
     */
    record Result(String name, String place, boolean isNoticed) implements Mutation.Mutant {}

    static List<Result> read(Path file) throws IOException {
        NodeList mutations;
        try {
            mutations = DocumentBuilderFactory.newInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getElementsByTagName("mutation");
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        MutantNames names = new MutantNames();
        return IntStream.range(0, mutations.getLength())
                .mapToObj(i -> (Element) mutations.item(i))
                .sorted(BY_PLACE)
                .map(mutation -> new Result(
                        names.next(
                                text(mutation, "mutatedClass"),
                                text(mutation, "mutatedMethod"),
                                text(mutation, "description")),
                        text(mutation, "sourceFile") + ":" + text(mutation, "lineNumber"),
                        Boolean.parseBoolean(mutation.getAttribute("detected"))))
                .toList();
    }

    private static String text(Element mutation, String child) {
        return mutation.getElementsByTagName(child).item(0).getTextContent();
    }
}
