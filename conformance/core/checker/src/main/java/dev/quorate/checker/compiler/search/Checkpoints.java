package dev.quorate.checker.compiler.search;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.Progress;
import it.unimi.dsi.fastutil.io.FastBufferedInputStream;
import it.unimi.dsi.fastutil.io.FastBufferedOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;

/** Saves a search now and then, so that a later run can continue it. Only the same Quorate does, for the same model. */
public final class Checkpoints {
    private static final File CODE = ModuleFiles.onClassPath(
                    Checkpoints.class.getName().replace('.', '/') + ".class")
            .orElseThrow()
            .toFile();
    private static final String VERSION = CODE.length() + " " + CODE.lastModified();

    private final Plan plan;
    private final Path file;

    /** A kill may leave this file behind, so the next run uses the same name. */
    private final Path partial;

    private final Consumer<String> progress;
    private long last = System.nanoTime();

    /**
     * Where and when to save.
     *
     * @param prefix the start of the file's name. A hash of the model and of Quorate follows
     * @param interval zero to save nothing
     */
    public record Plan(Path prefix, Duration interval, Resume resume) {}

    /** Whether a search continues from the file. */
    public enum Resume {
        NEVER,
        IF_IT_FITS,
        ALWAYS
    }

    /** A search, between two rounds. */
    interface Saved {
        void save(DataOutput out) throws IOException;

        void load(DataInput in) throws IOException;
    }

    /** @param model all that the search depends on */
    Checkpoints(Plan plan, String model, Consumer<String> progress) {
        this.plan = plan;
        file = Path.of(plan.prefix + "-" + UUID.nameUUIDFromBytes((VERSION + model).getBytes(StandardCharsets.UTF_8))
                + ".checkpoint");
        partial = Path.of(file + ".partial");
        this.progress = progress;
    }

    /** Returns whether the search continues an earlier one. */
    boolean resume(Saved search) {
        if (plan.resume != Resume.NEVER && Files.exists(file)) {
            try (var in = new DataInputStream(new FastBufferedInputStream(Files.newInputStream(file)))) {
                search.load(in);
                progress.accept(Progress.NOTE + "continuing from " + file);
                return true;
            } catch (IOException e) {
                throw new BadInputException(file + ": cannot read this checkpoint (" + e + "); delete it", e);
            }
        }
        if (plan.resume == Resume.ALWAYS) {
            throw new BadInputException(
                    file.getParent() + ": there is no checkpoint of this model and this version of Quorate");
        }
        return false;
    }

    void saveIfDue(Saved search) {
        if (plan.interval.isZero() || System.nanoTime() - last < plan.interval.toNanos()) {
            return;
        }
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (FileOutputStream stream = new FileOutputStream(partial.toFile())) {
                DataOutputStream out = new DataOutputStream(new FastBufferedOutputStream(stream));
                search.save(out);
                out.flush();
                stream.getFD().sync();
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            progress.accept(Progress.NOTE + "saved the search in " + file);
        } catch (IOException e) {
            partial.toFile().delete();
            progress.accept(Progress.NOTE + "no checkpoint: "
                    + AtomicFile.unwritable(file, e).getMessage());
        }
        last = System.nanoTime();
    }

    /** Deletes the file, because the search has a result. */
    void end() {
        file.toFile().delete();
        partial.toFile().delete();
    }
}
