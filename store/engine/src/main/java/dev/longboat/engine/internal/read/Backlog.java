package dev.longboat.engine.internal.read;

import dev.longboat.engine.internal.lsm.Watcher;
import dev.longboat.engine.internal.space.SpaceGuard;
import dev.longboat.rows.RowSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Finds the changed keys for the passes ([CatchUp]) of one watch. The first pass reads the rows of
/// the range. If it has no memory for all that it finds, the rest goes through an [ExternalSort],
/// because passes that each read all rows would take quadratic time. The sort only saves time: if
/// its file fails or the disk runs short of space, the passes read the rows again.
///
/// Confined to one thread at a time, except [#close()] and [#isInTheWay()].
public final class Backlog implements AutoCloseable {
    private final Watcher watcher;
    private final SpaceGuard space;
    private final AtomicReference<@Nullable ExternalSort> sort = new AtomicReference<>();

    /// Whether the last pass over the rows had to leave changes to the next one.
    private boolean isLong;

    /// No sort is tried for revisions up to this one, because one has failed.
    private long failedThrough;

    /// Whether a sort takes copies of rows along. It does not after one has failed, perhaps for
    /// lack of space.
    private boolean copiesRows = true;

    public Backlog(Watcher watcher, SpaceGuard space) {
        this.watcher = watcher;
        this.space = space;
    }

    /// Does the next part of the work for a pass, which is about `rowsMax` rows.
    ///
    /// @return whether the pass is done
    public boolean step(CatchUp pass, RowSource set, int rowsMax) throws IOException {
        if (isLong && !pass.hasBegun() && pass.from() < pass.through() && pass.from() > failedThrough) {
            beginSort(pass);
        }
        ExternalSort sorted = sort.get();
        if (sorted != null) {
            try {
                if (!space.isPressed()) {
                    return sorted.step(pass, set, rowsMax);
                }
            } catch (UncheckedIOException _) {
                // The rows have all that the file had.
            }
            failedThrough = copiesRows ? failedThrough : sorted.through();
            copiesRows = false;
            close();
        }
        boolean done = pass.step(set, rowsMax);
        isLong = done && pass.hasOverflowed();
        return done;
    }

    private void beginSort(CatchUp pass) {
        isLong = false;
        ChangeScan scan = new ChangeScan(watcher, pass.from(), copiesRows);
        try {
            space.scratch().open().ifPresent(file -> sort.set(new ExternalSort(file, scan, pass)));
        } catch (IOException _) {
            // The next pass tries again, which costs next to nothing.
        }
    }

    /// Gives back the temporary file if it has no changes after this revision.
    public void told(long upTo) {
        ExternalSort sorted = sort.get();
        if (sorted != null && upTo >= sorted.through()) {
            close();
        }
    }

    /// Whether the next pass gets changes that an earlier one has found.
    public boolean hasSorted() {
        return sort.get() != null;
    }

    /// Whether it keeps a temporary file while the store needs the room.
    public boolean isInTheWay() {
        return sort.get() != null && space.isPressed();
    }

    /// Gives back the temporary file. Further passes begin again with the rows.
    @Override
    public void close() {
        ExternalSort sorted = sort.getAndSet(null);
        if (sorted != null) {
            sorted.close();
        }
    }
}
