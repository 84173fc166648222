package dev.quorate.harness.validation;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.harness.log.LogLine;
import dev.quorate.harness.log.LogSource;
import java.nio.file.Path;
import java.util.List;

/**
 * The lines of a log, counted from 1 without the header. For a long log, only the current line is in memory. To go back
 * to an earlier line, it reads the log again.
 */
final class LoggedSteps implements AutoCloseable {
    private final List<Path> files;
    private final LogSurvey survey;

    private LogSource source;
    private LogLine line;
    private int number;
    private int run;

    LoggedSteps(List<Path> files, LogSurvey survey) {
        this.files = files;
        this.survey = survey;
    }

    LogSurvey survey() {
        return survey;
    }

    Path firstFile() {
        return files.get(0);
    }

    LogLine line(int wanted) {
        goTo(wanted);
        return line;
    }

    /** The last line that receives a message with this fingerprint, in the run of a line; 0 if none does. */
    int lastReceipt(int wanted, long message) {
        goTo(wanted);
        return survey.receipts().last(run, message);
    }

    @Override
    public void close() {
        if (source != null) {
            source.close();
        }
    }

    private void goTo(int wanted) {
        if (wanted < number) {
            number = 0;
            run = 0;
        }
        while (number < wanted) {
            line = survey.kept().isEmpty() ? read() : survey.kept().get(number);
            number++;
            run += line instanceof LogLine.Init ? 1 : 0;
        }
    }

    /** Reads the next line from the files. */
    private LogLine read() {
        if (source == null || number == 0) {
            close();
            source = LogSource.openAgain(files);
        }
        return source.next()
                .orElseThrow(() -> new BadInputException(files.get(0)
                        + ": the file was changed while it was read; expected " + survey.lines() + " lines"));
    }
}
