package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/// The place where the store under test lies: a directory, or a small disk that a laboratory can
/// fill or damage. Confined to the laboratory's thread.
public interface Volume extends Closeable {
    /// Returns the directory of the store.
    Path data();

    /// Returns the log file of the server, which no fault touches.
    Path log();

    /// Empties the place for a new store.
    void renew() throws IOException;

    /// Keeps all files when this is closed, so that they can be examined.
    void keep();

    @Override
    void close() throws IOException;
}
