package dev.longboat.engine.internal.compaction;

import dev.longboat.engine.internal.base.NumbersFile;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.PurgeMark;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/// Says when a store begins a vacuum by itself: when its [PurgeMark] is newer than the last vacuum
/// of this directory. Each vacuum writes all files anew, so a pause follows it that grows with the
/// store, and the purges of that time share the next one. Confined to the store-compaction thread,
/// except for [#marked].
final class VacuumSchedule {
    /// How much vacuums write in the long run, unless somebody asks for them.
    private static final long BYTES_PER_SECOND = 1 << 20;

    private static final long PAUSE_SECONDS_MIN = 10;
    private static final long RETRY_SECONDS_MIN = 60;

    private final ReclaimParts parts;
    private final NumbersFile file;
    private final boolean isOn;

    /// What was purged up to this revision is in no file.
    private long vacuumed;

    /// The revision of the store when the mark was last found to be old.
    private long checked;

    private long nextNanos;

    VacuumSchedule(ReclaimParts parts, boolean isOn) {
        this.parts = parts;
        this.isOn = isOn;
        this.file = new NumbersFile(parts.disk(), NumbersFile.VACUUM);
        this.vacuumed = file.read(1)
                .map(numbers -> numbers[0])
                .filter(revision -> revision <= parts.state().revision())
                .orElse(0L);
        this.nextNanos = parts.clock().monotonicNanos() + TimeUnit.SECONDS.toNanos(1);
    }

    long vacuumed() {
        return vacuumed;
    }

    /// Returns the revision of the last purge or erase; 0 if there is none, or damage hides it.
    long marked() throws IOException {
        try (TableSet set = parts.state().hold()) {
            return UnreadableException.unlessDamaged(() -> set.find(PurgeMark.KEY.stored(), Long.MAX_VALUE))
                    .map(row -> row.at().revision())
                    .orElse(0L);
        } catch (UnreadableException _) {
            return 0;
        }
    }

    boolean isDue() throws IOException {
        long revision = parts.state().revision();
        if (!isOn || revision == checked || parts.clock().monotonicNanos() - nextNanos < 0) {
            return false;
        }
        boolean isDue = marked() > vacuumed;
        checked = isDue ? 0 : revision;
        return isDue;
    }

    /// Notes the end of a vacuum that began at a revision.
    void ended(long revision, boolean isDone) throws IOException {
        if (isDone && marked() > vacuumed) {
            vacuumed = revision;
            file.write(revision);
        }
        long seconds = Math.max(
                isDone ? PAUSE_SECONDS_MIN : RETRY_SECONDS_MIN, parts.space().usedBytes() / BYTES_PER_SECOND);
        nextNanos = parts.clock().monotonicNanos() + TimeUnit.SECONDS.toNanos(seconds);
    }
}
