package dev.quorate.spark;

import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that the driver knows about a search, and so also its checkpoint: the files with the candidates of one level, and
 * those with the fingerprints of all states before them. A candidate's <em>position</em> is its index among all of its
 * level.
 *
 * @param model a hash of the model's text
 * @param signature that of the engine
 * @param number 0 for the initial states
 * @param generated the number of steps in the levels before
 * @param sizes the number of states in each of the last few levels
 * @param seen oldest first
 * @param printed what the model has printed, and warnings
 */
record Level(
        String model,
        long signature,
        int number,
        long generated,
        List<Long> sizes,
        List<Piece> pieces,
        List<Run> seen,
        List<String> printed) {
    /** The files of one chunk of candidates, with the number of steps that have led to them. */
    record Piece(int candidates, long generated, Stored prints, Stored states) implements Serializable {}

    /**
     * The fingerprints of the states of some levels.
     *
     * @param parts one for each owner at that time, which is a power of two
     */
    record Run(long states, List<Stored> parts) {}

    long candidates() {
        return pieces.stream().mapToLong(Piece::candidates).sum();
    }

    /** The number of distinct states in the levels before. */
    long distinct() {
        return seen.stream().mapToLong(Run::states).sum();
    }

    /** The steps up to the beginning of a piece. */
    long generatedBefore(int piece) {
        return generated
                + pieces.stream().limit(piece).mapToLong(Piece::generated).sum();
    }

    /** The position of the first candidate in each piece. One more is the number of candidates. */
    long[] starts() {
        long[] starts = new long[pieces.size() + 1];
        for (int i = 0; i < pieces.size(); i++) {
            starts[i + 1] = starts[i] + pieces.get(i).candidates();
        }
        return starts;
    }

    /** The index of the piece with a candidate. */
    int pieceAt(long position) {
        long[] starts = starts();
        int piece = 0;
        while (starts[piece + 1] <= position) {
            piece++;
        }
        return piece;
    }

    /** The files that the next level replaces, or may replace. The fingerprints of candidates stay, for traces. */
    Stream<Stored> passing() {
        return Stream.concat(pieces.stream().map(Piece::states), seen.stream().flatMap(run -> run.parts().stream()));
    }
}
