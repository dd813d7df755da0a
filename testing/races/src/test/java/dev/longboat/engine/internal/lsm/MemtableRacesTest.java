package dev.longboat.engine.internal.lsm;

import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import dev.longboat.races.Interleavings;
import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Test;

/// One thread adds rows to a [Memtable] and then publishes their revision. Other threads read the
/// revision and then the rows at that revision. They see all rows of a revision or none.
///
/// The test itself adds and publishes in this order, as [AppliedState#apply] does.
public final class MemtableRacesTest {
    private static final byte[] LEFT = "left".getBytes(StandardCharsets.UTF_8);
    private static final byte[] RIGHT = "right".getBytes(StandardCharsets.UTF_8);

    private final Memtable memtable = new Memtable(new SegmentPins().pin());
    private volatile long revision;

    @Operation(nonParallelGroup = "journal")
    public void putLeft() {
        long next = revision + 1;
        memtable.add(LEFT, put(next));
        revision = next;
    }

    @Operation(nonParallelGroup = "journal")
    public void putBoth() {
        long next = revision + 1;
        memtable.add(LEFT, put(next));
        memtable.add(RIGHT, put(next));
        revision = next;
    }

    /// Returns the revisions of the newest changes of both keys, with 0 for a key without changes.
    @Operation
    public List<Long> read() throws IOException {
        long view = revision;
        return List.of(find(LEFT, view), find(RIGHT, view));
    }

    /// Returns how many rows a cursor finds at the newest revision or below it.
    @Operation
    public long walk() throws IOException {
        long view = revision;
        long met = 0;
        MemtableCursor cursor = memtable.cursor();
        for (cursor.seekFirst(); cursor.valid(); cursor.next()) {
            met += cursor.revision() <= view ? 1 : 0;
        }
        return met;
    }

    private long find(byte[] key, long view) throws IOException {
        Optional<Change> found = Optional.ofNullable(memtable.find(new Probe(key, view, true)));
        return found.map(change -> change.at().revision()).orElse(0L);
    }

    private static Change put(long revision) {
        Moment at = new Moment(revision, 0, revision, revision, revision - 1, 0);
        return new Change.Put(at, 1, revision, 0, new Stored.Inline(new byte[] {1}));
    }

    @Test
    void anyInterleaving_showsWholeRevisions() {
        // Lincheck cannot follow a view of a byte array. MemtableStress races inside these methods.
        new Interleavings(2, 2, 1)
                .check(
                        MemtableRacesTest.class,
                        forClasses(
                                        "dev.longboat.table.Layouts",
                                        "dev.longboat.table.KeyPrefix",
                                        RowArena.class.getName())
                                .allMethods()
                                .ignore());
    }
}
