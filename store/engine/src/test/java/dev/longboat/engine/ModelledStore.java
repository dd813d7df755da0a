package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.api.internal.Lookup;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.revert.RevertAttempt;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.manifest.Totals;
import dev.longboat.rows.Reach;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.zip.CRC32C;

/// A store and its model side by side. Whatever is done to one is done to the other, and every
/// answer is compared with the model's. Confined to the test's thread.
final class ModelledStore implements AutoCloseable {
    static final long EPOCH_MILLIS = 1_000_000;

    private final StoreModel model;
    private final SimClock clock = new SimClock(EPOCH_MILLIS);
    private final RandomHistory history;
    private final Samples samples;
    private final StoreOptions options;
    private final boolean threads;
    private final List<Held> held = new ArrayList<>();
    private final ModelledWatches watches;
    private final CRC32C answers = new CRC32C();
    SimDisk disk = new SimDisk();
    private Store store;

    /// An open snapshot, with what is needed to ask the model what it must see.
    private record Held(Snapshot snapshot, long began, View view, Reach reach) {}

    /// @param threads whether the store works on threads of its own; then many transactions of a
    ///     burst are in flight at once
    ModelledStore(long seed, StoreOptions options, int keyCount, int valueBytesMax, boolean threads) {
        this.options = options;
        this.model = new StoreModel(options.settings(StoreSettings.defaults()));
        this.threads = threads;
        this.history = new RandomHistory(seed, model, keyCount, valueBytesMax);
        this.samples = history.samples();
        this.watches = new ModelledWatches(model, history.another(seed + 1));
        this.store = open();
    }

    private Store open() {
        Store opened = Store.open(new StorePorts(disk, clock, new SimRandomness(7), threads), options);
        model.configure(opened.settings()); // WishedSettingsTest shows which options a start takes.
        return opened;
    }

    /// Does a random thing to the store and to its model, then compares some of their answers.
    void step() {
        switch (samples.below(40)) {
            case 0 -> restart();
            case 1 -> kill();
            case 2, 3 -> clock.stepWall(Duration.ofMillis(samples.below(60) - 30L));
            case 4, 5 -> clock.advance(Duration.ofMillis(samples.below(20)));
            case 6, 7 -> hold();
            case 8 -> letGo();
            case 9 -> abandonUpload();
            case 38 -> configure();
            case 39 -> trimTo();
            case 36, 37 -> revert();
            case 35 -> undo();
            case 10, 11 -> commit(history.transaction(), true);
            case 12, 13, 14, 15, 16, 17 -> burst();
            default -> commit(history.transaction(), false);
        }
        watches.step(store);
        check();
    }

    /// Does a random thing like [#step()], but compares only what watches tell.
    void watchedStep() {
        switch (samples.below(40)) {
            case 0 -> reopen();
            case 1 -> reopenAfterKill();
            case 2 -> clock.advance(Duration.ofMillis(samples.below(20)));
            case 3, 4 -> trimTo();
            case 5 -> configure();
            case 6, 7 -> revert();
            default -> burst();
        }
        watches.step(store);
    }

    /// Does a [#step()] in a store that mostly drops deleted keys. Keys are often deleted, and the
    /// horizon stays close, so that many begin anew before merges have left out their old rows.
    ///
    /// @param byRules whether the close horizons are those of prefixes with random rules
    void droppingStep(boolean byRules) {
        if (!model.dropsDeletedKeys() ? samples.oneIn(4) : samples.oneIn(40)) {
            model.dropDeletedKeys(!model.dropsDeletedKeys());
            store.configureTrimming(store.trimSettings().withDropsDeletedKeys(model.dropsDeletedKeys()));
        }
        if (samples.oneIn(2)) {
            commit(Transaction.of(new Operation.Delete(KeyRange.only(history.key()))), false);
        }
        long close = model.revision() - samples.below(4);
        if (byRules && samples.oneIn(2)) {
            RuleModel.Step step = model.rules.draw(history, model);
            step.call().accept(store);
            model.rules = step.after();
        } else if (!byRules && close > model.horizon() && samples.oneIn(3)) {
            store.trimTo(close);
            model.trimTo(close);
        }
        step();
    }

    /// Returns how often a key has begun anew.
    long restartedKeys() {
        return model.keys().stream()
                .flatMap(key -> model.events(key).stream().skip(1))
                .filter(event -> event instanceof ModelEvent.Put && event.ordinal() == 1)
                .count();
    }

    ModelledWatches watches() {
        return watches;
    }

    private void commit(Transaction transaction, boolean uploaded) {
        StoreModel.Outcome expected = model.commit(transaction, clock.wallMillis());
        Transaction given = uploaded ? upload(transaction) : transaction;
        compare(store.commitAsync(given), expected);
        answers.update(expected.told().getBytes(StandardCharsets.UTF_8));
    }

    /// Brings a range back to an earlier revision, after a look at what this will do. Sometimes
    /// another change comes between the draft and its entry. Then the draft must be refused if the
    /// change is in its range, and the revert does its work all the same.
    private void revert() {
        KeyRange range = history.range();
        long then = history.readable();
        String author = RandomHistory.authorOf(then);
        boolean isRefused = new ForgottenModel(model).refusesRevert(store, range, then)
                || RuleModel.refuses(range, then, model.reach(), () -> store.revert(range, then));
        if (!isRefused && samples.oneIn(3)) {
            RevertAttempt.Plan plan = RevertAttempt.Plan.of(Revert.to(range, then));
            try (RevertAttempt attempt = store.core().reverts().attempt(plan, author)) {
                long before = model.revision();
                commit(history.shortTransaction(), false);
                if (model.isChanged(range, before + 1, model.revision())) {
                    assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
                }
            }
        }
        if (new ForgottenModel(model).refusesRevert(store, range, then)) {
            return;
        }
        List<Key> leftOut = store.prefixHorizons().forgottenAt(range, then);
        Reverted foreseen = store.foreseeRevert(Revert.to(range, then).without(leftOut), _ -> {});
        StoreModel.Outcome expected = model.revert(range, then, author, List.of(), clock.wallMillis());
        Reverted done = store.revert(Revert.to(range, then).without(leftOut), author);
        assertThat(Told.reverted(done)).isEqualTo(expected.told());
        assertThat(Told.reverted(foreseen.at(done.revision()))).isEqualTo(expected.told());
        answers.update(expected.told().getBytes(StandardCharsets.UTF_8));
    }

    /// Takes back what one of the last revisions did. Those before it may no longer be readable.
    private void undo() {
        long undone = model.revision() - samples.below(12);
        String author = RandomHistory.authorOf(undone);
        if (undone <= Math.max(1, model.horizon())) {
            assertThatThrownBy(() -> store.undo(Undo.of(undone), author))
                    .isInstanceOf(undone < 2 ? InvalidRequestException.class : RevisionException.class);
            return;
        } else if (new ForgottenModel(model).refusesUndo(store, undone)) {
            return;
        }
        boolean needsForgottenKey = model.keys().stream()
                .filter(key -> RuleModel.along(key, model.reach()).horizon() >= undone)
                .map(model::revisionsOf)
                .anyMatch(revisions -> !revisions.isEmpty() && revisions.getLast() == undone);
        Undo undo = Undo.of(undone).skippingConflicts();
        Undone done;
        try {
            done = store.undo(undo, author);
            assertThat(needsForgottenKey).isFalse();
        } catch (RevisionException e) {
            if (new ForgottenModel(model).endsUndo(store, undone, e)) {
                return;
            }
            done = store.undo(undo.without(store.prefixHorizons().forgottenAt(KeyRange.all(), undone - 1)), author);
        }

        StoreModel.Outcome expected = model.undo(undone, author, clock.wallMillis());
        assertThat(Told.undone(done.revision(), done)).isEqualTo(expected.told());
        answers.update(expected.told().getBytes(StandardCharsets.UTF_8));
    }

    /// Commits several transactions, none of which waits for the one before. Their values are
    /// short, because a long value would be uploaded first, and the other transactions would
    /// overtake it.
    private void burst() {
        List<StoreModel.Outcome> expected = new ArrayList<>();
        List<CompletableFuture<Commit>> commits = new ArrayList<>();
        for (int left = 1 + samples.below(20); left > 0; left--) {
            Transaction transaction = history.shortTransaction();
            expected.add(model.commit(transaction, clock.wallMillis()));
            commits.add(store.commitAsync(transaction));
        }
        for (int i = 0; i < expected.size(); i++) {
            compare(commits.get(i), expected.get(i));
        }
    }

    private static void compare(CompletableFuture<Commit> commit, StoreModel.Outcome expected) {
        String found = commit.handle((done, failure) -> switch (failure) {
                    case null -> Told.commit(done);
                    case InvalidRequestException refusal -> "refused: " + refusal.reason();
                    case CompletionException wrapped
                    when wrapped.getCause() instanceof InvalidRequestException refusal ->
                        "refused: " + refusal.reason();
                    default -> throw new AssertionError(failure);
                })
                .join();
        assertThat(found)
                .isEqualTo(
                        expected.refusal().map(reason -> "refused: " + reason).orElse(expected.told()));
    }

    /// Uploads the values of a transaction, and returns the transaction with the uploads.
    private Transaction upload(Transaction transaction) {
        return transaction.doing(upload(transaction.then()), upload(transaction.otherwise()));
    }

    private List<Operation> upload(List<Operation> operations) {
        return operations.stream()
                .map(operation -> operation instanceof Operation.Put put
                                && put.value() instanceof NewValue.Bytes value
                                && value.size() > 0
                        ? put.with(upload(value.bytes()))
                        : operation)
                .toList();
    }

    private NewValue upload(byte[] value) {
        try (Upload upload = store.upload()) {
            for (int at = 0; at < value.length; ) {
                int bytes = Math.min(value.length - at, 1 + samples.below(10_000));
                upload.append(ByteBuffer.wrap(value, at, bytes)).join();
                at += bytes;
            }
            return upload.finish().join();
        }
    }

    private void abandonUpload() {
        try (Upload upload = store.upload()) {
            upload.append(ByteBuffer.wrap(samples.bytes(1 + samples.below(9000))))
                    .join();
        }
    }

    /// Makes another revision the oldest readable one, or tries one that must be refused.
    private void trimTo() {
        long revision = model.horizon() + samples.below((int) (model.revision() - model.horizon()) + 2);
        if (revision > model.revision() || revision <= model.horizon()) {
            assertThatThrownBy(() -> store.trimTo(revision)).isInstanceOf(RevisionException.class);
        } else {
            store.trimTo(revision);
            model.trimTo(revision);
        }
        if (model.horizon() > 1) {
            assertThatThrownBy(() -> store.core().tryGet(history.key(), View.at(model.horizon() - 1)))
                    .isInstanceOfSatisfying(
                            RevisionException.class,
                            e -> assertThat(e.reason()).isNotEqualTo(RevisionException.Reason.FUTURE));
        }
    }

    private void hold() {
        View view = history.view();
        held.add(new Held(store.snapshot(view), model.revision(), view, model.reach()));
        if (held.size() > 4) {
            letGo();
        }
    }

    private void letGo() {
        if (!held.isEmpty()) {
            held.remove(samples.below(held.size())).snapshot().close();
        }
    }

    /// Changes the settings, mostly in a store that keeps only some versions.
    private void configure() {
        if (model.rules.ruled().isEmpty() && (samples.oneIn(3) || model.reach().limitsVersions())) {
            StoreSettings settings = history.settings();
            store.configure(settings);
            model.configure(settings);
        }
    }

    private void restart() {
        reopen();
        checkAll();
    }

    private void reopen() {
        letGoOfAll();
        store.close();
        disk.requireAllClosed();
        store = open();
        watches.resume(store);
    }

    private void kill() {
        reopenAfterKill();
        checkAll();
    }

    /// Reopens the store as after a kill of the process: nothing that was written is lost, but
    /// nothing was closed in order.
    private void reopenAfterKill() {
        held.clear();
        SimDisk left = disk.crash(CrashChoice.keepAll());
        abandon(disk, store);
        disk = left;
        store = open();
        watches.resume(store);
    }

    /// Cuts the power of a store's disk, then closes the store to give back its memory.
    static void abandon(SimDisk disk, Store store) {
        disk.cutPower();
        try {
            store.close();
        } catch (SimulatedCrash _) {
            // The store has tried to write, and its disk has no power.
        }
    }

    // ---- Checks

    /// Compares some answers of the store with the model's.
    private void check() {
        assertThat(store.revision()).isEqualTo(model.revision());
        assertThat(store.settings()).isEqualTo(model.settings());
        assertThat(store.oldestRevision()).isEqualTo(Math.max(1, model.horizon()));
        assertThat(store.prefixHorizons()).isEqualTo(model.reach().prefixHorizons());
        checkTotals();
        assertThat(Told.leases(store)).isEqualTo(Told.leases(model, model.revision()));
        Key key = history.key();
        View view = history.view();
        checkGet(key, view);
        checkTryGet(key);
        try (Snapshot snapshot = store.snapshot(view)) {
            checkRange(new Held(snapshot, model.revision(), view, model.reach()));
        }
        checkHistory(key, view);
        if (!held.isEmpty()) {
            Held one = held.get(samples.below(held.size()));
            checkRange(one);
            checkGet(history.key(), one);
        }
        assertThatThrownBy(() -> store.get(key, View.at(model.revision() + 1)))
                .isInstanceOfSatisfying(
                        RevisionException.class,
                        e -> assertThat(e.reason()).isEqualTo(RevisionException.Reason.FUTURE));
    }

    /// Compares how often keys have been changed in all. When this happened is compared with stores
    /// that have the same history and other options (E8).
    private void checkTotals() {
        List<ModelEvent.Put> puts = model.keys().stream()
                .flatMap(key -> model.events(key).stream())
                .filter(ModelEvent.Put.class::isInstance)
                .map(ModelEvent.Put.class::cast)
                .toList();
        long created = puts.stream()
                .filter(put -> put.version().createRevision() == put.revision())
                .count();
        long keys = model.count(model.revision());
        Totals totals = store.parts.state().totals();
        assertThat(totals).isEqualTo(new Totals(totals.commitTime(), keys, puts.size(), created - keys));
        try (Snapshot snapshot = store.snapshot()) {
            String told =
                    snapshot.activity(EPOCH_MILLIS, clock.wallMillis() + 1000, 3) + " from " + snapshot.largeChanges(3);
            answers.update(told.getBytes(StandardCharsets.UTF_8));
        }
    }

    private void checkGet(Key key, View view) {
        try (Snapshot snapshot = store.snapshot(view)) {
            checkGet(key, new Held(snapshot, model.revision(), view, model.reach()));
        }
        Optional<String> expected = model.find(key, model.revision(), view).map(Told::version);
        answers.update(expected.toString().getBytes(StandardCharsets.UTF_8));
    }

    private void checkGet(Key key, Held read) {
        Runnable get = () -> read.snapshot().get(key);
        if (RuleModel.refuses(KeyRange.only(key), read.view().revision(), read.reach(), get)) {
            return;
        }
        Optional<String> expected =
                model.find(key, read.began(), read.view(), read.reach()).map(Told::version);
        boolean had = model.had(key, read.began(), read.view(), read.reach());
        try {
            assertThat(read.snapshot().get(key).map(Told::version))
                    .describedAs("%s at %s, begun at %d", Told.key(key), read.view(), read.began())
                    .isEqualTo(expected);
            assertThat(had && expected.isEmpty())
                    .describedAs(
                            "%s at %s, begun at %d, is told to be absent", Told.key(key), read.view(), read.began())
                    .isFalse();
        } catch (RevisionException e) {
            new ForgottenModel(model).check(e, read.view(), read.reach());
            assertThat(expected).isEmpty();
            assertThat(model.isDropped(key, read.began(), read.reach()))
                    .describedAs("%s, although it counts as never seen", e)
                    .isFalse();
        }
    }

    private void checkTryGet(Key key) {
        Optional<String> expected =
                model.find(key, model.revision(), View.NEWEST).map(Told::version);
        switch (store.core().tryGet(key, View.NEWEST)) {
            case Lookup.Found found -> assertThat(Told.version(found.pair())).isEqualTo(expected.orElse("nothing"));
            case Lookup.Absent _ -> assertThat(expected).isEmpty();
            case Lookup.OnDisk _, Lookup.Unconfirmed _ -> {}
        }
    }

    /// Reads the history of a key page by page, and compares it with the model's.
    private void checkHistory(Key key, View view) {
        int limit = 1 + samples.below(3);
        List<String> told = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(view)) {
            Runnable first = () -> snapshot.history(key, Long.MAX_VALUE, 1);
            if (RuleModel.refuses(KeyRange.only(key), view.revision(), model.reach(), first)) {
                return;
            }
            for (long before = Long.MAX_VALUE; before > 0; ) {
                List<KeyEvent> page = snapshot.history(key, before, limit);
                page.forEach(event -> told.add(Told.event(event)));
                before = page.size() == limit ? page.getLast().revision() : 0;
            }
        } catch (RevisionException e) {
            new ForgottenModel(model).check(e, view, model.reach());
        }
        assertThat(told)
                .describedAs("the history of %s at %s", Told.key(key), view)
                .isEqualTo(model.history(key, model.revision(), view, model.reach()).stream()
                        .map(Told::event)
                        .toList());
    }

    private void checkRange(Held read) {
        Snapshot snapshot = read.snapshot();
        View view = read.view();
        KeyRange range = history.range();
        Runnable[] reads = {() -> snapshot.count(range), () -> snapshot.range(range, Order.ASCENDING)};
        if (RuleModel.refuses(range, view.revision(), read.reach(), reads)) {
            return;
        }
        long limit = samples.oneIn(3) ? samples.below(5) : Long.MAX_VALUE;
        List<ModelEvent.Put> seen = model.range(range, read.began(), view, read.reach());
        List<String> expected = seen.stream().map(Told::version).toList();
        boolean whole = checkScan(read, range, Order.ASCENDING, limit, expected);
        checkScan(read, range, Order.DESCENDING, limit, expected.reversed());
        if (whole && limit == Long.MAX_VALUE) {
            assertThat(snapshot.count(range)).isEqualTo(expected.size());
        }
        Tally tally = snapshot.tally(range, Long.MAX_VALUE);
        assertThat(tally.keys()).isEqualTo(seen.size());
        assertThat(tally.valueBytes())
                .isEqualTo(seen.stream().mapToLong(put -> put.value().length).sum());
        checkEvents(read, range);
    }

    /// Compares what has happened to a range after some revision with the histories of its keys.
    private void checkEvents(Held read, KeyRange range) {
        long after = samples.oneIn(3) ? 0 : samples.below((int) model.revision() + 1);
        List<String> told = new ArrayList<>();
        try (EventCursor events = read.snapshot().events(range, after)) {
            while (events.next()) {
                told.add(Told.event(events.current()));
            }
        }
        List<ModelEvent> expected = model.keys().stream()
                .filter(range::contains)
                .flatMap(key -> model.history(key, read.began(), read.view(), read.reach()).stream())
                .toList();
        assertThat(told)
                .describedAs("%s after %d at %s, begun at %d", range, after, read.view(), read.began())
                .isEqualTo(expected.stream()
                        .filter(event -> event.revision() > after)
                        .map(Told::event)
                        .toList());
        assertThat(read.snapshot().lastChange(range))
                .describedAs("the last change of %s at %s, begun at %d", range, read.view(), read.began())
                .isEqualTo(expected.stream().mapToLong(ModelEvent::revision).max());
    }

    /// Scans a range and compares the result with the model's. The scan must be complete, or end at
    /// a key of which the store cannot say whether it existed.
    ///
    /// @return whether the scan was complete, and not refused
    private boolean checkScan(Held read, KeyRange range, Order order, long limit, List<String> expected) {
        View view = read.view();
        List<String> told = new ArrayList<>();
        boolean whole = true;
        try (KeyCursor cursor = read.snapshot().range(range, order)) {
            while (told.size() < limit && cursor.next()) {
                told.add(Told.version(cursor.current()));
            }
        } catch (RevisionException e) {
            new ForgottenModel(model).check(e, view, read.reach());
            whole = false;
        }
        assertThat(told)
                .describedAs("%s at %s, begun at %d, %s", range, view, read.began(), order)
                .isEqualTo(expected.stream().limit(whole ? limit : told.size()).toList());
        if (whole && limit == Long.MAX_VALUE) {
            assertThat(model.keys().stream()
                            .filter(range::contains)
                            .filter(key -> model.had(key, read.began(), view, read.reach())))
                    .describedAs("%s at %s, begun at %d, leaves nothing out", range, view, read.began())
                    .hasSize(expected.size());
        }
        return whole;
    }

    /// Compares every key with the model, at the newest view and at every older revision.
    void checkAll() {
        for (long revision = model.horizon(); revision <= model.revision(); revision++) {
            View view = View.at(revision);
            try (Snapshot snapshot = store.snapshot(view)) {
                for (KeyRange kept : snapshot.prefixHorizons().keptAt(KeyRange.all(), revision)) {
                    List<String> expected = model.range(kept, model.revision(), view).stream()
                            .map(Told::version)
                            .toList();
                    Held read = new Held(snapshot, model.revision(), view, model.reach());
                    checkScan(read, kept, Order.ASCENDING, Long.MAX_VALUE, expected);
                }
            }
        }
        model.keys().forEach(key -> checkGet(key, View.NEWEST));
    }

    /// Returns a checksum of all answers so far.
    long answers() {
        return answers.getValue();
    }

    @Override
    public void close() {
        watches.close();
        letGoOfAll();
        store.close();
        disk.requireAllClosed();
    }

    private void letGoOfAll() {
        held.forEach(each -> each.snapshot().close());
        held.clear();
    }
}
