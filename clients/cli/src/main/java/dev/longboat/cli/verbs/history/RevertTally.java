package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.Reverted;
import java.util.ArrayList;
import java.util.List;

/// Counts what a [ClientRevert] does with its keys. Confined to the main thread.
final class RevertTally {
    private static final int NAMED_MAX = 10;

    private final List<Key> named = new ArrayList<>();
    private long created;
    private long changed;
    private long deleted;
    private long unchanged;
    private long left;

    void count(RevertPlan.Step step) {
        if (step.isDelete()) {
            deleted++;
        } else if (step.revision() == 0) {
            created++;
        } else {
            changed++;
        }
    }

    /// Counts a key that is as it should be.
    void keep() {
        unchanged++;
    }

    /// Counts a key that differs, and is not written.
    void leave(Key key) {
        if (++left <= NAMED_MAX) {
            named.add(key);
        }
    }

    Reverted reverted(long revision) {
        return new Reverted(revision, created, changed, deleted, unchanged, left, named);
    }
}
