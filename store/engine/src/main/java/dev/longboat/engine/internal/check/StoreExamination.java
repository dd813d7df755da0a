package dev.longboat.engine.internal.check;

import dev.longboat.api.Finding;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.disk.SealedText;
import dev.longboat.engine.internal.base.NumbersFile;
import dev.longboat.engine.internal.lsm.ValueCheck;
import dev.longboat.journal.JournalReader;
import dev.longboat.manifest.Manifest;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.manifest.ManifestRemains;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.KeyList;
import dev.longboat.rows.StoredKeys;
import dev.longboat.table.BlockCache;
import dev.longboat.table.RowCursor;
import dev.longboat.table.Table;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/// Examines everything in a data directory: identity, manifest, journal, tables and values, in this
/// order. Each tells what must be there of the next. What cannot be known because something earlier
/// is damaged is not guessed. Confined to one thread.
public final class StoreExamination {
    static final String RESTORE =
            "keep a copy of the directory, and bring the store back from a backup (lbclient restore). Without one, "
                    + SalvageAdvice.of("DIR");

    /// What the advice says of a start if the damage refuses it.
    static final String REFUSED = "is refused: ";

    private static final String TABLES = "tables";
    private static final Set<String> ROOT = Set.of(
            DataDirectory.LOCK,
            DataDirectory.IDENTITY,
            DataDirectory.TLS,
            DataDirectory.LOSSES,
            DataDirectory.ROOT_PASSWORD,
            "journal",
            TABLES,
            "manifest",
            DataDirectory.BACKUP_TO,
            SealedText.beingMade(DataDirectory.BACKUP_TO),
            DataDirectory.RUNS,
            SealedText.beingMade(DataDirectory.RUNS),
            NumbersFile.VACUUM,
            SealedText.beingMade(NumbersFile.VACUUM),
            NumbersFile.AGEING,
            SealedText.beingMade(NumbersFile.AGEING),
            EndMarker.NAME,
            ScrubFile.NAME,
            SealedText.beingMade(ScrubFile.NAME),
            DamageFile.NAME,
            SealedText.beingMade(DamageFile.NAME),
            "BALLAST");

    private final Disk disk;
    private final Consumer<String> progress;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, KeyList> damagedKeys = new TreeMap<>();
    private int segments;
    private int tables;
    private int tablesListed;
    private long rows;
    private long values;
    private long revision;

    public StoreExamination(Disk disk, Consumer<String> progress) {
        this.disk = disk;
        this.progress = progress;
    }

    /// Examines the whole directory.
    ///
    /// @throws ForeignFormatException when the directory holds no store
    public StoreReport run() throws IOException {
        Optional<UUID> store = examineRoot();
        if (store.isPresent() && OlderFormat.isOn(disk)) {
            return OlderFormat.examine(disk, store.get(), findings, progress);
        }
        Optional<ManifestState> live = store.isPresent() ? examineManifest(store.get()) : Optional.empty();
        if (live.isPresent()) {
            examineFiles(store.get(), live.get());
        }
        return new StoreReport(findings, segments, tables, rows, values, 0, revision);
    }

    private Optional<UUID> examineRoot() throws IOException {
        for (String name : disk.list("")) {
            if (name.equals(DataDirectory.IDENTITY + ".new")) {
                leftover(name, "an identity that was being made when the process ended");
            } else if (name.equals(Upgrade.STAGING_DIRECTORY)) {
                findings.add(new Finding(
                        Finding.Kind.STRANGER, name, 0, "an upgrade was interrupted", "", "the next start removes it"));
            } else if (!ROOT.contains(name) && !DataDirectory.isOfTheSystem(name)) {
                findings.add(
                        new Finding(Finding.Kind.STRANGER, name, 0, "none of a store's files", "", "it is left alone"));
            }
        }
        try {
            Optional<Identity> identity = DataDirectory.identityOn(disk);
            if (identity.isEmpty()) {
                throw new ForeignFormatException(disk + ": no store has been made here yet");
            }
            progress.accept("IDENTITY  store " + identity.get().store());
            return Optional.of(identity.get().store());
        } catch (DamagedFileException e) {
            Optional<UUID> store = ManifestRemains.storeOf(disk);
            String known = store.map(id -> "; the manifest says that it is store " + id)
                    .orElse("");
            String advice = "no key is concerned, but no build opens the store without it" + known
                    + ": bring back IDENTITY alone from a backup of the same store, or " + RESTORE;
            damage(DataDirectory.IDENTITY, FileFault.of(e), "", advice);
            return store;
        }
    }

    private Optional<ManifestState> examineManifest(UUID store) throws IOException {
        String name = "manifest";
        try {
            MissingCommits.checkManifest(disk);
            long newest = Manifest.newest(disk);
            if (newest == 0) {
                return Optional.of(ManifestState.EMPTY);
            }
            name = ManifestFile.nameOf(newest);
            ManifestFile.Contents contents = ManifestFile.read(disk, name, store, newest);
            progress.accept(name + "  " + contents.sequence() + " records");
            for (String other : disk.list("manifest")) {
                if (!("manifest/" + other).equals(name)) {
                    leftover("manifest/" + other, "a manifest that a newer one has taken the place of");
                }
            }
            return Optional.of(contents.state());
        } catch (DamagedFileException | ForeignFormatException e) {
            String advice = "which files are live, and where the journal ends, is written nowhere else: " + RESTORE;
            damage(name, FileFault.of(e), "", advice);
            return Optional.empty();
        }
    }

    private void examineFiles(UUID store, ManifestState live) throws IOException {
        JournalExamination journal = new JournalExamination(disk, store, live, this);
        journal.run();
        segments = journal.soundSegments();
        revision = journal.revision();
        try (JournalReader reader = new JournalReader(disk, store)) {
            ValueCheck check = new ValueCheck(reader::read, _ -> true);
            journal.checkValues(check);
            for (ManifestState.TableEntry table : live.tables()) {
                examine(store, table, check);
            }
            values = check.values();
        }
        tablesListed = live.tables().size();
        nameDamagedKeys();
        examineOtherTables(live);
        examineStart(store);
    }

    /// Asks the code of the start, whose refusal replaces a milder finding about the same file.
    private void examineStart(UUID store) throws IOException {
        try {
            MissingCommits.checkStopped(disk, store);
        } catch (DamagedFileException e) {
            List<Finding> known =
                    findings.stream().filter(it -> it.file().equals(e.file())).toList();
            if (known.stream().noneMatch(it -> it.advice().contains(REFUSED))) {
                findings.removeAll(known);
                String keys = known.isEmpty() ? "" : known.getFirst().keys();
                damage(e.file(), FileFault.of(e), keys, "a start " + REFUSED + RESTORE);
            }
        } catch (ForeignFormatException _) {
            // The examination of the journal has reported that segment.
        }
    }

    private void examine(UUID store, ManifestState.TableEntry entry, ValueCheck check) throws IOException {
        String name = Table.nameOf(entry.id());
        String keys =
                "of revisions " + entry.revisionMin() + " to " + entry.revisionMax() + ", " + entry.rows() + " rows";
        try (BlockCache cache = new BlockCache(0);
                Table table = Table.open(disk, name, store, entry.id(), cache)) {
            keys = "some of " + table.summary().rows() + " rows from "
                    + StoredKeys.shown(table.summary().firstKey()) + " to "
                    + StoredKeys.shown(table.summary().lastKey());
            entry.require(table.summary());
            table.verify();
            tables++;
            rows += table.summary().rows();
            progress.accept(name + "  " + table.summary().rows() + " rows");
            try (RowCursor cursor = table.scan()) {
                check.check(cursor, this::damagedValue);
            }
        } catch (IOException e) {
            damage(name, FileFault.of(e), keys, RESTORE);
        }
    }

    /// Records that the value to which a row points is damaged.
    void damagedValue(byte[] storedKey, long atRevision, DamagedFileException damage) {
        String file = damage.file();
        if (!damagedKeys.containsKey(file)
                && findings.stream().noneMatch(it -> it.file().equals(file))) {
            damage(file, new FileFault(damage.offset(), damage.problem()), "", RESTORE);
        }
        damagedKeys.computeIfAbsent(file, _ -> new KeyList()).add(storedKey, atRevision);
    }

    private void nameDamagedKeys() {
        findings.replaceAll(finding -> {
            KeyList keys = damagedKeys.get(finding.file());
            if (!finding.keys().isEmpty()) {
                return finding;
            }
            if (keys != null) {
                return finding.concerning("the value of " + keys);
            }
            boolean allTold = tables == tablesListed && finding.kind() == Finding.Kind.DAMAGE;
            return allTold && finding.file().startsWith("journal/")
                    ? finding.concerning("none of those in tables: their values lie elsewhere")
                    : finding;
        });
    }

    private void examineOtherTables(ManifestState live) throws IOException {
        if (!disk.exists(TABLES)) {
            return;
        }
        Set<String> listed = new HashSet<>();
        live.tables().forEach(entry -> listed.add(Table.nameOf(entry.id())));
        for (String name : disk.list(TABLES)) {
            if (!listed.contains(TABLES + "/" + name)) {
                leftover(TABLES + "/" + name, "no manifest lists it");
            }
        }
    }

    void damage(String file, FileFault fault, String keys, String advice) {
        findings.add(new Finding(Finding.Kind.DAMAGE, file, fault.offset(), fault.problem(), keys, advice));
    }

    void tail(String file, long offset, String problem) {
        String advice =
                "a write that was not finished when the store ended, or damage to one of the last before that: the"
                        + " two look alike. The next start leaves it out, and a repair cuts it off";
        findings.add(new Finding(Finding.Kind.TAIL, file, offset, problem, "", advice));
    }

    void leftover(String file, String problem) {
        String advice = "nothing points at it; the next start or a repair removes it";
        findings.add(new Finding(Finding.Kind.LEFTOVER, file, 0, problem, "", advice));
    }

    void read(String line) {
        progress.accept(line);
    }
}
