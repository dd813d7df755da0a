package dev.longboat.access;

import dev.longboat.api.Condition;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Freshness;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.LogQuery;
import dev.longboat.api.NewValue;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Revert;
import dev.longboat.api.Revisions;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Batch;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.SearchBudget;
import dev.longboat.engine.internal.core.WriteId;
import dev.longboat.engine.internal.shared.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Every way to use a guarded store that the test of the matrix knows, each with the rule that says
/// who may do it. The rules are written from the documentation and share nothing with the code that
/// they check. Immutable; holds no state.
final class Matrix {
    private static final Freshness ANY_AGE = new Freshness.AtLeast(0);

    /// Leases that exist in each case: one of the user himself, and one of somebody else.
    static final long OWN_LEASE = 11;

    static final long FOREIGN_LEASE = 12;

    /// No lease has this id, except within a case that grants it.
    static final long NO_LEASE = 13;

    private static final List<Span> KEYS =
            List.of(Span.key("b"), Span.key("ba"), Span.key("bz"), Span.key("c"), Span.key("a"));
    private static final List<Span> RANGES = List.of(
            Span.prefix("b"),
            Span.range("b", "bz"),
            Span.range("b", "ca"),
            Span.range("a", "ba"),
            Span.range("ba", "bc"),
            Span.range("c", "b"),
            Span.range("c", "d"),
            Span.from("b"),
            Span.prefix(""),
            Span.users());
    private static final List<Span> BOTH =
            Stream.concat(KEYS.stream(), RANGES.stream()).toList();
    private static final Caller CALLER = new Caller();

    private Matrix() {}

    /// A use of the store. What it returns is closed.
    ///
    /// @param method the method that is shown to be guarded, with the number of its parameters
    /// @param what says in words what is done
    /// @param isAllowed the rule
    record Use(String method, String what, Predicate<GrantedSpans> isAllowed, Function<GuardedStore, Object> action) {}

    /// An operation of a transaction with its rule.
    private record Step(String what, Predicate<GrantedSpans> isAllowed, Operation operation) {}

    private static Predicate<GrantedSpans> on(Right right, Span keys) {
        return granted -> granted.allow(right, keys);
    }

    private static Predicate<GrantedSpans> onAll(Right right) {
        return on(right, Span.prefix(""));
    }

    private static Predicate<GrantedSpans> somewhere(Right right) {
        return granted -> granted.allowSomewhere(right);
    }

    private static Predicate<GrantedSpans> forLease(long lease) {
        return lease == FOREIGN_LEASE ? onAll(Right.ADMIN) : somewhere(Right.READ);
    }

    static List<Use> uses() {
        List<Use> uses = new ArrayList<>();
        transactions(uses);
        reads(uses);
        sweeps(uses);
        reverts(uses);
        leases(uses);
        wholeStore(uses);
        snapshots(uses);
        conflicts(uses);
        return uses;
    }

    private static void conflicts(List<Use> uses) {
        for (Span keys : BOTH) {
            uses.add(new Use("conflicts/2", "of " + keys, somewhere(Right.READ), store -> {
                store.conflicts(keys.keys(), _ -> true);
                return "";
            }));
        }
        for (Span key : KEYS) {
            uses.add(new Use(
                    "bringBack/2", "of " + key, on(Right.WRITE, key), store -> store.bringBack(key.only(), _ -> true)));
        }
    }

    private static void transactions(List<Use> uses) {
        for (Step step : steps()) {
            Operation operation = step.operation();
            commits(uses, step, "alone", Transaction.of(operation));
            commits(uses, step, "otherwise", Transaction.of().otherwise(operation));
            Transaction within = Transaction.of(new Operation.Nested(Transaction.of(operation)));
            commits(uses, step, "nested", within);
            commits(
                    uses,
                    step,
                    "nested in the branch that is not taken",
                    Transaction.of()
                            .otherwise(new Operation.Nested(Transaction.of().otherwise(operation))));
        }
        for (Span keys : BOTH) {
            Condition condition = new Condition.Numeric(keys.keys(), Condition.Field.VERSION, Condition.Is.LESS, 9);
            Condition value = new Condition.Content(keys.keys(), Condition.Is.GREATER, new byte[] {1});
            for (Condition each : List.of(condition, value)) {
                Step step = new Step("condition on " + keys, on(Right.READ, keys), Operation.get("b"));
                commits(uses, step, "alone", Transaction.when(each));
                commits(uses, step, "nested", Transaction.of(new Operation.Nested(Transaction.when(each))));
            }
        }
    }

    private static void commits(List<Use> uses, Step step, String place, Transaction transaction) {
        String what = step.what() + ", " + place;
        // Who may use the lease of another is decided when the operation is carried out.
        if (step.what().endsWith("a foreign lease")) {
            if (place.equals("alone") || place.equals("nested")) {
                uses.add(new Use("commit/1", what, step.isAllowed(), store -> store.commit(transaction)));
                uses.add(new Use(
                        "commitAsync/2",
                        what,
                        step.isAllowed(),
                        store -> done(store.commitAsync(transaction, CALLER))));
            }
            return;
        }
        uses.add(new Use("commit/1", what, step.isAllowed(), store -> store.commit(transaction)));
        if (place.equals("alone")) {
            uses.add(new Use(
                    "requireAllowed/1", what, step.isAllowed(), without(store -> store.requireAllowed(transaction))));
            uses.add(new Use(
                    "withWriteOnly/0",
                    what,
                    step.isAllowed(),
                    store -> store.withWriteOnly().commit(transaction)));
            uses.add(new Use(
                    "commitAsync/2", what, step.isAllowed(), store -> done(store.commitAsync(transaction, CALLER))));
            WriteId id = new WriteId(1, 1, 1, 1);
            uses.add(new Use(
                    "commitAsync/3",
                    what,
                    step.isAllowed(),
                    store -> done(store.commitAsync(transaction, CALLER, id))));
            // A single store knows no outcome, but the rights are checked before it is asked.
            uses.add(new Use(
                    "resolve/2",
                    what,
                    step.isAllowed(),
                    store -> store.resolve(transaction, id).isCompletedExceptionally()));
        }
    }

    /// Waits for a change.
    private static Object done(CompletableFuture<?> change) {
        change.join();
        return "";
    }

    private static List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (Span key : KEYS) {
            Key only = key.only();
            NewValue value = NewValue.of(new byte[] {1, 2, 3});
            steps.add(new Step("put " + key, on(Right.WRITE, key), new Operation.Put(only, value)));
            steps.add(new Step(
                    "put " + key + " on an own lease",
                    on(Right.WRITE, key),
                    new Operation.Put(only, value, OWN_LEASE)));
            steps.add(new Step(
                    "put " + key + " on a foreign lease",
                    on(Right.WRITE, key).and(forLease(FOREIGN_LEASE)),
                    new Operation.Put(only, value, FOREIGN_LEASE)));
            steps.add(new Step(
                    "put " + key + " on a new lease",
                    on(Right.WRITE, key),
                    new Operation.Put(only, value, NO_LEASE, 1000)));
            steps.add(new Step("erase " + key, on(Right.ADMIN, key), new Operation.Erase(only, 2)));
            steps.add(new Step("get " + key, on(Right.READ, key), new Operation.Get(only)));
        }
        for (Span keys : BOTH) {
            steps.add(new Step("delete " + keys, on(Right.WRITE, keys), new Operation.Delete(keys.keys())));
            steps.add(new Step("purge " + keys, on(Right.ADMIN, keys), new Operation.Purge(keys.keys())));
            steps.add(new Step("trim " + keys, on(Right.ADMIN, keys), new Operation.Trim(keys.keys(), 1)));
            steps.add(new Step(
                    "trim " + keys + " by time", on(Right.ADMIN, keys), new Operation.TrimBefore(keys.keys(), 1)));
            steps.add(new Step("read " + keys, on(Right.READ, keys), new Operation.Range(keys.keys(), 0)));
            steps.add(new Step("count " + keys, on(Right.READ, keys), new Operation.Count(keys.keys())));
        }
        steps.add(new Step("grant", somewhere(Right.WRITE), new Operation.Grant(NO_LEASE, 1000)));
        steps.add(new Step("revoke an own lease", somewhere(Right.WRITE), new Operation.Revoke(OWN_LEASE)));
        steps.add(new Step("revoke a foreign lease", forLease(FOREIGN_LEASE), new Operation.Revoke(FOREIGN_LEASE)));
        return steps;
    }

    private static void reads(List<Use> uses) {
        for (Span keys : BOTH) {
            uses.add(new Use(
                    "requireReading/1",
                    keys + "",
                    on(Right.READ, keys),
                    without(store -> store.requireReading(keys.keys()))));
        }
        for (Span key : KEYS) {
            Predicate<GrantedSpans> rule = on(Right.READ, key);
            uses.add(new Use("get/1", key + "", rule, store -> store.get(key.only())));
            uses.add(new Use(
                    "get/2", key + " as it was", rule, store -> store.get(key.only(), View.at(store.revision()))));
            uses.add(new Use("origin/1", key + "", rule, store -> store.origin(key.only())));
            uses.add(new Use("endElsewhere/2", key + "", rule, store -> store.endElsewhere(key.only(), 1)));
            uses.add(new Use("tryGet/2", key + "", rule, store -> store.tryGet(key.only(), View.NEWEST)));
            uses.add(new Use("tryGet/3", key + "", rule, store -> store.tryGet(key.only(), View.NEWEST, ANY_AGE)));
        }
        for (Span keys : BOTH) {
            uses.add(new Use(
                    "watch/2",
                    keys + "",
                    on(Right.READ, keys),
                    store -> store.watch(WatchQuery.of(keys.keys()).withPrevious(), () -> {})));
        }
    }

    private static void sweeps(List<Use> uses) {
        for (Span keys : BOTH) {
            uses.add(new Use(
                    "commitLarge/3",
                    keys + "",
                    on(Right.WRITE, keys),
                    store -> store.commitLarge(
                            List.of(new Operation.Delete(keys.keys())), List.of(), store.revision())));
            uses.add(new Use("deleteAll/1", keys + "", on(Right.WRITE, keys), store -> store.deleteAll(keys.keys())));
            for (Sweep sweep : List.of(new Sweep.Delete(), new Sweep.Purge(), new Sweep.Keep(1), new Sweep.Before(1))) {
                Right right = sweep instanceof Sweep.Delete ? Right.WRITE : Right.ADMIN;
                uses.add(new Use(
                        "sweepBatchAsync/5",
                        sweep + " of " + keys,
                        on(right, keys),
                        store -> done(store.sweepBatchAsync(keys.keys(), sweep, 10, CALLER, _ -> {}))));
                uses.add(new Use(
                        "foreseeBatch/3",
                        sweep + " of " + keys,
                        on(Right.READ, keys),
                        store -> store.foreseeBatch(keys.keys(), sweep, 10)));
            }
        }
    }

    private static void reverts(List<Use> uses) {
        for (Span keys : BOTH) {
            uses.add(new Use(
                    "revert/1",
                    keys + "",
                    on(Right.WRITE, keys),
                    store -> store.revert(Revert.to(keys.keys(), store.revision()))));
            uses.add(new Use(
                    "foreseeRevert/2",
                    keys + "",
                    on(Right.READ, keys),
                    store -> store.foreseeRevert(Revert.to(keys.keys(), store.revision()), _ -> {})));
            List<Key> leftOut = List.of(Key.of("b"));
            uses.add(new Use(
                    "revert/1",
                    keys + " in part",
                    on(Right.WRITE, keys),
                    store -> store.revert(
                            Revert.to(keys.keys(), store.revision()).without(leftOut))));
            uses.add(new Use(
                    "foreseeRevert/2",
                    keys + " in part",
                    on(Right.READ, keys),
                    store -> store.foreseeRevert(
                            Revert.to(keys.keys(), store.revision()).without(leftOut), _ -> {})));
        }
        for (Span key : KEYS) {
            uses.add(new Use("log/1", key + "", on(Right.READ, key), store -> store.log(LogQuery.of(key.keys()))));
            uses.add(new Use(
                    "diff/1",
                    key + "",
                    on(Right.READ, key),
                    store -> store.diff(DiffQuery.between(key.keys(), store.revision(), 0))));
        }
        uses.add(new Use("eraseMessage/1", "", onAll(Right.ADMIN), store -> store.eraseMessage(2)));
        // The newest revision has put these two keys: see MatrixTest.
        Predicate<GrantedSpans> both = on(Right.WRITE, Span.key("ba")).and(on(Right.WRITE, Span.key("c")));
        uses.add(new Use(
                "noting/1",
                "undo",
                both,
                store -> store.noting(Note.of("why")).undos().run(Undo.of(store.revision()))));
        Function<GuardedStore, Undo> newest = store -> Undo.of(Revisions.of(store.revision()));
        uses.add(new Use("undos/0", "run", both, store -> store.undos().run(newest.apply(store))));
        uses.add(new Use(
                "undos/0", "batch", both, store -> store.undos().batch(newest.apply(store), Batch.Start.PLAIN)));
        uses.add(new Use(
                "undos/0",
                "within",
                on(Right.WRITE, Span.key("ba")),
                store -> store.undos().run(newest.apply(store).within(KeyRange.prefix("b")))));
        uses.add(new Use(
                "undos/0",
                "foresee",
                on(Right.READ, Span.key("ba")).and(on(Right.READ, Span.key("c"))),
                store -> store.undos().foresee(newest.apply(store), (_, _) -> {})));
    }

    private static void leases(List<Use> uses) {
        for (long lease : List.of(OWN_LEASE, FOREIGN_LEASE, NO_LEASE)) {
            uses.add(new Use(
                    "sharedLeases/0",
                    "lease " + lease,
                    forLease(lease),
                    store -> done(store.sharedLeases().renew(lease, Runnable::run))));
            uses.add(new Use(
                    "mayHaveLease/1", "lease " + lease, somewhere(Right.WRITE), store -> store.mayHaveLease(lease)));
            uses.add(new Use("heldKeys/3", "lease " + lease, somewhere(Right.READ), store -> held(store, lease)));
            uses.add(new Use(
                    "isFreeLease/1", "lease " + lease, somewhere(Right.WRITE), store -> store.isFreeLease(lease)));
        }
        uses.add(new Use("leases/2", "all", somewhere(Right.READ), store -> store.leases(0, 10)));
        uses.add(new Use("drawLease/0", "", somewhere(Right.WRITE), GuardedStore::drawLease));
    }

    private static HeldKeys held(GuardedStore store, long lease) {
        return store.heldKeys(new Lease(lease, Duration.ofHours(1), 1), new byte[0], 10);
    }

    /// Returns the action of a use without a result.
    private static Function<GuardedStore, Object> without(Consumer<GuardedStore> action) {
        return store -> {
            action.accept(store);
            return "";
        };
    }

    private static void wholeStore(List<Use> uses) {
        uses.add(new Use("requireAnyRight/0", "", somewhere(Right.READ), store -> {
            store.requireAnyRight();
            return "";
        }));
        uses.add(new Use("requireOnAll/2", "", onAll(Right.ADMIN), store -> {
            store.requireOnAll(Right.ADMIN, "administer");
            return "";
        }));
        uses.add(new Use("requireReadingAll/0", "", onAll(Right.READ), store -> {
            store.requireReadingAll();
            return "";
        }));
        uses.add(new Use("requireLogin/0", "", _ -> true, without(GuardedStore::requireLogin)));
        for (Span keys : BOTH) {
            Transaction delete = Transaction.of().otherwise(new Operation.Delete(keys.keys()));
            uses.add(new Use(
                    "requireReading/1",
                    "of " + keys,
                    on(Right.READ, keys),
                    without(store -> store.requireReading(keys.keys()))));
            uses.add(new Use(
                    "requireAllowed/1",
                    "of " + keys,
                    on(Right.WRITE, keys),
                    without(store -> store.requireAllowed(delete))));
            uses.add(new Use(
                    "withWriteOnly/0",
                    "of " + keys,
                    on(Right.WRITE, keys),
                    store -> store.withWriteOnly().commit(delete)));
        }
        uses.add(new Use("advanceRevision/1", "", onAll(Right.ADMIN), without(store -> store.advanceRevision(1))));
        uses.add(new Use("compactedRevision/0", "", _ -> true, GuardedStore::compactedRevision));
        uses.add(new Use(
                "compactAsync/2", "", onAll(Right.ADMIN), store -> done(store.compactAsync(store.revision(), CALLER))));
        uses.add(new Use("principal/0", "", _ -> true, GuardedStore::principal));
        uses.add(new Use("barrier/0", "", _ -> true, store -> store.barrier().isDone()));
        uses.add(new Use(
                "barrier/2",
                "",
                _ -> true,
                store -> store.barrier(View.NEWEST, ANY_AGE).isDone()));
        uses.add(new Use("isReplica/0", "", _ -> true, GuardedStore::isReplica));
        uses.add(new Use("locally/1", "", somewhere(Right.READ), store -> store.locally(store::snapshot)));
        uses.add(new Use("revision/0", "", somewhere(Right.READ), GuardedStore::revision));
        uses.add(new Use("oldestRevision/0", "", somewhere(Right.READ), GuardedStore::oldestRevision));
        uses.add(new Use("prefixHorizons/0", "", somewhere(Right.READ), GuardedStore::prefixHorizons));
        uses.add(new Use("findRevision/1", "", somewhere(Right.READ), store -> store.findRevision(Instant.MAX)));
        uses.add(new Use("clock/0", "", somewhere(Right.READ), GuardedStore::clock));
        uses.add(new Use("correctClock/0", "", onAll(Right.ADMIN), GuardedStore::correctClock));
        uses.add(new Use("id/0", "", somewhere(Right.READ), GuardedStore::id));
        uses.add(new Use("upload/1", "", somewhere(Right.WRITE), store -> store.upload(CALLER)));
        uses.add(new Use("statistics/0", "", onAll(Right.READ), GuardedStore::statistics));
        uses.add(new Use("files/0", "", onAll(Right.READ), GuardedStore::files));
        uses.add(new Use("settings/0", "", onAll(Right.READ), GuardedStore::settings));
        uses.add(new Use("scrubStatus/0", "", onAll(Right.READ), GuardedStore::scrubStatus));
        uses.add(new Use("scrub/0", "", onAll(Right.ADMIN), GuardedStore::scrub));
        uses.add(new Use("space/0", "", onAll(Right.ADMIN), GuardedStore::space));
        uses.add(new Use("image/0", "", onAll(Right.ADMIN), GuardedStore::image));
        uses.add(new Use(
                "trimToAsync/2", "", onAll(Right.ADMIN), store -> done(store.trimToAsync(store.revision(), CALLER))));
        uses.add(new Use("requireLogin/0", "", _ -> true, without(GuardedStore::requireLogin)));
        uses.add(new Use("compactedRevision/0", "", _ -> true, GuardedStore::compactedRevision));
        uses.add(new Use(
                "compactAsync/2", "", onAll(Right.ADMIN), store -> done(store.compactAsync(store.revision(), CALLER))));
        uses.add(new Use(
                "advanceRevision/1",
                "",
                onAll(Right.ADMIN),
                without(store -> store.advanceRevision(store.revision() + 2))));
    }

    /// Adds reads of snapshots. The name of their method follows that of the snapshot itself.
    private static void snapshots(List<Use> uses) {
        uses.add(new Use("snapshot/0", "now", somewhere(Right.READ), GuardedStore::snapshot));
        uses.add(new Use(
                "snapshot/1", "then", somewhere(Right.READ), store -> store.snapshot(View.at(store.revision()))));
        snapshot(uses, "revision/0", "", somewhere(Right.READ), GuardedSnapshot::revision);
        snapshot(uses, "isInTheWay/0", "", somewhere(Right.READ), GuardedSnapshot::isInTheWay);
        snapshot(uses, "prefixHorizons/0", "", somewhere(Right.READ), GuardedSnapshot::prefixHorizons);
        snapshot(uses, "close/0", "", somewhere(Right.READ), _ -> "");
        for (Span key : KEYS) {
            Predicate<GrantedSpans> rule = on(Right.READ, key);
            snapshot(uses, "get/1", key + "", rule, snapshot -> snapshot.get(key.only()));
            snapshot(uses, "history/3", key + "", rule, snapshot -> snapshot.history(key.only(), Long.MAX_VALUE, 10));
            snapshot(
                    uses,
                    "historyPage/3",
                    key + "",
                    rule,
                    snapshot -> snapshot.historyPage(key.only(), Long.MAX_VALUE, 10));
            snapshot(uses, "within/1", key + "", rule, snapshot -> {
                try (GuardedSnapshot within = snapshot.within(new View.OrdinalMax(Long.MAX_VALUE))) {
                    return within.get(key.only());
                }
            });
        }
        for (Span keys : BOTH) {
            Predicate<GrantedSpans> rule = on(Right.READ, keys);
            snapshot(uses, "range/2", keys + "", rule, snapshot -> snapshot.range(keys.keys(), Order.DESCENDING));
            snapshot(uses, "keys/2", keys + "", rule, snapshot -> snapshot.keys(keys.keys(), Order.ASCENDING));
            snapshot(uses, "count/1", keys + "", rule, snapshot -> snapshot.count(keys.keys()));
            snapshot(uses, "count/2", keys + "", rule, snapshot -> snapshot.count(keys.keys(), 1));
            snapshot(uses, "events/2", keys + "", rule, snapshot -> snapshot.events(keys.keys(), 0));
            SearchBudget budget = new SearchBudget(1);
            snapshot(uses, "events/3", keys + "", rule, snapshot -> snapshot.events(keys.keys(), 0, budget));
            snapshot(uses, "living/2", keys + "", rule, snapshot -> snapshot.living(keys.keys(), budget));
            snapshot(uses, "sample/3", keys + "", rule, snapshot -> snapshot.sample(keys.keys(), 0, 10));
            snapshot(uses, "tally/2", keys + "", rule, snapshot -> snapshot.tally(keys.keys(), 10));
            snapshot(uses, "lastChange/1", keys + "", rule, snapshot -> snapshot.lastChange(keys.keys()));
            snapshot(uses, "readable/1", keys + "", somewhere(Right.READ), snapshot -> snapshot.readable(keys.keys()));
        }
        snapshot(uses, "activity/3", "", onAll(Right.READ), snapshot -> snapshot.activity(0, 1000, 1));
        snapshot(uses, "largeChanges/1", "", onAll(Right.READ), snapshot -> snapshot.largeChanges(10));
    }

    private static void snapshot(
            List<Use> uses,
            String method,
            String what,
            Predicate<GrantedSpans> rule,
            Function<GuardedSnapshot, Object> read) {
        uses.add(new Use("snapshot." + method, what, rule, store -> {
            try (GuardedSnapshot snapshot = store.snapshot()) {
                return read.apply(snapshot);
            }
        }));
    }
}
