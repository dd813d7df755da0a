package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;

import dev.longboat.api.Commit;
import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.StoreException.Kind;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.concurrent.StoreMap;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What the history of a key shows, and what an undo and a revert do.
abstract class HistoryContract extends LeaseContract {
    private static List<String> events(HistoryPage page) {
        return page.events().stream()
                .map(event -> switch (event) {
                    case KeyEvent.Put put -> put.pair().value().text();
                    case KeyEvent.Deleted deleted -> "deleted after " + deleted.ordinal();
                })
                .toList();
    }

    @Test
    void history_comesInPages_newestFirst() {
        String key = prefix() + "a";
        HistoryQuery query = HistoryQuery.of(key).limit(2);
        assertThat(store().history(query)).isEqualTo(new HistoryPage(List.of(), false));
        long first = store().put(key, "1").revision();
        store().put(key, "2");
        store().delete(key);
        store().put(key, "3");

        HistoryPage newest = store().history(query);
        store().put(key, "between the pages");
        HistoryPage oldest = store().history(query.before(newest.events().getLast()));

        assertThat(events(newest)).containsExactly("3", "deleted after 2");
        assertThat(events(oldest)).containsExactly("2", "1");
        assertThat(List.of(newest.more(), oldest.more())).containsExactly(true, false);
        assertThat(newest.events())
                .extracting(KeyEvent::key, KeyEvent::revision)
                .containsExactly(tuple(Key.of(key), first + 3), tuple(Key.of(key), first + 2));
        assertThat(events(store().history(HistoryQuery.of(key).in(View.at(first + 1)))))
                .containsExactly("2", "1");
    }

    @Test
    void revisionAt_hasEveryCommitUpToItsMillisecond() {
        KeyVersion put = store().put(prefix() + "a", "");

        assertThat(store().revisionAt(Instant.now())).isEqualTo(put.revision());
        assertThat(store().revisionAt(Instant.ofEpochMilli(put.stampMs()))).isEqualTo(put.revision());
        assertThat(store().revisionAt(Instant.now().plus(HOUR))).isEqualTo(put.revision());
        assertThat(store().revisionAt(Instant.MAX)).isEqualTo(put.revision());
        assertThat(store().findRevision(Instant.now()).revisionMax()).isEqualTo(put.revision());
    }

    @Test
    void trimmedPast_isForgotten_inEveryCall() {
        String prefix = filled("a");
        long old = store().revision();
        long undone = store().put(prefix + "a", "2").revision();
        long horizon = store().put(prefix + "a", "3").revision();
        RangeQuery past = RangeQuery.prefix(prefix).in(View.at(old));

        trimTo(horizon);

        until(() -> catchThrowable(() -> store().count(past)) != null); // Another node may lag.
        assertFails(Kind.FORGOTTEN, () -> store().get(Key.of(prefix + "a"), View.at(old)));
        assertFails(Kind.FORGOTTEN, () -> store().range(past).close());
        assertFails(Kind.FORGOTTEN, () -> store().count(past));
        assertFails(Kind.FORGOTTEN, () -> store().revisionAt(Instant.EPOCH));
        assertFails(Kind.FORGOTTEN, () -> store().revisionAt(Instant.MIN));
        assertFails(Kind.FORGOTTEN, () -> store().undo(undone));
        assertFails(Kind.FORGOTTEN, () -> store().revert(KeyRange.prefix(prefix), old));
        assertFails(
                Kind.FORGOTTEN,
                () -> store().watch(WatchQuery.prefix(prefix).from(old)).close());
        assertThat(shown(store().get(Key.of(prefix + "a"), View.at(horizon)))).isEqualTo("a=3");
    }

    /// Changes `a`, deletes `b`, writes `c` as it was, and creates `d`, all in one revision.
    private long change(String prefix) {
        return store().commit(Transaction.of(
                        Operation.put(prefix + "a", "9"),
                        Operation.delete(prefix + "b"),
                        Operation.put(prefix + "c", "3"),
                        Operation.put(prefix + "d", "9")))
                .revision();
    }

    @Test
    void undo_takesBackOneRevision_andCanBeUndone() {
        String prefix = filled("a", "b", "c");
        long mistake = change(prefix);

        Undone undone = store().undo(mistake);

        assertThat(undone).isEqualTo(new Undone(mistake + 1, mistake + 1, 3, 1, LeftAlone.NONE));
        assertThat(contents(prefix)).isEqualTo("a=1 b=2 c=3");
        assertThat(store().undo(undone.revision()).keys()).isEqualTo(3);
        assertThat(contents(prefix)).isEqualTo("a=9 c=3 d=9");
        assertFails(Kind.INVALID, () -> store().undo(mistake + 1000));
    }

    @Test
    void undo_ofAKeyThatHasChangedSince_isRefused_orNamesWhatItSkips() {
        String prefix = filled("a");
        long mistake = store().put(prefix + "a", "9").revision();
        store().put(prefix + "a", "later");

        assertFails(Kind.CONFLICT, () -> store().undo(mistake));
        assertThat(store().undo(Undo.of(mistake).skippingConflicts()).leftKeys())
                .containsExactly(Key.of(prefix + "a"));
        assertThat(contents(prefix)).isEqualTo("a=later");
    }

    @Test
    void undoOfSeveralRevisions_changesOnlyTheChosenKeys() {
        String prefix = filled("a", "b", "c");
        long first = change(prefix);
        long last = store().put(prefix + "a", "99").revision();

        Undone undone = store().undo(Undo.of(Revisions.between(first, last))
                .within(KeyRange.between(prefix + "a", prefix + "d"))
                .without(List.of(Key.of(prefix + "b"))));

        assertThat(undone).isEqualTo(new Undone(last + 1, last + 1, 1, 1, LeftAlone.NONE));
        assertThat(contents(prefix)).isEqualTo("a=1 c=3 d=9");
    }

    @Test
    void revert_restoresARangeInOneRevision_whichCanBeUndone() {
        String prefix = filled("a", "b", "c");
        long mistake = change(prefix);
        String other = filled("later");

        Reverted reverted = store().revert(KeyRange.prefix(prefix), mistake - 1);

        assertThat(reverted).isEqualTo(new Reverted(mistake + 2, mistake + 2, 1, 1, 1, 1, LeftAlone.NONE));
        assertThat(List.of(contents(prefix), contents(other))).containsExactly("a=1 b=2 c=3", "later=1");
        assertThat(store().revert(KeyRange.prefix(prefix), mistake - 1).revision())
                .isZero();
        store().undo(reverted.revision());
        assertThat(contents(prefix)).isEqualTo("a=9 c=3 d=9");
    }

    @Test
    void revert_toNoRevision_isRefused() {
        KeyRange keys = KeyRange.prefix(filled("a"));

        assertFails(Kind.INVALID, () -> store().revert(keys, 0));
        assertFails(Kind.INVALID, () -> store().revert(keys, -1));
    }

    @Test
    void revert_obeysItsConditionAndItsExceptions() {
        String prefix = filled("a", "b", "c");
        long mistake = change(prefix);
        Revert revert =
                new Revert(KeyRange.prefix(prefix), mistake - 1, true, 0).without(List.of(Key.of(prefix + "b")));

        assertFails(Kind.CONFLICT, () -> store().revert(revert.ifUnchangedSince(mistake - 1)));
        assertThat(contents(prefix)).isEqualTo("a=9 c=3 d=9");
        assertThat(store().revert(revert.ifUnchangedSince(mistake)).keys()).isOne();
        assertThat(contents(prefix)).isEqualTo("a=1 c=3 d=9");
    }

    @Test
    void revert_bringsBackAKeyWithItsDeadline_butNoneOfAGrantedLease() {
        String prefix = prefix();
        store().put(Operation.put(prefix + "lock", "")
                .living(Lifetime.ofLease(store().grant(HOUR).id())));
        long revision = store().put(prefix + "session", "", HOUR).revision();
        store().sweep(KeyRange.prefix(prefix), new Sweep.Delete());

        assertThat(store().revert(KeyRange.prefix(prefix), revision).leftAlone().named())
                .containsExactly(new LeftKey(Key.of(prefix + "lock"), LeftKey.Reason.LEASED));
        assertThat(store().get(prefix + "session").orElseThrow().version().lease())
                .isNotZero();
    }

    @Test
    void commitThatChangesNothing_hasNoRevisionToUndo() {
        String prefix = filled("a");
        long earlier = store().revision();

        Commit commit = store().commit(Transaction.of(Operation.delete(prefix + "missing")));

        assertThatThrownBy(() -> store().undo(commit.revision())).hasMessageContaining("has changed nothing");
        assertThat(commit.storeRevision()).isGreaterThanOrEqualTo(earlier);
        assertThat(contents(prefix)).isEqualTo("a=1");
    }

    @Test
    void emptySelector_readsEveryKey_butChangesNone() {
        String prefix = filled("a");
        long revision = store().revision();

        for (KeyRange blank : List.of(
                KeyRange.prefix(""), KeyRange.prefix(new byte[0]), KeyRange.from(""), KeyRange.between("", "z"))) {
            assertThat(store().count(RangeQuery.of(blank))).isPositive();
            for (Sweep sweep : List.of(new Sweep.Delete(), new Sweep.Purge(), new Sweep.Keep(1), new Sweep.Before(1))) {
                assertFails(Kind.INVALID, () -> store().sweep(blank, sweep));
                assertFails(Kind.INVALID, () -> store().commit(Transaction.of(sweep.on(blank))));
            }
            assertFails(Kind.INVALID, () -> store().atomically(() -> store().sweep(blank, new Sweep.Delete())));
            assertFails(Kind.INVALID, () -> store().takeFirst(blank));
            assertFails(Kind.INVALID, () -> store().revert(blank, revision - 1));
            assertFails(
                    Kind.INVALID,
                    () -> store().undo(Undo.of(Revisions.of(revision)).within(blank)));
        }
        StoreMap<String, String> map = texts(prefix);
        for (var view : List.of(
                map.startingWith(""), map.from(""), map.from("").below("z").reversed())) {
            assertThat(view).hasSize(1);
            assertThatThrownBy(view::clear).hasMessageContaining("is empty");
            assertThatThrownBy(view.keySet()::clear).hasMessageContaining("is empty");
        }
        assertThat(contents(prefix)).isEqualTo("a=1");
    }
}
