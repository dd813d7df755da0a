package dev.longboat.client;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/// Ends the streams of cursors that a program has dropped without closing them. There is one for
/// the process, like the native memory that they hold. Safe for concurrent use.
///
/// Such a cursor takes little heap, so native memory can run out before the garbage collector finds
/// it. When many cursors lie idle, this class therefore asks for a collection, as the JDK does for
/// its direct buffers. Those that survive are in use, and raise the threshold.
final class ForgottenCursors {
    private static final int IDLE_MIN = 12;
    private static final System.Logger LOG = System.getLogger(ForgottenCursors.class.getName());
    private static final Cleaner CLEANER = Cleaner.create();
    private static final Map<StreamDriver<?>, Reference<?>> OPEN = new ConcurrentHashMap<>();
    private static final AtomicInteger IDLE_MAX = new AtomicInteger(IDLE_MIN);
    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private ForgottenCursors() {}

    /// Lets a stream end when its cursor is unreachable, and returns the stream.
    ///
    /// @param cursor what a program reads a range or a value from
    static <A> StreamDriver<A> tie(Object cursor, StreamDriver<A> stream) {
        collectIfMany();
        OPEN.put(stream, new WeakReference<>(cursor));
        Cleaner.Cleanable cleanable = CLEANER.register(cursor, () -> abandon(stream));
        stream.onEnd(() -> {
            untie(stream);
            cleanable.clean();
        });
        return stream;
    }

    /// Notes that a stream has ended, or that its cursor was closed.
    static void untie(StreamDriver<?> stream) {
        OPEN.remove(stream);
    }

    private static void collectIfMany() {
        int idleMax = IDLE_MAX.get();
        if (OPEN.size() >= idleMax && idle() >= idleMax && IDLE_MAX.compareAndSet(idleMax, Integer.MAX_VALUE)) {
            try {
                System.gc();
                OPEN.forEach((stream, cursor) -> {
                    if (cursor.get() == null) {
                        abandon(stream);
                    }
                });
            } finally {
                IDLE_MAX.set(IDLE_MIN + 2 * OPEN.size());
            }
        }
    }

    private static long idle() {
        return OPEN.keySet().stream().filter(StreamDriver::isIdle).count();
    }

    private static void abandon(StreamDriver<?> stream) {
        if (OPEN.remove(stream) != null) {
            stream.abandon("forgotten by its reader", null);
            if (!HAS_WARNED.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a RangeCursor or the stream of a value was neither closed nor read to its end."
                                + " Freeing such cursors costs full"
                                + " garbage collections: close it or its stream, give its query a limit, or use a map");
            }
        }
    }
}
