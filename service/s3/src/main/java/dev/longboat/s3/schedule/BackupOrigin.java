package dev.longboat.s3.schedule;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.internal.Platform;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.core.StoreImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;

/// The server whose store is backed up. The defaults are those of one that is alone. Confined to
/// the thread of the [BackupSchedule], but for [#store].
public interface BackupOrigin {
    Store store();

    /// Returns the name of its line, which all nodes of a cluster share.
    String series() throws IOException;

    /// Returns what its backups call their writer.
    default String name() {
        return "server";
    }

    default boolean isLeading() {
        return true;
    }

    /// Whether another node answers now.
    default boolean reaches(String node) {
        return false;
    }

    /// Returns a number that a restart of the server keeps, and a clone of its disk does not.
    default int host() throws IOException {
        return 0;
    }

    /// A clone has the name and the ids of its machine too, so only the boot tells them apart.
    static int hostOf(Path data) throws IOException {
        Path boot = Path.of("/proc/sys/kernel/random/boot_id");
        return Objects.hash(
                Files.isReadable(boot) ? Files.readAllLines(boot) : "",
                Platform.here().numbersOf(data).device(),
                data.toRealPath().toString());
    }

    /// A single server. A restore gives its store another node number.
    public final class OfServer implements BackupOrigin {
        private final Store store;
        private final Path data;
        private String series = "";

        public OfServer(Store store, Path data) {
            this.store = store;
            this.data = data;
        }

        @Override
        public Store store() {
            return store;
        }

        @Override
        public String series() throws IOException {
            if (series.isEmpty()) {
                long node = DataDirectory.identityOn(LinuxDisk.at(data))
                        .orElseThrow()
                        .node();
                long inode = Platform.here()
                        .numbersOf(data.resolve(DataDirectory.IDENTITY))
                        .inode();
                boolean isCopy = new StoreImages(store.core()).firstInode(inode) != inode;
                series = "server-" + HexFormat.of().toHexDigits(node) + (isCopy ? "-" + Long.toHexString(inode) : "");
            }
            return series;
        }

        @Override
        public int host() throws IOException {
            return hostOf(data);
        }
    }
}
