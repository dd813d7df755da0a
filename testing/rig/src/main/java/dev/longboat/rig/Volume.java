package dev.longboat.rig;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The place where the store under test lies: a directory on the disk that measurements use, or a
/// small disk that a laboratory can fill or damage. Confined to the laboratory's thread.
public sealed class Volume implements Closeable permits LoopDisk {
    private final Scratch scratch = new Scratch();

    /// Returns the directory of the log, and of all that stays after [#keep].
    public Path directory() {
        return scratch.directory();
    }

    /// Returns the directory of the store.
    public Path data() {
        return directory().resolve("data");
    }

    /// Returns the usual settings for a server of this store. No fault touches its log.
    public ServerSettings settings() {
        return new ServerSettings(data(), directory().resolve("log"), Map.of(), List.of());
    }

    /// Empties the place for a new store.
    public void renew() throws IOException {
        Scratch.remove(data());
        Files.createDirectories(data());
    }

    /// Keeps all files when this is closed, so that they can be examined.
    public void keep() {
        scratch.keep();
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
