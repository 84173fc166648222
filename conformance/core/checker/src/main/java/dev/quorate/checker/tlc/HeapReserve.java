package dev.quorate.checker.tlc;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Decides which thread fails when the heap is full. The JVM would pick whichever allocates next, which may check
 * another model or print the results. But first it must free all soft references, such as this reserve. Work inside
 * {@link #givingWay} sees that the reserve is gone and aborts, so that the other threads can go on.
 */
public final class HeapReserve {
    private static final int BYTES = (int) Math.min(Runtime.getRuntime().maxMemory() / 16, 16 << 20);

    /** Null until some work needs it. */
    private static final AtomicReference<SoftReference<byte[]>> LATEST = new AtomicReference<>();

    /** The reserve with which a thread's work began; null if that does not give way. */
    private static final ThreadLocal<SoftReference<byte[]>> OWN = new ThreadLocal<>();

    /** Until then, all work has the latest reserve, which is faster to look up. */
    private static volatile boolean wasRenewed;

    private HeapReserve() {}

    /**
     * Does work that may fill the heap. It must call {@link TimeLimit#check} often.
     *
     * @throws OutOfMemoryError if the heap has run full. This replaces a result or an exception
     */
    public static <T> T givingWay(Supplier<T> work) {
        SoftReference<byte[]> own = LATEST.updateAndGet(HeapReserve::renewed);
        SoftReference<byte[]> outer = OWN.get();
        OWN.set(own);
        try {
            return work.get();
        } finally {
            OWN.set(outer);
            require(own);
        }
    }

    /** Ends the work of this thread, if it must give way. */
    static void check() {
        if (wasRenewed || isGone(LATEST.get())) {
            require(OWN.get());
        }
    }

    private static SoftReference<byte[]> renewed(SoftReference<byte[]> last) {
        if (isGone(last)) {
            wasRenewed = true;
        } else if (last != null) {
            return last;
        }
        return new SoftReference<>(new byte[BYTES]);
    }

    private static boolean isGone(SoftReference<byte[]> reserve) {
        return reserve != null && reserve.get() == null;
    }

    private static void require(SoftReference<byte[]> reserve) {
        if (isGone(reserve)) {
            throw new OutOfMemoryError("Java heap space");
        }
    }
}
