package dev.longboat.engine.internal.read;

import dev.longboat.api.CorruptionException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.base.UnreadableException;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.rows.Change;
import dev.longboat.rows.RowSource;
import dev.longboat.table.Interest;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.Optional;

/// The rows of a site without the damaged blocks of its tables. They serve only to find keys. The
/// updates of each key are then read from all rows, and passed by if that meets the damage. So
/// nothing wrong is told, and one block holds up no other. Immutable. Lifetime: borrows the set.
///
/// @param damaged is told of each table in which something is passed by
public record Salvage(TableSet set, Listener damaged) implements RowSource {
    /// Hears of damage that is passed by. Safe for concurrent use.
    public interface Listener {
        /// Notes one encounter with a damaged table.
        void passedBy(LiveTable table, DamagedFileException damage);
    }

    @Override
    public Optional<Change> find(byte[] storedKey, long revision) throws IOException {
        return set.find(storedKey, revision);
    }

    @Override
    public RowCursor cursor(Interest interest) throws IOException {
        return set.cursor(
                interest, table -> table.table().salvage(interest, damage -> damaged.passedBy(table, damage)));
    }

    /// Notes the damage that an update has met, which is then to be left out.
    ///
    /// @throws CorruptionException unless a table has rotted, as a failing disk may recover. Also
    ///     when the site cannot read its own name, because all updates would be left out
    public void passBy(CorruptionException failure) {
        if (!(failure.getCause() instanceof DamagedFileException damage)) {
            throw failure;
        }
        LiveTable rotten = set.tables().stream()
                .filter(table -> Table.nameOf(table.id()).equals(damage.file()))
                .findAny()
                .orElseThrow(() -> failure);
        damaged.passedBy(rotten, damage);
        try {
            var _ = find(SiteKeys.SELF.stored(), Long.MAX_VALUE);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Returns what a reading finds; empty if it is [passed by][#passBy].
    public <T> Optional<T> attempt(UnreadableException.Reading<Optional<T>> reading) throws IOException {
        try {
            return reading.read();
        } catch (DamagedFileException e) {
            passBy(new CorruptionException("a read failed: " + e.getMessage(), e));
        } catch (CorruptionException e) {
            passBy(e);
        }
        return Optional.empty();
    }
}
