package dev.longboat.server.backup;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.Randomness;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `RUNS` of a single server. Each run that takes backups draws an id, which they carry,
/// and the next start notes the revision that the run has reached in this directory. So a directory
/// that was rolled back knows that it lacks a backup's changes, whatever it has written or trimmed
/// since. Confined to one thread.
///
/// ```
/// Longboat runs
/// format 1
/// inode 1835017                  of IDENTITY, when this file was made; a copy has another
/// run 5c1f0a9e33d07b42 4711      the last revision is 2^63 - 1 until the next start
/// crc32c 89abcdef
/// ```
public final class RunsFile {
    private static final String TITLE = "Longboat runs\nformat 1\n";
    private static final Pattern HEADER = Pattern.compile(TITLE + "inode (-?\\d{1,19})\n");
    private static final Pattern RUN = Pattern.compile("run ([0-9a-f]{16}) (\\d{1,19})\n");
    private static final int RUNS_MAX = 1000;
    private static final int BYTES_MAX = 64 << 10;
    private static final long OPEN = Long.MAX_VALUE;

    private final Disk disk;
    private final long inode;
    private final long firstInode;
    private final SequencedMap<Long, Long> ends = new LinkedHashMap<>();
    private long current;

    /// Reads the file. One that is missing or damaged knows no run.
    RunsFile(Path data) throws IOException {
        this.disk = LinuxDisk.at(data);
        this.inode = (Long) Files.getAttribute(data.resolve(DataDirectory.IDENTITY), "unix:ino");
        String body = disk.exists(DataDirectory.RUNS)
                ? SealedText.bodyOf(SealedText.read(disk, DataDirectory.RUNS, BYTES_MAX))
                        .orElse("")
                : "";
        Matcher header = HEADER.matcher(body);
        this.firstInode = header.lookingAt() ? Long.parseLong(header.group(1)) : inode;
        RUN.matcher(body)
                .results()
                .forEach(run -> ends.put(HexFormat.fromHexDigitsToLong(run.group(1)), Long.parseLong(run.group(2))));
    }

    /// Notes where the last run has ended. Every start does so, also one without `--backup-to`.
    public static void endLastRun(Path data, long revision) {
        try {
            RunsFile runs = new RunsFile(data);
            if (runs.ends.isEmpty() && runs.disk.exists(DataDirectory.RUNS)) {
                BackupLog.LOGGER.log(
                        Level.WARNING,
                        data.resolve(DataDirectory.RUNS) + " is damaged, so scheduled backups begin a new line");
            }
            if (runs.ends.containsValue(OPEN)) {
                runs.ends.replaceAll((_, end) -> Math.min(end, revision));
                runs.write();
            }
        } catch (IOException e) {
            BackupLog.LOGGER.log(Level.WARNING, "the end of the last run cannot be noted: " + FileErrors.describe(e));
        }
    }

    /// Returns what the name of its line ends with: nothing, unless the directory is a copy.
    String lineSuffix() {
        return inode == firstInode ? "" : "-" + Long.toHexString(inode);
    }

    /// Whether this directory has what a run had at a revision.
    boolean has(long run, long revision) {
        return run == 0 || ends.getOrDefault(run, 0L) >= revision;
    }

    /// Returns the id of this run, which is durable by then; 0 while the disk is full, because that
    /// must not stop backups.
    long current() throws IOException {
        if (current == 0) {
            long id = Randomness.system().nextLong() | 1;
            ends.put(id, OPEN);
            try {
                write();
                current = id;
            } catch (DiskFullException _) {
                ends.remove(id);
            }
        }
        return current;
    }

    private void write() throws IOException {
        while (ends.size() > RUNS_MAX) {
            ends.pollFirstEntry();
        }
        StringBuilder body = new StringBuilder(TITLE + "inode " + firstInode + "\n");
        ends.forEach((run, end) -> body.append("run " + HexFormat.of().toHexDigits(run) + " " + end + "\n"));
        SealedText.write(disk, DataDirectory.RUNS, SealedText.of(body.toString()));
        disk.syncDirectory("");
    }
}
