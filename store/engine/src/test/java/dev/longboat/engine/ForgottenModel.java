package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.api.WatchEvent;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.ModelEvent.Put;
import dev.longboat.engine.ModelEvent.Removal;
import dev.longboat.rows.Reach;
import java.util.List;
import java.util.stream.Stream;

/// Says when a store must refuse a call because a trim or the retention has removed what it needs,
/// and when it may. In between, it cannot tell what is missing. Confined to the test's thread.
record ForgottenModel(StoreModel model) {
    /// Checks the refusal of a read. It is right only if something may hide what the view asks for.
    void check(RevisionException refusal, View view, Reach reach) {
        boolean isBounded = !view.bound().equals(new View.Unbounded());
        assertThat(refusal.reason()).isEqualTo(RevisionException.Reason.FORGOTTEN);
        assertThat(reach.limitsVersions()
                        || (isBounded && reach.horizonMax() > 0)
                        || hasTrimAfter(KeyRange.all(), isBounded ? 0 : view.revision()))
                .describedAs("%s at %s", refusal, view)
                .isTrue();
    }

    private boolean hasTrimAfter(KeyRange range, long revision) {
        return keys(range)
                .flatMap(key -> model.events(key).stream())
                .anyMatch(event -> event instanceof Removal it && it.isTrim() && it.revision() > revision);
    }

    private Stream<Key> keys(KeyRange range) {
        return model.keys().stream().filter(range::contains);
    }

    /// Whether a revert may be refused.
    boolean mayRefuse(KeyRange range, long then) {
        return keys(range)
                .filter(key -> model.revisionsOf(key).getLast() > then)
                .filter(key -> model.find(key, model.revision(), View.at(then)).isEmpty())
                .anyMatch(key -> model.reach().limitsVersions() || hasTrimAfter(KeyRange.only(key), then));
    }

    /// Returns whether a store refuses a revert, and checks that it does so if it must.
    boolean refusesRevert(Store store, KeyRange range, long then) {
        Revert revert = Revert.to(range, then).without(store.prefixHorizons().forgottenAt(range, then));
        if (catchThrowableOfType(RevisionException.class, () -> store.foreseeRevert(revert, _ -> {})) != null) {
            assertThat(mayRefuse(range, then)).isTrue();
            assertThatThrownBy(() -> store.revert(revert)).isInstanceOf(RevisionException.class);
            return true;
        }
        assertThat(keys(range))
                .filteredOn(key -> RuleModel.along(key, model.reach()).horizon() <= then)
                .filteredOn(key -> model.had(key, model.revision(), View.at(then), model.reach()))
                .allMatch(
                        key -> model.find(key, model.revision(), View.at(then)).isPresent());
        return false;
    }

    /// Returns whether a store refuses an undo, and checks that it has a reason.
    boolean refusesUndo(Store store, long undone) {
        Undo undo =
                Undo.of(Revisions.of(undone)).without(store.prefixHorizons().forgottenAt(KeyRange.all(), undone - 1));
        RevisionException refusal =
                catchThrowableOfType(RevisionException.class, () -> store.foreseeUndo(undo, (_, _) -> {}));
        if (refusal != null) {
            check(refusal, View.at(undone - 1), model.reach());
            assertThatThrownBy(() -> store.undo(undo)).isInstanceOf(RevisionException.class);
        }
        return refusal != null;
    }

    /// Checks the refusal of an undo whose preview was accepted, and returns whether it is final.
    /// Under `newest-N`, a merge since the preview may have dropped a hidden delete. Otherwise the
    /// rule of a prefix must be the reason, and the undo can go on without that prefix.
    boolean endsUndo(Store store, long undone, RevisionException refusal) {
        assertThat(store.revision()).isEqualTo(model.revision());
        if (refusal.reason() == RevisionException.Reason.FORGOTTEN
                && model.reach().limitsVersions()) {
            return true;
        }
        assertThat(RuleModel.refuses(KeyRange.all(), undone - 1, model.reach(), () -> {
                    throw refusal;
                }))
                .describedAs("undo of %d under %s: %s", undone, model.reach(), refusal)
                .isTrue();
        return false;
    }

    /// Checks the refusal of a watch that is to report the revisions from `next` on.
    void checkRefusal(WatchQuery request, long next) {
        assertThat(request.skipsForgotten()).isFalse();
        assertThat(model.isChanged(request.keys(), next, model.revision())).isTrue();
        assertThat(model.reach().limitsVersions() || hasTrimAfter(request.keys(), next))
                .isTrue();
    }

    /// Under `newest-N`, a removal from a key that has ended is all that is left of the key.
    private boolean isOnlyItsEndKnown(Key key) {
        return model.reach().limitsVersions()
                && model.events(key).getLast() instanceof Removal
                && model.find(key, model.revision(), View.NEWEST).isEmpty();
    }

    /// Checks that a watch has told every put and delete that was neither purged nor erased.
    void checkComplete(WatchQuery request, long from, long to, List<WatchEvent> told) {
        keys(request.keys()).forEach(key -> {
            List<Removal> rewriting = new KeyModel(model.events(key)).removals(false);
            assertThat(model.events(key))
                    .filteredOn(event -> from <= event.revision() && event.revision() <= to)
                    .filteredOn(event -> event instanceof Put ? request.puts() : request.deletes())
                    .filteredOn(event -> !(event instanceof Removal) && !KeyModel.isRemoved(event, rewriting))
                    .filteredOn(_ -> !isOnlyItsEndKnown(key))
                    .describedAs(
                            "%s of %d to %d, where %s has %s under %s",
                            request, from, to, key, model.events(key), model.reach())
                    .allMatch(event ->
                            told.stream().anyMatch(it -> it.key().equals(key) && it.revision() == event.revision()));
        });
    }
}
