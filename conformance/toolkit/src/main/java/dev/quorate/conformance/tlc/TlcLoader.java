package dev.quorate.conformance.tlc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/**
 * A class loader that loads a separate copy of TLC, together with the code that works on TLC's values. TLC keeps its
 * data in static fields, so each spec that is checked in parallel needs its own copy.
 *
 * <p>The copy has the changes of {@link TlcPatches}.
 */
public final class TlcLoader extends ClassLoader {
    private static final List<String> OWN = List.of(
            "tlc2.",
            "tla2sany.",
            "pcal.",
            "util.",
            "model.",
            "dev.quorate.conformance.engine.search.",
            "dev.quorate.conformance.tlc.GraphState",
            "dev.quorate.conformance.tlc.SpecActions",
            "dev.quorate.conformance.tlc.TlcMaker",
            "dev.quorate.conformance.tlc.TlcNames",
            "dev.quorate.conformance.tlc.TlcValues");

    public TlcLoader() {
        super(TlcLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (OWN.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        String type = name.replace('.', '/');
        Optional<byte[]> patched = TlcPatches.code(type);
        byte[] code = patched.isPresent() ? patched.get() : read(type);
        return defineClass(name, code, 0, code.length);
    }

    private byte[] read(String type) throws ClassNotFoundException {
        try (InputStream file = getParent().getResourceAsStream(type + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(type);
            }
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }
}
