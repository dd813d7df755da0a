package dev.longboat.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Shows which rows of a key outlive a merge. The key changes at each revision from 1 on.
final class HistoryFilterTest {
    private static final byte[] KEY = {1, 'k'};
    private static final int ALL = Integer.MAX_VALUE;

    private boolean isBottom = true;
    private long removalAbove;

    @Test
    void withoutAHorizon_everyRowStays() throws IOException {
        assertThat(merged(Reach.UNLIMITED, put(3), delete(2), put(1))).containsExactly(3L, 2L, 1L);
    }

    @Test
    void versionThatIsSeenAtTheHorizon_isTheOldestThatStays() throws IOException {
        assertThat(merged(new Reach(2, ALL), put(3), put(2), put(1))).containsExactly(3L, 2L);
        assertThat(merged(new Reach(9, ALL), put(3), put(2), put(1))).containsExactly(3L);
    }

    @Test
    void versionThatAnEraseElsewhereMayUncover_stays() throws IOException {
        removalAbove = 3;
        assertThat(merged(new Reach(9, ALL), put(2), put(1))).containsExactly(2L, 1L);
    }

    @Test
    void deleteAtTheHorizon_stays() throws IOException {
        assertThat(merged(new Reach(2, ALL), put(3), delete(2), put(1))).containsExactly(3L, 2L);
    }

    @Test
    void limitOfVersions_keepsTheNewest() throws IOException {
        assertThat(merged(new Reach(0, 2), put(3), put(2), put(1))).containsExactly(3L, 2L);
    }

    @Test
    void removal_takesOnlyItsRange() throws IOException {
        Change erase = new Change.Removal(new Moment(4, 0, 3, 4, 3, 4), 2, 2);
        assertThat(merged(Reach.UNLIMITED, erase, put(3), put(2), put(1))).containsExactly(4L, 3L, 1L);
    }

    @Test
    void deletedKey_keepsOneRow_unlessItIsDroppedAtTheBottom() throws IOException {
        assertThat(merged(new Reach(9, ALL), delete(2), put(1))).containsExactly(2L);
        assertThat(merged(new Reach(9, ALL, 9), delete(2), put(1))).isEmpty();
        isBottom = false;
        assertThat(merged(new Reach(9, ALL, 9), delete(2), put(1))).containsExactly(2L);
    }

    private List<Long> merged(Reach reach, Change... rows) throws IOException {
        List<Long> kept = new ArrayList<>();
        HistoryFilter filter = new HistoryFilter(
                reach,
                isBottom,
                false,
                _ -> removalAbove,
                (_, row, _) -> kept.add(row.at().revision()));
        for (Change row : rows) {
            filter.row(KEY, row);
        }
        filter.end();
        return kept;
    }

    private static Change put(long revision) {
        return new Change.Put(at(revision), 1, revision, 0, new Stored.Inline(new byte[1]));
    }

    private static Change delete(long revision) {
        return new Change.Delete(at(revision));
    }

    private static Moment at(long revision) {
        return new Moment(revision, 0, revision, revision, revision - 1, 0);
    }
}
