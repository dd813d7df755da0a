package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/// Releases what is still open when this process ends, as by SIGINT or SIGTERM. The newest goes
/// first, so a server is gone before its disk is unmounted or its directory removed. Safe for
/// concurrent use, except by shutdown hooks.
///
/// The other threads run on during a shutdown. They block for good when they call this class, so
/// they start nothing new, and do not report the loss of their servers as a result.
public final class ExitCleanup {
    /// Makes something that must not outlast this process.
    public interface Opener<T> {
        T open() throws IOException;
    }

    private static final Lock LOCK = new ReentrantLock();
    private static final SequencedMap<Object, Closeable> OPEN = new LinkedHashMap<>();

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(ExitCleanup::releaseAll));
    }

    private ExitCleanup() {}

    /// Opens a resource and registers its cleanup, with no shutdown in between.
    public static <T> T open(Opener<T> opener, Function<T, Closeable> cleanup) throws IOException {
        LOCK.lock();
        try {
            T resource = opener.open();
            OPEN.put(resource, cleanup.apply(resource));
            return resource;
        } finally {
            LOCK.unlock();
        }
    }

    /// Drops the cleanup of a resource that was released, or is to stay.
    public static void forget(Object resource) {
        LOCK.lock();
        try {
            OPEN.remove(resource);
        } finally {
            LOCK.unlock();
        }
    }

    private static void releaseAll() {
        LOCK.lock();
        while (!OPEN.isEmpty()) {
            try {
                OPEN.pollLastEntry().getValue().close();
            } catch (IOException | UncheckedIOException e) {
                System.getLogger(ExitCleanup.class.getName()).log(System.Logger.Level.WARNING, "left behind", e);
            }
        }
    }
}
