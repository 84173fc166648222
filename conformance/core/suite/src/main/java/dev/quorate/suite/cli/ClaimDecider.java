package dev.quorate.suite.cli;

import java.util.function.Consumer;

/** A command that can decide whether a claim from a textbook or paper is true. */
public interface ClaimDecider {
    /**
     * What a command has found.
     *
     * @param words the result in a few words, which are the same in every run
     * @param extent how much was checked, such as "143 states"; empty if the words say it
     * @param isUndecided whether the command could not run here, or has reached a limit. The words then say why
     */
    record Finding(String words, String extent, boolean isUndecided) {
        public Finding(String words, boolean isUndecided) {
            this(words, "", isUndecided);
        }
    }

    /** Runs the command without printing anything. */
    Finding find(Consumer<String> progress);
}
