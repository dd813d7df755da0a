package dev.longboat.engine.internal.inspect;

import dev.longboat.api.Finding;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.SyncKind;
import dev.longboat.disk.WriteMode;
import dev.longboat.engine.internal.base.Failures;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Explains the state of a store that is not open, in plain words, and repairs it on request. A
/// repair only does what is safe: it deletes files that belong to nothing and cuts off the
/// unfinished end of the journal. It never touches durable data. While any durable data is damaged,
/// it changes nothing, because what looks like a leftover may then be all that remains of it.
///
/// Confined to the thread that calls it.
public final class StoreDoctor {
    private StoreDoctor() {}

    /// Examines a directory.
    ///
    /// @param repair whether to make the safe repairs
    /// @param out receives the lines of the report
    /// @return what was found before any repair
    /// @throws dev.longboat.api.StoreLockedException when the store is open
    /// @throws StoreFormatException when the directory holds no store, or is that of a node and
    ///     is to be repaired
    /// @throws dev.longboat.api.StoreFailedException when the directory cannot be read, or a repair
    ///     failed
    public static StoreReport examine(Path directory, boolean repair, Consumer<String> out) {
        LinuxDisk disk = LinuxDisk.at(directory);
        if (repair) {
            disk.warnIfOfAnotherUser();
        }
        try {
            return examine(disk, repair, out);
        } catch (NoSuchFileException e) {
            throw new StoreFormatException(directory + ": there is no such directory", e);
        } catch (IOException e) {
            throw Failures.ofOpen(e);
        }
    }

    /// Examines the store in the root of any disk.
    public static StoreReport examine(Disk disk, boolean repair, Consumer<String> out) throws IOException {
        if (repair && NodeLayout.isOn(disk)) {
            throw new ForeignFormatException(disk + " belongs to a node of a cluster, which is examined but not"
                    + " repaired: its next start does all that a repair would do");
        }
        try (Closeable _ = repair ? disk.lock(DataDirectory.LOCK) : StoreVerifier.lock(disk)) {
            StoreReport report = StoreVerifier.verify(disk, line -> out.accept("read    " + line));
            report.findings().forEach(finding -> tell(finding, out));
            out.accept(summary(report));
            if (repair) {
                repair(disk, report, out);
            }
            return report;
        }
    }

    private static void tell(Finding finding, Consumer<String> out) {
        String kind = switch (finding.kind()) {
            case DAMAGE -> "DAMAGE  ";
            case TAIL -> "tail    ";
            case LEFTOVER -> "left    ";
            case STRANGER -> finding.isOlderFormat() ? "note    " : "strange ";
        };
        out.accept(kind + finding.file() + (finding.offset() > 0 ? " from byte " + finding.offset() : "") + ": "
                + finding.problem());
        if (!finding.keys().isEmpty()) {
            out.accept("        keys: " + finding.keys());
        }
        out.accept("        " + finding.advice());
    }

    private static String summary(StoreReport report) {
        String read = report.segments() + " segments, " + report.tables() + " tables, " + report.rows() + " rows, "
                + report.values() + " values";
        return report.isSound()
                ? "sound   " + read + ", at revision " + report.revision()
                : "damaged; whole are " + read;
    }

    private static void repair(Disk disk, StoreReport report, Consumer<String> out) throws IOException {
        if (!report.isSound()) {
            out.accept("nothing was repaired: while something is damaged, leftovers may be what is left of it");
            return;
        }
        boolean repaired = false;
        for (Finding finding : report.findings()) {
            switch (finding.kind()) {
                case LEFTOVER -> out.accept(remove(disk, finding.file()));
                case TAIL -> out.accept(cut(disk, finding.file(), finding.offset()));
                case DAMAGE, STRANGER -> {}
            }
            repaired |= finding.kind() != Finding.Kind.STRANGER;
        }
        if (!repaired) {
            out.accept("nothing was to be repaired");
        }
    }

    /// Deletes a file, and returns the line for the report.
    private static String remove(Disk disk, String file) throws IOException {
        disk.delete(file);
        disk.syncDirectory(file.contains("/") ? file.substring(0, file.lastIndexOf('/')) : "");
        return "removed " + file;
    }

    /// Cuts off the end of a file, and returns the line for the report. A file with a second hard
    /// link is left as it is, because both names share the bytes.
    private static String cut(Disk disk, String file, long end) throws IOException {
        if (disk.linkCount(file) > 1) {
            return "kept    " + file + ": it has a second name";
        }
        try (DiskFile segment = disk.openToWrite(file, WriteMode.BUFFERED)) {
            segment.truncate(end);
            segment.sync(SyncKind.FULL);
        }
        return "cut     " + file + " at byte " + end;
    }
}
