package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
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

/// The keys of one live copy, which only an import may change until it is finished. It reads the
/// store only for other writes to these keys. Safe for concurrent use.
final class CopyProtection {
    private final Store store;
    private final ByteString prefix;
    private final Key checkpoint;
    private final List<KeyRange> guarded;

    /// The settings with which this server makes the copy; empty if `lbclient` makes it.
    private final Optional<FollowConfig> config;

    CopyProtection(Store store, ByteString prefix, Optional<FollowConfig> config) {
        this.store = store;
        this.prefix = prefix;
        this.config = config;
        CopiedKeys keys = new CopiedKeys(prefix);
        this.checkpoint = Key.of(keys.checkpoint().toByteArray());
        this.guarded = Stream.concat(keys.within(KeyRange.all()).stream(), Stream.of(KeyRange.only(checkpoint)))
                .toList();
    }

    /// A delete of the checkpoint alone gives up a copy that the server does not make itself.
    boolean refuses(Transaction transaction) {
        boolean givesUp = config.isEmpty()
                && transaction.otherwise().isEmpty()
                && transaction.then().equals(List.of(new Operation.Delete(KeyRange.only(checkpoint))));
        return !givesUp && changesCopy(transaction) && isUnfinished();
    }

    boolean refuses(KeyRange keys) {
        return isGuarded(keys) && isUnfinished();
    }

    String why() {
        return "these keys are an unfinished live copy of etcd: a change would not reach etcd, and no copied key"
                + " expires here. Write to etcd instead; undo and revert do so with --in-etcd"
                + (config.filter(FollowConfig::writesBack).isPresent() ? "" : " if the server has --follow-write")
                + ". To switch to this server, run lbclient import with --finish. To give up the copy, "
                + (config.isPresent() ? "start without --follow and " : "") + "delete the key " + checkpoint;
    }

    /// The server's own copy is protected before it begins. But a store with keys and no checkpoint
    /// records nothing, as may be so after a switch.
    boolean isUnfinished() {
        CopyStatus status = status();
        if (config.isEmpty()) {
            return status.checkpoint().filter(it -> !it.isFinished()).isPresent();
        }
        return !status.isAt(Checkpoint.Stage.FINISHED)
                && (status.stored().isPresent() || !hasGuardedKey(KeyRange.all()));
    }

    private CopyStatus status() {
        return new EngineStore(store).localStatus(prefix);
    }

    private boolean changesCopy(Transaction transaction) {
        return Stream.concat(transaction.then().stream(), transaction.otherwise().stream())
                .anyMatch(this::changesCopy);
    }

    /// Removing only past versions, as of a leaked password, does not disturb the recording.
    private boolean changesCopy(Operation operation) {
        return switch (operation) {
            case Operation.Write it -> isGuarded(KeyRange.only(it.key()));
            case Operation.Increment it -> isGuarded(KeyRange.only(it.key()));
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
