package dev.longboat.raft;

import dev.longboat.engine.internal.repair.CommittedVersion;
import dev.longboat.engine.internal.repair.PieceCopy;
import dev.longboat.engine.internal.repair.PieceQuery;
import dev.longboat.engine.internal.repair.ReplicaDamage;
import dev.longboat.engine.internal.repair.StoppedStore;
import dev.longboat.engine.internal.repair.ValueSalvage;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The stores that a node no longer uses, and that may have the last good copy of something: those
/// that snapshots have replaced, and its own if that does not open. They are kept for as long as
/// the present store is damaged (RA15). Confined to the store-journal thread.
final class FormerStores implements Closeable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.raft");

    private final NodeDirectory directory;
    private final ReplicaDamage present;
    private final RaftLog log;
    private final boolean includesOwn;

    /// Those that have been searched, by the names of their directories.
    private final Map<String, ValueSalvage> open = new TreeMap<>();

    FormerStores(NodeDirectory directory, ReplicaDamage present, RaftLog log, boolean includesOwn) {
        this.directory = directory;
        this.present = present;
        this.log = log;
        this.includesOwn = includesOwn;
    }

    /// Returns a good copy of a piece from any of them.
    Optional<PieceCopy> find(PieceQuery query) {
        return Stream.concat(
                        directory.formerStores().stream(),
                        Stream.of(directory.storeName()).filter(_ -> includesOwn))
                .flatMap(name -> salvage(name).flatMap(store -> store.find(query, versionOf(query))).stream())
                .findFirst();
    }

    private Optional<CommittedVersion> versionOf(PieceQuery query) {
        return present.exchange().versionOf(query, log.applied().term());
    }

    private Optional<ValueSalvage> salvage(String name) {
        try {
            if (!open.containsKey(name)) {
                open.put(name, new ValueSalvage(new StoppedStore(directory.below(name))));
            }
            return Optional.ofNullable(open.get(name));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Deletes those that have nothing which the present store lacks.
    void deleteUseless() {
        if (directory.formerStores().isEmpty() || includesOwn || present.hasSuspects()) {
            return;
        }
        for (String name : directory.formerStores()) {
            ValueSalvage searched = open.get(name);
            if (present.files().isEmpty()
                    || (present.hasOnlyLostValues() && searched != null && searched.hasSeenAllRows())) {
                try (ValueSalvage _ = open.remove(name)) {
                    directory.deleteFormer(name);
                } catch (IOException e) {
                    LOGGER.log(System.Logger.Level.WARNING, name + " stays until the next start: " + e.getMessage());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (ValueSalvage store : open.values()) {
            store.close();
        }
    }
}
