package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.ObjectStore;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;

/// How a [StoreRecovery] makes its store. Immutable.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class RecoveryOptions {
    final OptionalLong revisionBump;
    final Optional<ObjectStore> backups;
    final ObjLongConsumer<Key> lostKeys;

    private RecoveryOptions(OptionalLong revisionBump, Optional<ObjectStore> backups, ObjLongConsumer<Key> lostKeys) {
        this.revisionBump = revisionBump;
        this.backups = backups;
        this.lostKeys = lostKeys;
    }

    /// Returns options without backups, and with a revision that jumps as after a restore.
    public static RecoveryOptions defaults() {
        return new RecoveryOptions(OptionalLong.empty(), Optional.empty(), (_, _) -> {});
    }

    /// Moves the revision on by so much, from the highest one that the files tell of. That must
    /// exceed the number of changes that may have followed.
    ///
    /// @throws dev.longboat.api.BackupException when it is negative
    public RecoveryOptions withRevisionBump(long revisions) {
        StoreRestore.checkBump(revisions);
        return new RecoveryOptions(OptionalLong.of(revisions), backups, lostKeys);
    }

    /// Lets a salvage take good bytes from a repository of backups, which it only reads. The caller
    /// closes the repository.
    ///
    /// @hidden
    public RecoveryOptions withBackups(ObjectStore repository) {
        return new RecoveryOptions(revisionBump, Optional.of(repository), lostKeys);
    }

    /// Lets a salvage name each [lost][SalvageLoss.Kind#LOST] key that had no lease, with the
    /// revision that created it. A backup of that revision or a later one has a value of the key.
    public RecoveryOptions withLostKeyListener(ObjLongConsumer<Key> listener) {
        return new RecoveryOptions(revisionBump, backups, listener);
    }
}
