package dev.longboat.server.follow;

import com.google.protobuf.ByteString;
import dev.longboat.access.WriteFilter;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.server.config.FollowConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Refuses writes to the keys of every live copy that is not finished, whoever makes the copy.
/// Most stores have none, so it looks for them only once a second, and just after a write of
/// an import. Safe for concurrent use.
final class UnfinishedCopies implements WriteFilter.Rule {
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final KeyRange CHECKPOINTS = KeyRange.prefix(CopyStatus.CHECKPOINTS.toByteArray());

    private final EngineStore store;
    private final Optional<FollowConfig> config;
    private volatile List<CopyProtection> known = List.of();
    private volatile long lookedNanos = System.nanoTime() - LOOK_NANOS;

    /// When an import last wrote through this server. Its write may not be committed yet.
    private volatile long importNanos = lookedNanos;

    UnfinishedCopies(Store store, Optional<FollowConfig> config) {
        this.store = new EngineStore(store);
        this.config = config;
    }

    @Override
    public Optional<String> refusal(Transaction transaction) {
        if (isOfImport(transaction)) {
            importNanos = System.nanoTime();
            return Optional.empty();
        }
        return refusal(copy -> copy.refuses(transaction));
    }

    @Override
    public Optional<String> refusal(KeyRange keys) {
        return refusal(copy -> copy.refuses(keys));
    }

    private Optional<String> refusal(Predicate<CopyProtection> refuses) {
        long now = System.nanoTime();
        if (now - lookedNanos >= LOOK_NANOS || (known.isEmpty() && now - importNanos < LOOK_NANOS)) {
            look();
            lookedNanos = now;
        }
        List<CopyProtection> copies = known;
        return copies.isEmpty()
                ? Optional.empty()
                : copies.stream().filter(refuses).findFirst().map(CopyProtection::why);
    }

    private void look() {
        try {
            Optional<ByteString> own = config.map(it -> ByteString.copyFromUtf8(it.prefix()));
            List<CopyProtection> found = new ArrayList<>();
            own.ifPresent(prefix -> found.add(new CopyProtection(store.store(), prefix, config)));
            List<ByteString> prefixes = store.localPrefixes();
            for (ByteString prefix : prefixes) {
                if (!own.equals(Optional.of(prefix))
                        && prefixes.stream().noneMatch(newer -> store.hasTakenOver(newer, /* other= */ prefix))) {
                    found.add(new CopyProtection(store.store(), prefix, Optional.empty()));
                }
            }
            known = found.stream().filter(CopyProtection::isUnfinished).toList();
        } catch (StoreException _) {
            // What is known stays. Damage in the checkpoints must not stop all writes.
        }
    }

    /// An import puts a checkpoint on the condition that it holds the lock. A file that was
    /// exported from a copy has the checkpoint too, but would also put the lock.
    private static boolean isOfImport(Transaction transaction) {
        if (transaction.conditions().isEmpty() || !transaction.otherwise().isEmpty()) {
            return false;
        }
        for (Operation operation : transaction.then()) {
            if (operation instanceof Operation.Put put && CHECKPOINTS.contains(put.key())) {
                ByteString prefix =
                        CopyStatus.prefixOf(ByteString.copyFrom(put.key().bytes()));
                Key lock = Key.of(new CopiedKeys(prefix).lock().toByteArray());
                return transaction.then().stream()
                                .noneMatch(it -> it instanceof Operation.Put other
                                        && other.key().equals(lock))
                        && transaction.conditions().stream()
                                .anyMatch(it -> it.keys().equals(KeyRange.only(lock)));
            }
        }
        return false;
    }
}
