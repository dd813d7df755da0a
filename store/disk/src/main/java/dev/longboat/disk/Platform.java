package dev.longboat.disk;

import java.io.IOException;

/// The operating system, which decides how bytes are made durable (D1). Immutable.
///
/// | system | a durable write | a sync |
/// |---|---|---|
/// | Linux | `O_DIRECT` and `O_DSYNC` | `fdatasync` or `fsync` |
/// | macOS | a buffered write and a sync | `fcntl(F_FULLFSYNC)` |
/// | any other | refused | refused |
///
/// On macOS, `fsync` and `O_DSYNC` leave the bytes in the drive's cache. Of Java's calls, only
/// `force` of a channel ends in `F_FULLFSYNC` there; `FileDescriptor.sync` is a plain `fsync`.
///
/// @param name as in the system property `os.name`
record Platform(String name) {
    static final Platform LINUX = new Platform("Linux");
    static final Platform MACOS = new Platform("Mac OS X");
    static final Platform HERE = new Platform(System.getProperty("os.name"));

    /// Whether `fsync` and `O_DSYNC` flush the drive's cache.
    boolean fsyncIsDurable() {
        return equals(LINUX);
    }

    /// Throws unless it is known how to make files and their names durable on this system.
    void requireSupported() throws IOException {
        if (!equals(LINUX) && !equals(MACOS)) {
            throw new IOException("Longboat cannot make writes durable on " + name + ", so it keeps no data there:"
                    + " run the store on Linux or macOS, or in a Linux virtual machine, and connect with the Java"
                    + " client, which runs everywhere");
        }
    }
}
