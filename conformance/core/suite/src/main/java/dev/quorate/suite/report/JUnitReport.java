package dev.quorate.suite.report;

import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import java.io.StringWriter;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes the results as JUnit XML, which most CI systems show as tests. A check without an answer is an error. */
final class JUnitReport {
    private JUnitReport() {}

    static String of(Verification run) {
        Map<String, Results> suites = run.results().by(JUnitReport::suite);
        run.results()
                .skipped()
                .forEach((name, reason) ->
                        suites.computeIfAbsent("skipped", any -> new Results()).skip(name, reason));
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            xml.writeAttribute("name", "quorate verify");
            counts(xml, run.results(), run.seconds());
            for (Map.Entry<String, Results> suite : suites.entrySet()) {
                xml.writeCharacters("\n  ");
                xml.writeStartElement("testsuite");
                xml.writeAttribute("name", Escaped.line(suite.getKey()));
                xml.writeAttribute("timestamp", run.results().start().toString());
                counts(
                        xml,
                        suite.getValue(),
                        suite.getValue().list().stream()
                                .mapToDouble(JUnitReport::seconds)
                                .sum());
                for (Result check : suite.getValue().list()) {
                    write(xml, check);
                }
                writeSkipped(xml, suite.getValue());
                xml.writeCharacters("\n  ");
                xml.writeEndElement();
            }
            xml.writeCharacters("\n");
            xml.writeEndElement();
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text + "\n";
    }

    private static void counts(XMLStreamWriter xml, Results checks, double seconds) throws XMLStreamException {
        int failures = checks.count(Status.FAILED);
        xml.writeAttribute(
                "tests", String.valueOf(checks.size() + checks.skipped().size()));
        xml.writeAttribute("failures", String.valueOf(failures));
        xml.writeAttribute("errors", String.valueOf(checks.size() - failures - checks.count(Status.OK)));
        xml.writeAttribute("skipped", String.valueOf(checks.skipped().size()));
        xml.writeAttribute("time", time(seconds));
    }

    private static void write(XMLStreamWriter xml, Result check) throws XMLStreamException {
        xml.writeCharacters("\n    ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "quorate." + Escaped.line(suite(check)));
        xml.writeAttribute("name", Escaped.line(check.kind() == Result.Kind.MODEL ? check.name() : check.id()));
        xml.writeAttribute("time", time(seconds(check)));
        if (!check.fact("errorFile").isEmpty()) {
            xml.writeAttribute("file", Escaped.line(check.fact("errorFile")));
            xml.writeAttribute("line", check.fact("errorLine"));
        }
        if (!check.passed()) {
            String problem = Escaped.visible(String.join("\n", check.problems()));
            xml.writeStartElement(check.status() == Status.FAILED ? "failure" : "error");
            xml.writeAttribute("type", check.status().name());
            xml.writeAttribute("message", problem.lines().findFirst().orElse(""));
            xml.writeCharacters(problem);
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static void writeSkipped(XMLStreamWriter xml, Results checks) throws XMLStreamException {
        for (Map.Entry<String, String> each : checks.skipped().entrySet()) {
            xml.writeCharacters("\n    ");
            xml.writeStartElement("testcase");
            xml.writeAttribute("classname", "quorate.skipped");
            xml.writeAttribute("name", Escaped.line(each.getKey()));
            xml.writeEmptyElement("skipped");
            xml.writeAttribute("message", Escaped.visible(each.getValue()));
            xml.writeEndElement();
        }
    }

    private static String suite(Result check) {
        return switch (check.kind()) {
            case MODEL -> check.group();
            case TRACE -> "traces";
            default -> check.kind().name().toLowerCase(Locale.ROOT);
        };
    }

    private static double seconds(Result check) {
        return check.fact(Result.UNCHANGED_SINCE).isEmpty() ? check.seconds() : 0;
    }

    private static String time(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }
}
