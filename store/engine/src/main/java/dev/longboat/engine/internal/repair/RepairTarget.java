package dev.longboat.engine.internal.repair;

import dev.longboat.manifest.ManifestState;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/// The store whose files a [FileRepair] replaces. Confined to one thread at a time.
interface RepairTarget extends Closeable {
    /// Returns the tables and segments that are known or suspected to be damaged.
    List<String> suspects() throws IOException;

    /// Ends the writing of a file if that is possible, and returns the live files.
    ManifestState seal(String file) throws IOException;

    /// Gives a good copy the name of a file, unless the store no longer needs that.
    void replace(String file, String copy) throws IOException;

    /// Notes that a file has been read to its end without a fault.
    void noteSound(String file) throws IOException;
}
