package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What the events so far have taken from a store by right. A use excuses nothing else. Confined to
/// one thread at a time.
final class Fate {
    private final Set<Round> lostRounds = new HashSet<>();
    private final List<String> losses = new ArrayList<>();
    private long horizon;
    private long switchedAt;
    private int jumps;

    /// The store has gone back to a backup from before a round.
    void lose(Round round) {
        lostRounds.add(round);
    }

    boolean isLost(Round round) {
        return lostRounds.contains(round);
    }

    /// A salvage has reported these lines.
    void report(List<String> lines) {
        losses.addAll(lines);
    }

    /// Returns whether a salvage has said that the newest value of a key is lost.
    boolean isNamed(String key) {
        return losses.stream().anyMatch(line -> line.matches("(LOST|OUTDATED) .*") && line.contains(key));
    }

    /// Returns whether a salvage has said that an earlier version of a key is lost.
    boolean hasLostHistory(String key) {
        return losses.stream().anyMatch(line -> line.startsWith("HISTORY ") && line.contains(key));
    }

    void trimTo(long revision) {
        horizon = revision;
    }

    boolean isTrimmed(long revision) {
        return revision < horizon;
    }

    /// Longboat has taken the place of etcd at a revision.
    void switchAt(long revision) {
        switchedAt = revision;
    }

    /// Returns that revision, or 0.
    long switchedAt() {
        return switchedAt;
    }

    /// The store has skipped revisions.
    void jump() {
        jumps++;
    }

    int jumps() {
        return jumps;
    }

    /// Fails unless a key has the value that a round wrote, or lacks it by right.
    void check(Cell cell, Round round, String key, Optional<String> found, String written) {
        if (isLost(round)) {
            assertThat(found).as(key).isEmpty();
            cell.refused(Reason.AFTER_THE_BACKUP);
        } else if (isNamed(key) && found.isEmpty()) {
            cell.refused(Reason.NAMED_LOSS);
        } else {
            assertThat(found).as(key).contains(written);
        }
    }
}
