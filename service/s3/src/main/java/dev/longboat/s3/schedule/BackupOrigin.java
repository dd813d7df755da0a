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
/// the thread of the [BackupSchedule], but for [#store] and [#others].
public interface BackupOrigin {
    /// How many voters of its cluster go on running when this server stops.
    enum Others {
        NONE,
        MINORITY,
        MAJORITY
    }

    Store store();

    /// Returns the name of its line, which all nodes of a cluster share.
    String series() throws IOException;

    /// Returns what its backups call their writer.
    default String name() {
        return "server";
    }

    /// Returns the name under which its cluster has claimed the destination before it was founded.
    default String founder() {
        return "";
    }

    /// Tells people where it runs.
    default String address() {
        return name();
    }

    /// Names this machine and a directory. No name server is asked.
    static String addressOf(Path data) {
        String machine;
        try {
            machine = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException _) {
            machine = System.getenv().getOrDefault("COMPUTERNAME", "localhost");
        }
        return machine + ":" + data.toAbsolutePath().normalize();
    }

    /// Asks the other nodes. This node must have told them that it stops, so that of several which
    /// stop at once, at least the last one knows that it leaves no majority.
    default Others others() {
        return Others.NONE;
    }

    /// Whether so many other nodes stop that no majority will be left.
    default boolean isLosingMajority() {
        return false;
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
                series = seriesOf(node) + (isCopy ? "-" + Long.toHexString(inode) : "");
            }
            return series;
        }

        static String seriesOf(long node) {
            return "server-" + HexFormat.of().toHexDigits(node);
        }

        @Override
        public String address() {
            return addressOf(data);
        }

        @Override
        public int host() throws IOException {
            return hostOf(data);
        }
    }
}
