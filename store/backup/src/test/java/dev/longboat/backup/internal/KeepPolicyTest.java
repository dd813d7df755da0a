package dev.longboat.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// Which backups stay as time passes.
final class KeepPolicyTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private static IndexHeader at(long millis, boolean isSound) {
        return new IndexHeader(
                millis, "line", new UUID(0, 0), millis, millis, 0, isSound, 0, Optional.empty(), Optional.empty());
    }

    private static List<IndexHeader> kept(KeepPolicy policy, Duration every, int days) {
        List<IndexHeader> line = new ArrayList<>();
        for (long now = 0; now <= days * DAY; now += every.toMillis()) {
            line.add(at(now, true));
            line.removeAll(policy.expired(line, now));
        }
        return line;
    }

    @Test
    void age_staysRestorable_withFewBackups() {
        List<IndexHeader> line = kept(new KeepPolicy(1, Duration.ofDays(30)), Duration.ofMinutes(10), 40);

        assertThat(line.getFirst().takenMillis()).isBetween(9 * DAY, 10 * DAY);
        assertThat(line).hasSizeBetween(80, 90);
    }

    @Test
    void default_keepsADay_andTwentyFourBackups() {
        assertThat(kept(KeepPolicy.DEFAULT, Duration.ofSeconds(30), 2)
                        .getFirst()
                        .takenMillis())
                .isBetween(DAY - DAY / 24, DAY);
        assertThat(kept(KeepPolicy.DEFAULT, Duration.ofDays(1), 40)).hasSize(24);
    }

    @Test
    void stateBeforeALongRest_outlivesTheNextChange() {
        assertThat(new KeepPolicy(1, Duration.ofDays(1))
                        .expired(List.of(at(0, true), at(9 * DAY, true)), 9 * DAY + DAY / 2))
                .isEmpty();
    }

    @Test
    void backupsWithTheSameChanges_displaceOnlyOneEarlierState() {
        List<IndexHeader> line = new ArrayList<>();
        for (long entry : List.of(1L, 2L, 3L, 3L, 3L)) {
            var from = Optional.of(new IndexHeader.Provenance(1, 0, "", 0, 1, entry, 0));
            line.add(new IndexHeader(
                    line.size() + 1, "line", new UUID(0, 0), entry, 0, 0, true, 0, from, Optional.empty()));
        }
        line.removeAll(new KeepPolicy(2, Duration.ZERO).expired(line, 0));

        assertThat(line).extracting(IndexHeader::number).containsExactly(2L, 4L, 5L);
    }

    @Test
    void count_sparesTheNewestSoundBackup() {
        assertThat(new KeepPolicy(1, Duration.ZERO)
                        .expired(List.of(at(1, true), at(2, true), at(3, false), at(4, false)), 4))
                .containsExactly(at(3, false), at(1, true));
    }
}
