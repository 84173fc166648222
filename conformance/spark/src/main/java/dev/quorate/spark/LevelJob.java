package dev.quorate.spark;

import dev.quorate.checker.compiler.search.BlockEngine;
import dev.quorate.checker.compiler.search.BlockEngine.Ending;
import dev.quorate.checker.compiler.search.BlockEngine.Input;
import dev.quorate.checker.compiler.search.BlockEngine.Source;
import dev.quorate.checker.compiler.search.EngineError;
import dev.quorate.spark.Level.Piece;
import dev.quorate.spark.Level.Run;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.HashPartitioner;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import scala.Tuple2;

/**
 * The job for one level of a breadth-first search. The level's candidates are cut into blocks, in TLC's order.
 *
 * <ol>
 *   <li>Each block sends the fingerprints of its candidates to their {@link Owner owners}.
 *   <li>Each owner tells the blocks which of their candidates are new.
 *   <li>Each block expands those, and writes the candidates of the next level.
 * </ol>
 *
 * <p>Only fingerprints and positions are shuffled, and the order of the states is kept. So the search finds exactly what
 * one machine finds, however it is divided. A job reads only files, so a lost executor costs at most one level.
 *
 * @param number that of the level
 * @param blockSize the number of candidates in each block but the last
 * @param candidates the number in all blocks
 */
record LevelJob(Broadcast<Shared> shared, long signature, int number, int blockSize, long candidates, int owners)
        implements Serializable {
    /** A block with fewer than {@code most / FEWEST} candidates is not worth a task of its own. */
    private static final int FEWEST = 64;

    /** An owner gets the candidates of at most this many full blocks, on average. */
    private static final int BLOCKS_PER_OWNER = 8;

    /**
     * What stays the same in all jobs of a search.
     *
     * @param most the largest number of candidates in a block
     */
    record Shared(Source source, URI folder, SerializableConfiguration hadoop, int most) implements Serializable {
        Checkpoints files() throws IOException {
            return new Checkpoints(folder, hadoop.value());
        }
    }

    /** The candidates of a piece, from one index up to another. The piece begins at the position {@code first}. */
    private record Slice(Piece piece, long first, int from, int to) implements Serializable {}

    private record Block(int index, List<Slice> slices) implements Serializable {}

    /** What an owner tells a block. The first block always gets one, and passes the file on to the driver. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Reply(int owner, Stored seen, long[] winners) implements Serializable {}

    /**
     * The result of a block.
     *
     * @param states the number of its new states, up to the ending
     * @param seen the new files of the owners; empty except in the first block
     * @param ending null unless a candidate ends the search
     * @param stop null unless the engine has thrown something that a repeated task would throw again
     */
    record Expanded(long states, List<Piece> pieces, List<Stored> seen, Ending ending, Throwable stop)
            implements Serializable {}

    /** Divides a level among some cores. */
    static LevelJob of(Broadcast<Shared> shared, int most, Level level, int cores) {
        long candidates = level.candidates();
        long worthwhile = Math.min(cores, divide(candidates, Math.max(1, most / FEWEST)));
        long blocks = divide(divide(candidates, most), worthwhile) * worthwhile;
        int owners =
                level.seen().stream().mapToInt(run -> run.parts().size()).max().orElse(1);
        while (owners < worthwhile || (long) owners * BLOCKS_PER_OWNER * most < candidates) {
            owners *= 2;
        }
        int blockSize = (int) divide(candidates, blocks);
        return new LevelJob(shared, level.signature(), level.number(), blockSize, candidates, owners);
    }

    /** Rounds up. */
    private static long divide(long dividend, long divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    /**
     * The number of runs that stay as they are. The others are merged with the new states. Each run is more than twice as
     * large as the next, so there are few runs, and a state is copied only a few times.
     */
    static int kept(Level level) {
        int kept = level.seen().size();
        long later = level.candidates();
        while (kept > 0 && level.seen().get(kept - 1).states() <= 2 * later) {
            later += level.seen().get(--kept).states();
        }
        return kept;
    }

    /** The results of the blocks, in order. */
    JavaRDD<Expanded> plan(JavaSparkContext context, Level level) {
        List<Block> cut = blocks(level);
        JavaRDD<Block> blocks = context.parallelize(cut, cut.size());
        List<Run> kept = level.seen().subList(0, kept(level));
        List<Run> merged = level.seen().subList(kept.size(), level.seen().size());
        List<Owner> all = IntStream.range(0, owners)
                .mapToObj(index -> new Owner(index, owners, partsOf(kept, index), partsOf(merged, index)))
                .toList();
        JavaRDD<long[]> mail = blocks.flatMapToPair(this::send)
                .partitionBy(new HashPartitioner(owners))
                .values();
        JavaRDD<Reply> replies = context.parallelize(all, owners)
                .zipPartitions(mail, (owner, own) -> decide(owner.next(), own))
                .mapToPair(reply -> reply)
                .partitionBy(new HashPartitioner(cut.size()))
                .values();
        return blocks.zipPartitions(
                replies, (block, own) -> List.of(expand(block.next(), own)).iterator());
    }

    private static List<Stored> partsOf(List<Run> runs, int owner) {
        return runs.stream()
                .map(run -> run.parts().get(Owner.of(owner, run.parts().size())))
                .toList();
    }

    private List<Block> blocks(Level level) {
        List<Block> blocks = new ArrayList<>();
        long first = 0;
        for (Piece piece : level.pieces()) {
            for (int from = 0; from < piece.candidates(); ) {
                if ((first + from) % blockSize == 0) {
                    blocks.add(new Block(blocks.size(), new ArrayList<>()));
                }
                int to = (int) Math.min(piece.candidates(), (long) blocks.size() * blockSize - first);
                blocks.getLast().slices().add(new Slice(piece, first, from, to));
                from = to;
            }
            first += piece.candidates();
        }
        return blocks;
    }

    private Iterator<Tuple2<Integer, long[]>> send(Block block) throws IOException {
        Checkpoints files = shared.value().files();
        List<LongArrayList> mail =
                Stream.generate(LongArrayList::new).limit(owners).toList();
        for (Slice slice : block.slices()) {
            long[] prints = files.longs(slice.piece().prints());
            for (int i = slice.from(); i < slice.to(); i++) {
                LongArrayList to = mail.get(Owner.of(prints[BlockEngine.PRINT * i + 1], owners));
                to.addElements(to.size(), prints, BlockEngine.PRINT * i, 2);
                to.add(slice.first() + i);
            }
        }
        return IntStream.range(0, owners)
                .mapToObj(owner -> new Tuple2<>(owner, mail.get(owner).toLongArray()))
                .iterator();
    }

    private Iterator<Tuple2<Integer, Reply>> decide(Owner owner, Iterator<long[]> mail) throws IOException {
        Owner.Decision decision =
                owner.decide(mail, (int) (candidates / owners), shared.value().files(), number + 1);
        List<LongArrayList> winners = Stream.generate(LongArrayList::new)
                .limit(divide(candidates, blockSize))
                .toList();
        decision.winners()
                .forEach((long position) ->
                        winners.get((int) (position / blockSize)).add(position));
        return IntStream.range(0, winners.size())
                .mapToObj(block -> new Tuple2<>(
                        block,
                        new Reply(
                                owner.index(),
                                decision.seen(),
                                winners.get(block).toLongArray())))
                .iterator();
    }

    private Expanded expand(Block block, Iterator<Reply> replies) throws IOException {
        long start = (long) block.index() * blockSize;
        BitSet chosen = new BitSet();
        Stored[] seen = new Stored[owners];
        replies.forEachRemaining(reply -> {
            seen[reply.owner()] = reply.seen();
            for (long position : reply.winners()) {
                chosen.set((int) (position - start));
            }
        });
        // This fails if an owner has not replied.
        List<Stored> all = List.of(seen);
        Checkpoints files = shared.value().files();
        List<Input> inputs = new ArrayList<>();
        for (Slice slice : block.slices()) {
            BitSet own = new BitSet();
            for (int i = slice.from(); i < slice.to(); i++) {
                own.set(i, chosen.get((int) (slice.first() + i - start)));
            }
            inputs.add(new Input(files.bytes(slice.piece().states()), slice.first(), own));
        }
        try {
            requireEngine();
            return Engines.use(shared.value().source(), engine -> {
                if (engine.signature() != signature) {
                    throw new IllegalStateException("an executor reads the model differently than the driver");
                }
                List<Piece> pieces = new ArrayList<>();
                Optional<Ending> ending = engine.expand(
                        number + 1, inputs, shared.value().most(), chunk -> pieces.add(files.write(number + 1, chunk)));
                ending.ifPresent(last -> chosen.clear((int) (last.position() - start) + 1, blockSize));
                List<Stored> passed = block.index() == 0 ? all : List.of();
                return new Expanded(chosen.cardinality(), pieces, passed, ending.orElse(null), null);
            });
        } catch (BlockEngine.Refusal | EngineError | OutOfMemoryError e) {
            return new Expanded(0, List.of(), List.of(), null, e);
        }
    }

    /** The driver has read the model, so a failure here is this executor's. A refusal would discard the checkpoint. */
    private void requireEngine() {
        try {
            Engines.use(shared.value().source(), engine -> engine);
        } catch (BlockEngine.Refusal e) {
            throw new IllegalStateException("an executor cannot read the model: " + e.getMessage());
        }
    }
}
