package dev.longboat.engine.internal.salvage;

import dev.longboat.api.Retention;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.check.EndMarker;
import dev.longboat.engine.internal.repair.MendedFiles;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.JournalOptions;
import dev.longboat.journal.JournalReader;
import dev.longboat.manifest.Applied;
import dev.longboat.manifest.ManifestRemains;
import dev.longboat.manifest.ManifestState;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.HistoryFilter;
import dev.longboat.rows.Reach;
import dev.longboat.rows.Removals;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.TableOptions;
import dev.longboat.table.TableRemains;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/// Salvages a store by one merge of all rows that pass their checksums.
///
/// ```
///     Mending        good bytes from backups replace damaged ones
///     Inventory      the manifest and the tables: which keys and revisions may lack rows?
///     JournalScan    entries fill these holes, and add what no table has yet
///     RowMerge       → KeyChain → HistoryFilter → VersionCopy → StoreBuilder
///     Losses         names each hole of which the journal lacks a revision, and each lost value
/// ```
///
/// A row says the same wherever it is found, so the order of the tables need not be known. Memory
/// grows with the leases and the number of files, and not with the keys. Confined to one thread.
public final class SalvageJob {
    /// The features that rows may need if the manifest no longer says which they do.
    private static final long ASSUMED_FEATURES = ManifestState.COMPRESSED_VALUES
            | ManifestState.LEASE_UPKEEP
            | ManifestState.TRIM_STATE
            | ManifestState.ETCD_SETUP
            | ManifestState.CLOCK_CORRECTIONS;

    /// How the new files are written.
    public record Options(StoreOptions store, JournalOptions journal, TableOptions tables, Randomness randomness) {}

    private final Disk source;
    private final Options options;
    private final Losses losses;
    private final SalvageProgress progress;
    private final Inventory files;
    private final MendedFiles mended;

    /// @param mending has the files of the damaged store
    /// @throws ForeignFormatException when it has no store that this build can salvage
    public SalvageJob(Mending mending, Options options, Losses losses, SalvageProgress progress) throws IOException {
        this.mended = mending.files();
        this.options = options;
        this.losses = losses;
        this.progress = progress;
        Disk found = mended.view(progress::read);
        if (ManifestRemains.storeOf(found).isPresent() && Upgrade.isNeeded(found)) {
            throw new ForeignFormatException(found + " has the format of the first release, which cannot be salvaged."
                    + " Start a server on a copy of it, which upgrades it, or restore a backup");
        }
        Optional<ManifestState> backedUp = mending.run(progress);
        this.source = mended.view(progress::read);
        this.files = new Inventory(source, backedUp, losses);
    }

    /// The id of the store.
    public UUID store() {
        return files.store;
    }

    /// Writes the tables and the journal of the new store, and returns what its manifest must say.
    public ManifestState writeTo(Disk target) throws IOException {
        progress.begin("checking the tables of a store of " + Math.ceilDiv(files.bytes(), 1 << 20) + " MiB");
        files.readTables();
        try (StoreBuilder builder = new StoreBuilder(target, files, options);
                RowSorter journalRows = new RowSorter(builder);
                RowSorter ownRows = new RowSorter(builder)) {
            progress.begin("checking the journal");
            EntryReplay replay =
                    new EntryReplay(files, journalRows, losses, options.store().inlineValueBytesMax());
            boolean endIsDamaged = new JournalScan(source, files, replay, losses).run();
            Applied replayed = replay.end();
            long revision =
                    Math.max(Math.max(replayed.revision(), replayed.reach().horizonMax()), files.lastRevision());
            Optional<EndMarker> marker = EndMarker.read(source);
            boolean mayLackEnd =
                    endIsDamaged || EndMarker.provenRevision(source) > revision || (marker.isEmpty() && isEndInDoubt());
            boolean mayLackEntries = mayLackEnd
                    || replay.lacksEntries()
                    || replayed.revision() < revision
                    || marker.filter(end -> end.index() > replayed.index()).isPresent();
            nameHoles(replay, revision, mayLackEnd);
            if (mayLackEntries) {
                nameSettings(replayed);
            }

            progress.begin("copying keys and values");
            OwnRowCopy own = new OwnRowCopy(ownRows);
            long keys = copyRows(journalRows.finish(), replay.known, replayed.reach(), own, builder);
            boolean mayLackRenewals = mayLackEntries
                    || files.holes.stream()
                            .anyMatch(hole -> hole.keysIn(StoredKeys.SYSTEM).isPresent());
            Totals totals = own.end(replayed, revision, keys, mayLackRenewals);
            try (RowMerge merge = new RowMerge()) {
                merge.add(ownRows.finish(), RowMerge.Origin.LISTED);
                merge.run(copies ->
                        builder.add(copies.getFirst().key(), copies.getFirst().change(), false, Map.of()));
            }
            long features =
                    features(replay) | (replayed.trimState().prefixes().isEmpty() ? 0 : ManifestState.PREFIX_RETENTION);
            losses.end(source.exists(DataDirectory.TLS), (features & ManifestState.LAST_WRITES) != 0);
            return builder.finish(replayed, revision, totals, replay.past(), features);
        }
    }

    /// Whether only the end marker could tell that the journal did not go on.
    private boolean isEndInDoubt() {
        return (!files.manifest.isWhole() && !files.manifest.endsWithLastOf(files.segments))
                || (!files.segments.isEmpty() && mended.mayHideEndOf(JournalFiles.nameOf(files.segments.getLast())));
    }

    private void nameHoles(EntryReplay replay, long revision, boolean mayLackEnd) {
        List<Hole> holes = new ArrayList<>(files.holes);
        long inTables = files.lastRevision();
        holes.add(new Hole(
                Hole.EVERYTHING,
                files.reach() + 1,
                inTables,
                "are complete only if no file in tables/ is missing, which the manifest can no longer tell"));
        holes.add(new Hole(Hole.EVERYTHING, inTables + 1, revision, "were in damaged or missing parts of the journal"));
        for (Hole hole : holes) {
            new Hole(hole.keys(), hole.from(), Math.min(hole.to(), revision), hole.cause())
                    .without(replay.known)
                    .ifPresent(left ->
                            losses.hole(left, left.without(replay.knownOfUsers).isEmpty()));
        }
        if (mayLackEnd) {
            long proven = EndMarker.provenRevision(source);
            String cause = proven > revision
                    ? "are lost with the end of the journal, which had reached revision " + proven + " or more"
                    : "are lost with the end of the journal, but no file shows that there were any";
            losses.hole(new Hole(Hole.EVERYTHING, revision + 1, Long.MAX_VALUE, cause), false);
        }
    }

    private void nameSettings(Applied replayed) {
        String kept = switch (replayed.settings().retention()) {
            case Retention.All _ -> "all versions";
            case Retention.Versions(int count) -> "the newest " + count + " of each key's versions";
            case Retention.Age(Duration age) -> "the past of " + age.toSeconds() + " s";
        };
        losses.add(
                SalvageLoss.Kind.SETTINGS,
                Optional.empty(),
                "a trim or a change of the settings may be lost, and then reads of the trimmed past lack versions."
                        + " The new store keeps " + kept + ", and can be read from revision "
                        + Math.max(1, replayed.horizon())
                        + " on. Set your retention again if it was another, and any rules for prefixes");
    }

    /// Returns how many keys of programs exist.
    private long copyRows(
            List<TableRemains> journalRows, Removals known, Reach reach, OwnRowCopy own, StoreBuilder builder)
            throws IOException {
        try (JournalReader journal = new JournalReader(source, files.store);
                RowMerge merge = new RowMerge()) {
            VersionCopy versions = new VersionCopy(journal, builder, own, losses);
            // Only the last rows tell whether this is a site, so deletes stay as they do at one.
            HistoryFilter filter = new HistoryFilter(reach, true, true, _ -> 0, versions);
            KeyChain chain = new KeyChain(reach, known, losses, filter);
            merge.add(files.listed, RowMerge.Origin.LISTED);
            merge.add(files.unlisted.reversed(), RowMerge.Origin.UNLISTED);
            merge.add(journalRows, RowMerge.Origin.JOURNAL);
            merge.run(copies -> {
                RowMerge.Copy row = copies.getFirst();
                progress.row();
                if (row.origin() == RowMerge.Origin.LISTED || files.wants(row.key(), row.revision())) {
                    losses.see(row.key());
                    own.see(row.change());
                    if (StoredKeys.isOwn(row.key())) {
                        own.row(row.key(), row.change());
                    } else {
                        chain.row(copies, versions.best(copies));
                    }
                }
            });
            filter.end();
            return versions.end();
        }
    }

    private long features(EntryReplay replay) {
        long assumed = ASSUMED_FEATURES | (losses.isSite() ? ManifestState.LAST_WRITES : 0);
        return (files.manifest.features().orElse(assumed) | replay.features()) & ~ManifestState.REPLICATED;
    }
}
