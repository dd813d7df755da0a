package dev.longboat.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A file channel that survives interrupts (D3): when one has closed it, it is opened again.
///
/// If a thread that uses a channel is interrupted, the JDK closes the channel for all threads. So
/// here a thread first clears its interrupt flag. If the channel is closed during the call, by an
/// interrupt of this thread or another, the thread tries again on a new channel. At the end it sets
/// the flag again. A repeated write puts the same bytes in the same place, and the first one was
/// never reported as done.
///
/// The *anchor* is a second handle on the file, which no interrupt can close. A writable file has
/// one from the start, and another file gets one when it first needs it. The anchor replaces the
/// channel in two cases.
/// - *A sync that was interrupted.* The exception for the closed channel hides whether the sync had
///   failed. Linux reports a failure once to each handle that was open when it happened. So a sync
///   through a channel that was opened later could succeed although bytes are lost. The anchor was
///   open before and has not received the report: its sync covers the same bytes, and fails if the
///   first sync failed.
/// - *A file that has lost its name.* It cannot be opened again, so it is read through the anchor.
///
/// On macOS and Windows, the [Anchor] does every sync.
///
/// Safe for concurrent use; the fields that depend on the file's name are guarded by the monitor of
/// `openFiles`.
final class SteadyChannel implements Closeable {
    private static final int ANCHOR_STEP_BYTES = 64 * 1024;

    private final String name;
    private final Opening opening;
    private final OpenFiles openFiles;
    private final WrittenLength written = new WrittenLength();
    private volatile FileChannel channel;

    // The fields below are guarded by the monitor of openFiles.
    private String presentName;
    private FileIdentity identity;
    private boolean named = true;
    private boolean closed;
    private @Nullable Anchor anchor;

    private SteadyChannel(String name, Opening opening, FileChannel channel, OpenFiles openFiles) throws IOException {
        this.name = name;
        this.presentName = name;
        this.identity = FileIdentity.of(openFiles.root().path(name));
        this.opening = opening;
        this.channel = channel;
        this.openFiles = openFiles;
    }

    /// One use of the channel. If the channel was closed by an interrupt, it runs again from its
    /// beginning.
    interface Use {
        long of(FileChannel channel) throws IOException;
    }

    /// Thrown when the channel was closed by an interrupt, and the file has no name by which it
    /// could be opened again.
    static final class NamelessException extends IOException {
        private static final long serialVersionUID = 1L;

        private NamelessException(String name) {
            super(name + ": deleted while open, and then a thread that used it was interrupted");
        }
    }

    /// Opens the existing file `name`.
    static SteadyChannel open(String name, Opening opening, OpenFiles openFiles) throws IOException {
        synchronized (openFiles) {
            FileChannel channel = opening.open(openFiles.root().path(name));
            Closeable opened = channel;
            try {
                SteadyChannel steady = new SteadyChannel(name, opening, channel, openFiles);
                opened = steady::closeHandles;
                if (opening.writable()) {
                    steady.holdBytes();
                }
                openFiles.add(name, steady);
                return steady;
            } catch (IOException e) {
                opened.close();
                throw e;
            }
        }
    }

    String name() {
        return name;
    }

    Opening opening() {
        return opening;
    }

    FileIdentity identity() {
        synchronized (openFiles) {
            return identity;
        }
    }

    WrittenLength written() {
        return written;
    }

    /// Announces that this disk is about to truncate the file, which is then no loss.
    void expectTruncation() {
        openFiles.expectTruncation(identity());
    }

    /// Runs `use` on the channel and returns its result. `verb` and `position` describe the call in
    /// error messages.
    long use(String verb, long position, Use use) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            FileChannel current = channel;
            int retries = 0;
            while (true) {
                try {
                    current = current.isOpen() ? current : replaced(current);
                    return use.of(current);
                } catch (ClosedChannelException _) {
                    interrupted |= Thread.interrupted();
                } catch (IOException e) {
                    if (!openFiles.platform().awaitRetry(e, retries++)) {
                        throw e;
                    }
                }
            }
        } catch (NamelessException e) {
            throw e;
        } catch (IOException e) {
            throw openFiles.root().failure(name, verb + " at " + position, e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Reads a file that has lost its name.
    int readThroughAnchor(ByteBuffer target, long position) throws IOException {
        byte[] bytes = new byte[Math.min(target.remaining(), ANCHOR_STEP_BYTES)];
        int count = anchor().read(bytes, position);
        target.put(bytes, 0, Math.max(count, 0));
        return count;
    }

    long sizeThroughAnchor() throws IOException {
        return anchor().size();
    }

    void sync(SyncKind kind) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            if (!openFiles.platform().fsyncIsDurable() || !forced(kind)) {
                anchor().sync(kind);
            }
        } catch (IOException e) {
            throw LinuxErrors.ofSync(name, e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Whether the channel has synced its bytes. Returns false when it was closed before or during
    /// the sync. Unlike the anchor on Linux, the channel says why a sync has failed.
    private boolean forced(SyncKind kind) throws IOException {
        try {
            channel.force(kind == SyncKind.FULL);
            return true;
        } catch (ClosedChannelException _) {
            return false;
        }
    }

    private FileChannel replaced(FileChannel lost) throws IOException {
        synchronized (openFiles) {
            requireOpen();
            if (channel.equals(lost)) {
                if (!named || identity.changeAt(path()).isPresent()) {
                    throw new NamelessException(name);
                }
                channel = opening.open(path());
            }
            return channel;
        }
    }

    private Anchor anchor() throws IOException {
        synchronized (openFiles) {
            requireOpen();
            return holdBytes();
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the file was closed");
        }
    }

    /// Opens the anchor if there is none, so that the bytes can be reached after the file has lost
    /// its name.
    Anchor holdBytes() throws IOException {
        synchronized (openFiles) {
            Anchor held = anchor;
            if (held == null) {
                held = Anchor.open(path(), opening.writable(), openFiles.platform());
                anchor = held;
            }
            return held;
        }
    }

    private Path path() {
        return openFiles.root().path(presentName);
    }

    /// Says what has happened if the file is written, and was removed, replaced or truncated from
    /// outside.
    Optional<String> loss() {
        synchronized (openFiles) {
            Anchor held = anchor;
            return opening.writable() && named && held != null
                    ? identity.changeAt(path())
                            .or(() -> written.change(held::size))
                            .map(change -> openFiles.root().location().resolve(presentName) + " was " + change)
                    : Optional.empty();
        }
    }

    /// Closes the handles of a reader. Its next read opens the file again, as after an interrupt.
    void suspend() throws IOException {
        synchronized (openFiles) {
            if (!opening.writable()) {
                closeHandles();
                anchor = null;
            }
        }
    }

    void replacedBy(FileIdentity copy) {
        synchronized (openFiles) {
            identity = copy;
        }
    }

    void renamed(String to) {
        synchronized (openFiles) {
            presentName = to;
        }
    }

    void lostName() {
        synchronized (openFiles) {
            named = false;
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (openFiles) {
            if (closed) {
                return;
            }
            closed = true;
            openFiles.remove(presentName, this);
        }
        try {
            closeHandles();
        } catch (IOException e) {
            throw LinuxErrors.named(name, "close", e);
        }
    }

    /// Needs no monitor, because no handle is opened for a file that `openFiles` does not list.
    private void closeHandles() throws IOException {
        try (Closeable _ = anchor) {
            channel.close();
        }
    }
}
