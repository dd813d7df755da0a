package dev.longboat.backup.internal;

import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.SealedText;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/// The file `RUNS`, by which a data directory knows its own history, whatever has been trimmed. It
/// is rolled back and cloned with the directory. Confined to one thread at a time.
///
/// ```
/// Longboat runs
/// format 1
/// inode 1835017                  of IDENTITY at the first scheduled backup; a copy has another
/// run 5c1f0a9e33d07b42 4711      this opening has given out backups up to this revision
/// start 000001a0c0ffee00 4700    the cluster had no higher revision before this time
/// crc32c 89abcdef
/// ```
public final class RunsFile {
    private static final System.Logger LOGGER = new ShutdownLogger("dev.longboat.engine");
    private static final String TITLE = "Longboat runs\nformat 1\n";
    private static final Pattern HEADER = Pattern.compile(TITLE + "inode (-?\\d{1,19})\n");
    private static final Pattern LINE = Pattern.compile("(run|start) ([0-9a-f]{16}) (\\d{1,19})\n");
    private static final int LINES_MAX = 1000;
    private static final int BYTES_MAX = 128 << 10;

    private final Disk disk;
    private final SequencedMap<Long, Long> runs = new LinkedHashMap<>();
    private final SequencedMap<Long, Long> starts = new LinkedHashMap<>();
    private long inode;
    private boolean isDurable = true;

    /// Reads the file. One that is missing or damaged knows no run.
    public RunsFile(Disk disk) throws IOException {
        this.disk = disk;
        if (!disk.exists(DataDirectory.RUNS)) {
            return;
        }
        String body = SealedText.bodyOf(SealedText.read(disk, DataDirectory.RUNS, BYTES_MAX))
                .orElse("");
        if (body.isEmpty()) {
            LOGGER.log(Level.WARNING, "RUNS in " + disk + " is damaged, so no earlier backup is replaced");
        }
        HEADER.matcher(body).results().forEach(header -> inode = Long.parseLong(header.group(1)));
        LINE.matcher(body)
                .results()
                .forEach(line -> (line.group(1).equals("run") ? runs : starts)
                        .put(HexFormat.fromHexDigitsToLong(line.group(2)), Long.parseLong(line.group(3))));
    }

    /// Returns the inode that was named first. It is stored with the next run.
    public long firstInode(long current) {
        if (inode == 0) {
            inode = current;
            isDurable = false;
        }
        return inode;
    }

    /// Returns the highest revision of a backup that this directory has given out; 0 for none.
    public long highestGiven() {
        return runs.values().stream().reduce(0L, Math::max);
    }

    /// Whether this directory has given out a backup.
    public boolean hasGiven(BackupMark backup) {
        return runs.getOrDefault(backup.run(), 0L) >= backup.revision();
    }

    /// Whether the cluster was behind a backup at a start after its last commit.
    public boolean hasStartedBehind(BackupMark backup) {
        return starts.entrySet().stream()
                .anyMatch(start -> start.getKey() > backup.commitMillis() && start.getValue() < backup.revision());
    }

    /// Forgets what lies above a revision, in case the other files are older than this one.
    public void limitTo(long revision) {
        if (runs.values().stream().anyMatch(given -> given > revision)) {
            runs.replaceAll((_, given) -> Math.min(given, revision));
            write();
        }
    }

    /// Notes a backup, and returns whether that is durable. A full disk must not stop backups.
    public boolean noteBackup(long run, long revision) {
        if (!isDurable || runs.getOrDefault(run, 0L) < revision) {
            runs.merge(run, revision, Math::max);
            write();
        }
        return isDurable;
    }

    /// Notes the newest revision before a time.
    public void noteStart(long millis, long revision) {
        starts.merge(millis, revision, Math::min);
        write();
    }

    private void write() {
        String body = TITLE + "inode " + inode + "\n" + newestLines("run", runs) + newestLines("start", starts);
        try {
            SealedText.write(disk, DataDirectory.RUNS, SealedText.of(body));
            disk.syncDirectory("");
            isDurable = true;
        } catch (IOException e) {
            LOGGER.log(isDurable ? Level.WARNING : Level.DEBUG, "RUNS cannot be written: " + FileErrors.describe(e));
            isDurable = false;
        }
    }

    private static String newestLines(String kind, SequencedMap<Long, Long> revisions) {
        StringBuilder lines = new StringBuilder();
        revisions.entrySet().stream()
                .skip(Math.max(0, revisions.size() - LINES_MAX))
                .forEach(it -> lines.append(
                        kind + " " + HexFormat.of().toHexDigits(it.getKey()) + " " + it.getValue() + "\n"));
        return lines.toString();
    }
}
