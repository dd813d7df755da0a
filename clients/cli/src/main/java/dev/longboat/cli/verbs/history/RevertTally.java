package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Reverted;
import java.util.List;

/// Counts what a plan of the client does with its keys. Confined to the main thread.
final class RevertTally {
    private long created;
    private long changed;
    private long deleted;
    private long unchanged;
    private LeftAlone left = LeftAlone.NONE;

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
    void leave(Key key, LeftKey.Reason reason) {
        leave(LeftAlone.of(List.of(new LeftKey(key, reason))));
    }

    void leave(LeftAlone keys) {
        left = left.plus(keys);
    }

    Reverted reverted(long change, long revision) {
        return new Reverted(change, revision, created, changed, deleted, unchanged, left);
    }
}
