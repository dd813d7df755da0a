package dev.longboat.engine;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreException;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.rows.VersionReader;
import dev.longboat.table.RowCursor;
import dev.longboat.testkit.ScriptCommand;
import dev.longboat.testkit.ScriptInterpreter;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs scripts on one store. Confined to the test's thread.
///
/// | command | does |
/// |---|---|
/// | `put`, `delete`, `purge`, `erase`, `trim` | commits one operation of a [TransactionDraft] |
/// | `if`, `then`, `else`, `end` | write a transaction line by line, as in a [TransactionDraft] |
/// | `commit` | commits that transaction and shows its results |
/// | `get KEY [@N] [ordinal=N] [stamp=N]` | reads a key: now, or as it was |
/// | `list [@N] [ordinal=N] [stamp=N]` | reads every key |
/// | `history KEY` | shows what happened to a key, newest first |
/// | `snapshot NAME` | takes a snapshot; `get KEY in=NAME` reads from it |
/// | `trimTo @N` | makes a revision the oldest that can be read |
/// | `drop on`, `drop off` | lets the store drop deleted keys below the horizon, or keep them |
/// | `revert KEYS @N` | brings keys back to what they were; `foresee KEYS @N` only tells |
/// | `undo @N` | takes back what a revision did |
/// | `keep N`, `keep all` | opens the store again; it then keeps this many versions of a key |
/// | `wait MILLIS` | moves the clock on, which otherwise stands still; it begins at 1000 |
/// | `rows [KEYS] [@N]` | shows the stored rows, of some keys or one revision |
final class StoreScript implements ScriptInterpreter, AutoCloseable {
    private static final StoreOptions OPTIONS =
            StoreOptions.tiny().toBuilder().memtableRowsMax(1000).build();

    private final SimDisk disk = new SimDisk();
    private final SimClock clock = new SimClock(1000);
    private final boolean merges;
    private final TransactionDraft draft = new TransactionDraft();
    private final Map<String, Snapshot> snapshots = new HashMap<>();
    private Store store;

    /// @param merges whether all rows are flushed and merged after each command
    StoreScript(boolean merges) {
        this.merges = merges;
        this.store = open(Retention.all());
    }

    private Store open(Retention retention) {
        Store opened = Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), OPTIONS);
        opened.configure(opened.settings().withRetention(retention));
        return opened;
    }

    @Override
    public String run(ScriptCommand command) throws IOException {
        String shown;
        try {
            shown = carryOut(command);
        } catch (StoreException e) {
            shown = "refused: " + e.getMessage();
        }
        if (merges) {
            store.flush();
        }
        return shown;
    }

    private String carryOut(ScriptCommand command) throws IOException {
        return switch (command.name()) {
            case "get" -> get(command);
            case "list" -> list(command);
            case "history" -> history(Key.of(command.word(0)));
            case "rows" -> rows(command);
            case "revert" -> InWords.reverted(store.revert(TransactionDraft.keys(command.word(0)), at(command)));
            case "foresee" ->
                InWords.reverted(store.foreseeRevert(TransactionDraft.keys(command.word(0)), at(command)));
            case "undo-skipping" ->
                InWords.undone(store.undo(Undo.of(at(command)).skippingConflicts()));
            case "undo" -> InWords.undone(store.undo(at(command)));
            case "commit" -> InWords.commit(store.commit(draft.take()));
            case "put", "delete", "purge", "erase", "trim" -> {
                Commit commit = store.commit(Transaction.of(TransactionDraft.operation(command)));
                yield commit.changed() ? "@" + commit.revision() : "nothing changed";
            }
            default -> {
                prepare(command);
                yield "";
            }
        };
    }

    /// Carries out a command that has no output.
    private void prepare(ScriptCommand command) {
        switch (command.name()) {
            case "if", "then", "else", "end" -> draft.add(command);
            case "snapshot" -> snapshots.put(command.word(0), store.snapshot());
            case "trimTo" -> store.trimTo(at(command));
            case "drop" ->
                store.configureTrimming(store.trimSettings()
                        .withDropsDeletedKeys(command.word(0).equals("on")));
            case "keep" -> keep(command.word(0));
            case "wait" -> clock.advance(Duration.ofMillis(Long.parseLong(command.word(0))));
            default -> throw command.unknown();
        }
    }

    /// Returns the revision that a command names, for example `@7`.
    static Optional<Long> revision(ScriptCommand command) {
        return command.words().stream()
                .filter(word -> word.startsWith("@"))
                .map(word -> Long.valueOf(word.substring(1)))
                .findFirst();
    }

    private static long at(ScriptCommand command) {
        return revision(command).orElseThrow();
    }

    private static View view(ScriptCommand command) {
        View.Bound bound = new View.Unbounded();
        if (command.option("ordinal").isPresent()) {
            bound = new View.OrdinalMax(command.number("ordinal", 0));
        } else if (command.option("stamp").isPresent()) {
            bound = new View.StampMax(command.number("stamp", 0));
        }
        return View.at(revision(command).orElse(0L)).within(bound);
    }

    private String get(ScriptCommand command) {
        Key key = Key.of(command.word(0));
        Optional<Snapshot> begun = command.option("in").map(snapshots::get);
        return begun.map(snapshot -> snapshot.get(key))
                .orElseGet(() -> store.get(key, view(command)))
                .map(InWords::value)
                .orElse("nothing");
    }

    private String list(ScriptCommand command) {
        List<KeyValue> found = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(view(command));
                KeyCursor cursor = snapshot.range(KeyRange.all(), Order.ASCENDING)) {
            while (cursor.next()) {
                found.add(cursor.current());
            }
        }
        return InWords.pairs(found);
    }

    private String history(Key key) {
        try (Snapshot snapshot = store.snapshot()) {
            List<String> events = snapshot.history(key, Long.MAX_VALUE, Integer.MAX_VALUE).stream()
                    .map(InWords::event)
                    .toList();
            return events.isEmpty() ? "nothing" : String.join("\n", events);
        }
    }

    private void keep(String versions) {
        closeStore();
        store = open(versions.equals("all") ? Retention.all() : new Retention.Versions(Integer.parseInt(versions)));
    }

    private String rows(ScriptCommand command) throws IOException {
        KeyRange keys = command.words().stream()
                .filter(word -> !word.startsWith("@"))
                .map(TransactionDraft::keys)
                .findFirst()
                .orElse(KeyRange.all());
        Optional<Long> revision = revision(command);
        List<String> rows = new ArrayList<>();
        TableSet set = store.parts.state().hold();
        try (RowCursor cursor = set.cursor()) {
            for (cursor.seek(KeyRange.all().storedFrom(), Long.MAX_VALUE); cursor.valid(); cursor.next()) {
                Key key = Key.ofStored(cursor.key());
                if (keys.contains(key) && revision.orElse(cursor.revision()) == cursor.revision()) {
                    rows.add(InWords.row(key, VersionReader.changeAt(cursor)));
                }
            }
        } finally {
            store.parts.state().release(set);
        }
        return String.join("\n", rows);
    }

    private void closeStore() {
        snapshots.values().forEach(Snapshot::close);
        snapshots.clear();
        store.close();
    }

    @Override
    public void close() {
        closeStore();
        disk.requireAllClosed();
    }
}
