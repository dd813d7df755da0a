package dev.longboat.engine.internal.lsm;

import dev.longboat.rows.Change;
import dev.longboat.rows.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/// Two threads have the rows of a [Memtable] put in order, while one of them adds more rows than
/// its first arrays hold. Each walks all rows of the revision that it has seen, once and in order.
@JCStressTest
@Outcome(id = "24, 1, 4", expect = Expect.ACCEPTABLE, desc = "read before the second revision was published")
@Outcome(id = "24, 2, 24", expect = Expect.ACCEPTABLE, desc = "read after it")
@Outcome(expect = Expect.FORBIDDEN, desc = "a row was missed, met twice or out of order")
@State
public class MemtableOrderStress {
    private final Memtable memtable = new Memtable(new SegmentPins().pin());
    private volatile int revision;

    public MemtableOrderStress() {
        add(0, 4, 1);
    }

    @Actor
    public void journal(III_Result met) {
        add(4, 24, 2);
        met.r1 = walk(2);
    }

    @Actor
    public void reader(III_Result met) {
        int view = revision;
        met.r2 = view;
        met.r3 = walk(view);
    }

    private void add(int from, int to, int next) {
        for (int i = from; i < to; i++) {
            memtable.add(new byte[] {1, (byte) (i * 7 % 24)}, new Change.Delete(new Moment(next, i, 1, 1, 0, 0)));
        }
        revision = next;
    }

    /// Returns how many rows a view sees, or -1 if they are out of order.
    private int walk(int view) {
        int met = 0;
        int last = -1;
        try (MemtableCursor rows = memtable.cursor()) {
            for (rows.seekFirst(); rows.valid(); rows.next()) {
                if (rows.key()[1] <= last) {
                    return -1;
                }
                last = rows.key()[1];
                met += rows.revision() <= view ? 1 : 0;
            }
            return met;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
