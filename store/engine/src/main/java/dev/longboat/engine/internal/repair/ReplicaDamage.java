package dev.longboat.engine.internal.repair;

import dev.longboat.api.NotLeadingException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.engine.internal.check.DamageFile;
import dev.longboat.engine.internal.check.FileCheck;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.compaction.Evacuation;
import dev.longboat.engine.internal.lsm.EntryLog;
import dev.longboat.engine.internal.lsm.LiveTable;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.ValueReader;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.ManifestState;
import dev.longboat.table.Table;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a replica knows of its damage. A damaged segment is repaired within the store: its values
/// are moved by an [Evacuation], with the copies that come for the [WantedPieces]. For a damaged
/// table, the node needs another store.
///
/// Safe for concurrent use, except that [#load], [#save] and the [PieceExchange] belong to the
/// store-journal thread.
@SuppressWarnings("exports") // The members that name other layers are for the engine.
public final class ReplicaDamage {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private final StoreFiles store;
    private final ValueReader values;
    private final EntryLog log;
    private final WantedPieces wanted;
    private final Evacuation evacuation;
    private final PieceExchange exchange;

    /// The files that are to be checked, because there is a reason to doubt them.
    private final NavigableSet<String> suspects = new ConcurrentSkipListSet<>();

    /// These tables count as damaged until the store is closed, even if they can be read again.
    private volatile List<String> missedAtOpening = List.of();

    private volatile BooleanSupplier isHandingOver = () -> false;
    private volatile Supplier<Optional<String>> readRefusal = Optional::empty;
    private volatile boolean closed;

    /// What the [DamageFile] has; empty if that is not known.
    private volatile Optional<List<String>> saved = Optional.empty();

    public ReplicaDamage(
            StoreFiles store, ValueReader values, EntryLog log, WantedPieces wanted, Evacuation evacuation) {
        this.store = store;
        this.values = values;
        this.log = log;
        this.wanted = wanted;
        this.evacuation = evacuation;
        this.exchange = new PieceExchange(store, values, log, wanted);
    }

    /// Lists the damage that an earlier run or the check of a snapshot has found, and the segments
    /// that are missing.
    ///
    /// @param passedOver the tables from which the opening could not read all leases and authors
    public void load(Set<String> passedOver) throws IOException {
        missedAtOpening = List.copyOf(passedOver);
        try {
            saved = Optional.of(DamageFile.read(disk()));
            saved.get().forEach(file -> note(file, "or further on, as was found before the store was opened"));
        } catch (ExhaustedException e) {
            throw e;
        } catch (IOException e) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "all files are checked, because the list of damage is lost: " + e.getMessage());
            suspects.addAll(store.damaged().liveFiles());
        }
        for (String file : store.damaged().liveFiles()) {
            if (!disk().exists(file)) {
                note(file, "the file is missing");
            }
        }
    }

    private void note(String file, String problem) {
        store.damaged().note(file, new DamagedFileException(file, 0, problem), keysOf(file));
    }

    /// Makes the list of damaged files durable, if it has changed.
    public void save() throws IOException {
        if (store.damaged().isEmpty() && saved.isPresent() && saved.get().isEmpty()) {
            return;
        }
        List<String> files =
                files().stream().filter(store.damaged().liveFiles()::contains).toList();
        if (saved.isPresent() ? !saved.get().equals(files) : suspects.isEmpty()) {
            DamageFile.write(disk(), files);
            saved = Optional.of(files);
        }
    }

    private Disk disk() {
        return store.directory().disk();
    }

    /// The names of the damaged files that the store still needs. While their list is unreadable,
    /// there is always one.
    public List<String> files() {
        if (store.damaged().isEmpty()) {
            return saved.isEmpty() && missedAtOpening.isEmpty() ? List.of(DamageFile.NAME) : missedAtOpening;
        }
        return Stream.concat(store.damaged().list().stream().map(ScrubFinding::file), missedAtOpening.stream())
                .filter(file -> !file.isEmpty())
                .distinct()
                .toList();
    }

    /// Whether leases or authors may be missing in memory, so that the node should not lead.
    public boolean hasGapsInMemory() {
        return !missedAtOpening.isEmpty();
    }

    /// The names of the tables among them.
    public List<String> tables() {
        return files().stream().filter(ReplicaDamage::isTable).toList();
    }

    /// Whether a file of a store is a table.
    public static boolean isTable(String file) {
        return file.startsWith(TableFiles.DIRECTORY + "/");
    }

    public WantedPieces wanted() {
        return wanted;
    }

    public PieceExchange exchange() {
        return exchange;
    }

    /// How many values have got a good copy since the opening.
    public long valuesRepaired() {
        return values.replacements().count();
    }

    /// How many damaged files have been written anew or given up since the opening.
    public long filesRepaired() {
        return store.damaged().healed();
    }

    /// Whether all that is left of the damage are lost values.
    public boolean hasOnlyLostValues() {
        return wanted.lostCount() > 0 && wanted.areAllLost() && tables().isEmpty() && evacuation.isAtRest();
    }

    /// Sets whether damaged segments are written anew. Reads get their copies in any case.
    public void allowRepairs(boolean isSo) {
        evacuation.allow(isSo);
    }

    /// Sets the test of whether a sound node is about to take over the lead from this unsound one.
    public void holdWritesWhile(BooleanSupplier condition) {
        isHandingOver = condition;
    }

    /// Whether transactions should wait for the next leader.
    public boolean holdsWrites() {
        return isHandingOver.getAsBoolean();
    }

    /// Sets what tells why the keys of programs must not be read here. Any thread asks it.
    public void refuseReadsFor(Supplier<Optional<String>> reason) {
        readRefusal = reason;
    }

    /// Refuses a read as a node without a leader does, so that clients of every release try another
    /// node. The cause has the reason.
    public void checkServesData() {
        readRefusal.get().ifPresent(reason -> {
            NotLeadingException refusal = NotLeadingException.before();
            refusal.initCause(new IllegalStateException(reason));
            throw refusal;
        });
    }

    /// Lets the watches that wait find out that they are refused.
    public void wakeWatches() {
        store.state().feed().wakeAll();
    }

    /// Has a file checked by the next [#checkSuspects].
    public void suspect(String file) {
        if (store.damaged().liveFiles().contains(file)) {
            suspects.add(file);
        }
    }

    /// Suspects the segments with the entries that other nodes may be sent.
    public void suspectLog() {
        ManifestState live = store.manifest().state();
        int oldest =
                Math.min(log.pins().oldestOfEntries(), live.applied().position().segment());
        live.segments().stream()
                .filter(each -> each.id() >= oldest)
                .forEach(each -> suspect(JournalFiles.nameOf(each.id())));
    }

    public boolean hasSuspects() {
        return !suspects.isEmpty();
    }

    /// Reads the suspected files, which takes long, and lists those that are damaged. A table that
    /// turns out to be whole is no longer listed: the disk has failed only for a while.
    public void checkSuspects() {
        FileCheck check = new FileCheck(disk(), store.directory().identity().store());
        while (!closed && !suspects.isEmpty()) {
            String file = suspects.first();
            try {
                Position durable = store.journal().durable();
                check.verify(file, store.manifest().state(), durable);
                if (isTable(file)) {
                    store.damaged().remove(file);
                }
            } catch (IOException e) {
                if (!closed) {
                    store.damaged().note(file, e, keysOf(file));
                }
            } finally {
                suspects.remove(file);
            }
        }
    }

    /// Says between which keys the rows of the damaged tables lie.
    public String keysOfTables() {
        return store.damaged().list().stream()
                .filter(finding -> isTable(finding.file()))
                .limit(3)
                .map(ScrubFinding::keys)
                .collect(Collectors.joining("; "));
    }

    private String keysOf(String file) {
        TableSet set = store.state().hold();
        try {
            return set.tables().stream()
                    .filter(table -> Table.nameOf(table.entry().id()).equals(file))
                    .map(LiveTable::keys)
                    .findFirst()
                    .orElse("the repair names any that it cannot get back");
        } finally {
            store.state().release(set);
        }
    }

    /// Ends all waits and checks.
    public void close() {
        closed = true;
        wanted.close();
    }
}
