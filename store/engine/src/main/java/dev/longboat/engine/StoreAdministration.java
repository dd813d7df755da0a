package dev.longboat.engine;

import dev.longboat.api.FileUse;
import dev.longboat.api.Key;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.TrimSettings;
import dev.longboat.backup.BackupCatalogue;
import dev.longboat.backup.Checkpoint;
import dev.longboat.engine.internal.commit.Compressor;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.compaction.FileWalk;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.core.Request;
import dev.longboat.engine.internal.core.StoreCore;
import dev.longboat.engine.internal.core.StoreImages;
import dev.longboat.engine.internal.shared.HistorySettings;
import dev.longboat.optimistic.AbstractStore;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/// The calls of a [Store] that concern it as a whole: its settings, what it forgets, its backups
/// and its figures. Safe for concurrent use.
abstract sealed class StoreAdministration extends AbstractStore permits Store {
    /// The parts of the store. [StoreRestore] and tests also use them directly.
    final OpenStore parts;

    final Compressor compressor;
    private final StoreSpace space;

    StoreAdministration(OpenStore parts, Compressor compressor) {
        this.parts = parts;
        this.compressor = compressor;
        this.space = new StoreSpace(parts);
    }

    abstract StoreCore core();

    abstract Snapshot snapshot();

    /// The settings of the store, which are the same for everybody who opens it.
    public StoreSettings settings() {
        return parts.state().settings();
    }

    /// Changes the settings of the store. This takes no revision of its own, and is durable when it
    /// returns. Reads that have begun still see what they saw.
    ///
    /// What the last retention has hidden never comes back. So if the new one keeps more versions
    /// of a key, the newest revision becomes the oldest one that can be read.
    ///
    /// @throws dev.longboat.api.CompressionException when another compression is chosen which is
    ///     not on the class path, or does not work
    /// @throws dev.longboat.api.InvalidRequestException when the retention does not allow the rules
    ///     for prefixes
    public void configure(StoreSettings settings) {
        core().beginAlone("a change of the settings");
        compressor.check(settings);
        core().perform(new Request.Configure(settings));
    }

    /// Makes `revision` the oldest revision that can be read. Of each key, this forgets everything
    /// older than its newest change at or before `revision`. The space is given back in the
    /// background. This takes no revision of its own, and reads that have begun go on as before.
    ///
    /// @throws dev.longboat.api.RevisionException when the revision is above the newest one, is not
    ///     above the oldest readable one, or cannot be read
    public void trimTo(long revision) {
        core().transactor().refuseInTransaction("a trim");
        core().intake().trimTo(revision);
    }

    /// Like [#trimTo(long)], for a prefix with a rule, whatever its age. A lower revision than the
    /// horizon of the prefix changes nothing.
    ///
    /// @throws dev.longboat.api.InvalidRequestException when no rule has exactly this prefix
    /// @throws RevisionException when the revision is above the newest one, or was lost
    public void trimTo(Key prefix, long revision) {
        core().transactor().refuseInTransaction("a trim");
        snapshot().close(); // The rules are now those of the leader.
        StoreRules.trimTo(this, prefix, revision);
    }

    /// The oldest revision that can be read.
    public long oldestRevision() {
        return Math.max(1, parts.state().reach().horizon());
    }

    /// Moves the revision ahead, unless it has come that far. The revisions in between change
    /// nothing. This is for a store that takes the place of another, whose callers must not see
    /// revisions go back. It is durable when it returns, and cannot be taken back.
    ///
    /// @param revision at most [Store#ADVANCE_MAX]
    /// @throws dev.longboat.api.InvalidRequestException at a site
    public void advanceRevision(long revision) {
        core().transactor().refuseInTransaction("advanceRevision");
        if (revision > Store.ADVANCE_MAX) {
            throw new IllegalArgumentException(
                    "the revision moves up to " + Store.ADVANCE_MAX + ", not to " + revision);
        }
        core().intake().advanceTo(revision);
    }

    /// What the store forgets besides what its retention says.
    public TrimSettings trimSettings() {
        return parts.state().trimState().settings();
    }

    /// Changes the [#trimSettings()]. This takes no revision, and is durable when it returns. Keys
    /// that have been dropped stay so.
    ///
    /// @throws dev.longboat.api.InvalidRequestException when a site is to drop deleted keys
    public void configureTrimming(TrimSettings settings) {
        core().transactor().refuseInTransaction("a change of the settings");
        core().intake().change(new TrimChange.Configure(settings));
    }

    /// Returns the rules for prefixes, and how far back each prefix can be read. Never blocks, so a
    /// replica may not have the newest.
    public PrefixHorizons prefixHorizons() {
        return parts.state().reach().prefixHorizons();
    }

    /// Replaces all rules for prefixes. This takes no revision, and is durable when it returns.
    /// What a rule has forgotten does not come back. The names of deleted keys stay, unless the
    /// store [drops them][TrimSettings#dropsDeletedKeys].
    ///
    /// For a day after each `Compact` of the etcd API, rules forget only what is below its
    /// revision.
    ///
    /// @throws dev.longboat.api.InvalidRequestException when [RetentionRule#checked] refuses the
    ///     rules, or at a site
    public void configureRetentionRules(List<RetentionRule> rules) {
        core().transactor().refuseInTransaction("a change of the settings");
        StoreRules.configure(this, rules);
    }

    /// Returns all settings by which the store forgets.
    ///
    /// @hidden
    public HistorySettings historySettings() {
        return new HistorySettings(settings().retention(), prefixHorizons().rules(), trimSettings());
    }

    /// Changes those of the [#historySettings()] that differ.
    ///
    /// @hidden
    public void configureHistory(HistorySettings wanted) {
        StoreRules.configure(this, wanted);
    }

    /// The id of this store, a random number from when its directory was made.
    public UUID id() {
        return parts.directory().identity().store();
    }

    /// Makes a durable, consistent copy of the store in another directory on the same file system.
    /// The copy can be opened as a store. Files that never change are shared by hard links, so it
    /// takes little time and space. The store continues to work meanwhile. Damage does not stop it,
    /// and is reported in the result. After a purge or an erase, it waits like [#backup].
    ///
    /// @param directory a new or empty directory
    /// @throws dev.longboat.api.BackupException when the directory is not empty or lies on another
    ///     file system
    /// @throws dev.longboat.api.ResourceExhaustedException when the disk is full
    public Checkpoint checkpoint(Path directory) {
        core().beginAlone("a checkpoint");
        space.awaitReadyForCopy();
        return new StoreImages(core()).checkpoint(directory);
    }

    /// Makes or updates a backup of the store as it is now, in a directory on any file system.
    /// Files that the backup already has are not written again. The store continues to work
    /// meanwhile. For buckets, encryption and generations, see `ScheduledBackups` in `longboat-s3`.
    ///
    /// The backup has nothing that was purged or erased before this call. So it may first wait for
    /// a [vacuum][StoreSpace#vacuum()], and is refused if that fails or stalls for 30 seconds.
    ///
    /// @param directory one that has a backup of this store, or a new or empty one
    /// @throws dev.longboat.api.BackupException when the directory holds something else, or a
    ///     backup with changes that this store may lack
    /// @throws dev.longboat.api.CorruptionException when a file of the store or the catalogue of
    ///     the backup is damaged; the earlier backup is still whole
    /// @throws dev.longboat.api.ResourceExhaustedException when the disk is full; another call
    ///     continues from there
    public BackupCatalogue backup(Path directory) {
        core().beginAlone("a backup");
        space.awaitReadyForCopy();
        return new StoreImages(core()).backup(directory);
    }

    /// Frees disk space on demand, and removes purged values from the files.
    public StoreSpace space() {
        return space;
    }

    /// Returns what the journal's segments and the tables hold. This walks all rows, which takes
    /// seconds for millions of keys.
    ///
    /// @throws java.util.concurrent.CancellationException when the calling thread is interrupted
    public List<FileUse> files() {
        core().checkOpen();
        return FileWalk.of(parts.reads(), parts.manifest(), parts.journal(), parts.compactions());
    }

    public StoreStatistics statistics() {
        return parts.statistics();
    }

    /// Returns a future that completes with the cause when the store has failed and accepts no more
    /// writes. The process should then stop; the next start will serve what is on the disk. Callers
    /// that were waiting for an answer get it first. Code that depends on this future may block,
    /// close the store or end the process.
    public CompletableFuture<Throwable> failure() {
        return parts.health().failure();
    }
}
