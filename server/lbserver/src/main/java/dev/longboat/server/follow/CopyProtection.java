package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.access.WriteFilter;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.server.config.FollowConfig;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The rule of `--follow-protect`: until the import is finished, only an import may change a copied
/// key or the checkpoint. It reads the store only for other writes to these keys, and no longer
/// once it has seen the finish. Safe for concurrent use.
final class CopyProtection implements WriteFilter.Rule {
    private final Store store;
    private final ByteString prefix;
    private final Key checkpoint;
    private final Key lock;
    private final List<KeyRange> guarded;
    private final String why;
    private volatile boolean isFinished;

    CopyProtection(Store store, FollowConfig config) {
        this.store = store;
        this.prefix = ByteString.copyFromUtf8(config.prefix());
        CopiedKeys keys = new CopiedKeys(prefix);
        this.checkpoint = Key.of(keys.checkpoint().toByteArray());
        this.lock = Key.of(keys.lock().toByteArray());
        this.guarded = Stream.concat(keys.within(KeyRange.all()).stream(), Stream.of(KeyRange.only(checkpoint)))
                .toList();
        this.why = "this would change the live copy of etcd and end its recording, so --follow-protect refuses it."
                + " Write to etcd instead; undo and revert do so with --in-etcd"
                + (config.writesBack() ? "" : " if the server has --follow-write");
    }

    @Override
    public Optional<String> refusal(Transaction transaction) {
        return refusedIf(!isFinished && !isOfImport(transaction) && changesCopy(transaction));
    }

    @Override
    public Optional<String> refusal(KeyRange keys) {
        return refusedIf(!isFinished && isGuarded(keys));
    }

    /// A store with keys but no checkpoint records nothing, as may be so after a switch.
    private Optional<String> refusedIf(boolean changesCopy) {
        if (changesCopy && status().isAt(Checkpoint.Stage.FINISHED)) {
            isFinished = true;
        }
        return changesCopy && !isFinished && (hasBegun() || !hasGuardedKey(KeyRange.all()))
                ? Optional.of(why)
                : Optional.empty();
    }

    private CopyStatus status() {
        return new EngineStore(store).localStatus(prefix);
    }

    /// An import puts the checkpoint on the condition that it holds the lock. A file that was
    /// exported from a copy has the checkpoint too, but would also put the lock.
    private boolean isOfImport(Transaction transaction) {
        return puts(transaction, checkpoint)
                && !puts(transaction, lock)
                && transaction.otherwise().isEmpty()
                && transaction.conditions().stream().anyMatch(it -> it.keys().equals(KeyRange.only(lock)));
    }

    private static boolean puts(Transaction transaction, Key key) {
        return transaction.then().stream()
                .anyMatch(it -> it instanceof Operation.Put put && put.key().equals(key));
    }

    private boolean changesCopy(Transaction transaction) {
        return Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
                .anyMatch(this::changesCopy);
    }

    /// Removing only past versions, as of a leaked password, does not disturb the recording.
    private boolean changesCopy(Operation operation) {
        return switch (operation) {
            case Operation.Write it -> isGuarded(KeyRange.only(it.key()));
            case Operation.Delete it -> isGuarded(it.keys()) && hasBegun();
            case Operation.Purge it -> isGuarded(it.keys()) && hasBegun() && hasGuardedKey(it.keys());
            case Operation.Erase it -> isGuarded(KeyRange.only(it.key())) && hasBegun() && isNewest(it);
            case Operation.Nested it -> changesCopy(it.transaction());
            case Operation.Trim _, Operation.TrimBefore _, Operation.Grant _, Operation.Revoke _ -> false;
            case Operation.Get _, Operation.Range _, Operation.Count _ -> false;
        };
    }

    private boolean isGuarded(KeyRange keys) {
        return guarded.stream().anyMatch(keys::overlaps);
    }

    /// A copy begins only where there are no keys, so until then they can be deleted.
    private boolean hasBegun() {
        return status().stored().isPresent();
    }

    private boolean hasGuardedKey(KeyRange keys) {
        return new EngineStore(store).hasLocalKey(keys, guarded);
    }

    private boolean isNewest(Operation.Erase erase) {
        try (Snapshot now = store.localSnapshot(View.NEWEST)) {
            return now.get(erase.key())
                    .filter(it -> it.version().revision() == erase.revision())
                    .isPresent();
        }
    }
}
