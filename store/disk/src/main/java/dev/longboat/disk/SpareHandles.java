package dev.longboat.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.internal.Platform;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;

/// File handles held in reserve for files that are written. When the process has as many files open
/// as it may, a reader can wait or fail. But if the journal cannot continue in a new segment, or a
/// manifest cannot be replaced, all writing ends. So this class keeps a few handles on the
/// directory itself. They are closed when a file cannot be opened for writing, or a directory
/// cannot be synced. Those that are still possible are opened again at once, and the rest when
/// files can be opened again.
///
/// Safe for concurrent use. Lifetime: owns its handles until closed.
final class SpareHandles implements Closeable {
    /// The number of handles in reserve. A file that is written takes two handles, and three while
    /// it is being created. A segment, a table and a manifest may be begun at the same time.
    static final int COUNT = 8;

    private final RootDirectory directory;

    @GuardedBy("this")
    private final Deque<FileChannel> held = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean wanted;

    SpareHandles(RootDirectory directory) {
        this.directory = directory;
    }

    /// Holds handles from now on.
    synchronized void hold() {
        wanted = true;
        refill();
    }

    /// Opens a file. If there are too many open files, gives up the reserved handles and tries
    /// again.
    <T> T open(Platform.FileCall<T> opening) throws IOException {
        try {
            T opened = opening.run();
            refill();
            return opened;
        } catch (IOException e) {
            if (!LinuxErrors.isTooManyFiles(e) || !release()) {
                throw e;
            }
        }
        try {
            return opening.run();
        } finally {
            refill();
        }
    }

    /// The number of handles that are held now.
    synchronized int count() {
        return held.size();
    }

    private synchronized void refill() {
        try {
            while (wanted && held.size() < COUNT) {
                held.add(FileChannel.open(directory.path(""), StandardOpenOption.READ));
            }
        } catch (IOException _) {
            // This is tried again when the next file is opened.
        }
    }

    /// Closes all reserved handles.
    ///
    /// @return whether there were any
    private synchronized boolean release() throws IOException {
        boolean some = !held.isEmpty();
        while (!held.isEmpty()) {
            held.remove().close();
        }
        return some;
    }

    @Override
    public synchronized void close() throws IOException {
        wanted = false;
        boolean _ = release();
    }
}
