package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.api.KeyRange;
import dev.longboat.api.RevisionException;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.PinnedBatch;
import dev.longboat.engine.internal.core.StoreWatch;
import dev.longboat.testkit.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Watches of a store that has a model. Some are read often and some rarely, and each batch is
/// compared with what the model says of the revisions since the last one. So events are told in
/// order, completely, without gaps and without repetition (E12). Confined to the test's thread.
final class ModelledWatches {
    private static final int WATCHES_MAX = 16;

    private final StoreModel model;
    private final RandomHistory history;
    private final Samples samples;
    private final List<Watched> watches = new ArrayList<>();
    private long events;
    private long batches;
    private long overtaken;
    private long resumed;

    ModelledWatches(StoreModel model, RandomHistory history) {
        this.model = model;
        this.history = history;
        this.samples = history.samples();
    }

    /// Counts the events and batches, the watches that the horizon overtook, and the watches that
    /// went on after a restart.
    record Tally(long events, long batches, long overtaken, long resumed) {
        Tally plus(Tally other) {
            return new Tally(
                    events + other.events,
                    batches + other.batches,
                    overtaken + other.overtaken,
                    resumed + other.resumed);
        }
    }

    Tally tally() {
        return new Tally(events, batches, overtaken, resumed);
    }

    /// One watch, with the next revision that it has to tell.
    private final class Watched {
        private final WatchQuery request;
        private final int oneIn;
        private final AtomicBoolean signalled = new AtomicBoolean(true);
        private StoreWatch watch;
        private long next;

        Watched(Store store, WatchQuery request, int oneIn) {
            this.request = request;
            this.oneIn = oneIn;
            this.next = request.fromRevision() == 0 ? model.revision() + 1 : request.fromRevision();
            this.watch = store.core().watch(request, () -> signalled.set(true));
        }

        void resume(Store store) {
            String position = watch.position();
            watch.close();
            signalled.set(true);
            watch = store.core().watch(request.from(next).after(position), () -> signalled.set(true));
            resumed++;
        }

        /// Reads the next batch and compares it with the model.
        ///
        /// @return whether the watch can go on
        boolean poll() {
            boolean wasSignalled = signalled.getAndSet(false);
            PinnedBatch[] told = new PinnedBatch[1];
            RevisionException refusal = catchThrowableOfType(RevisionException.class, () -> told[0] = watch.poll());
            long horizon = RuleModel.within(request.keys(), model.reach()).horizon();
            boolean missed = model.isChanged(request.keys(), next, horizon - 1);
            if (refusal != null && refusal.reason() == RevisionException.Reason.FORGOTTEN) {
                new ForgottenModel(model).checkRefusal(request, next);
                watch.close();
                return false;
            } else if (refusal != null) {
                assertThat(next).isLessThan(horizon);
                assertThat(refusal.asked()).isBetween(next, horizon - 1);
                assertThat(refusal.limit()).isEqualTo(refusal.asked() < model.horizon() ? model.horizon() : horizon);
                overtaken++;
                watch.close();
                return false;
            }
            try (PinnedBatch batch = told[0]) {
                assertThat(missed)
                        .describedAs("the horizon has passed what was untold")
                        .isFalse();
                compare(batch, wasSignalled);
            }
            return true;
        }

        private void compare(PinnedBatch batch, boolean wasSignalled) {
            assertThat(batch.revision()).isBetween(Math.min(next - 1, model.revision()), model.revision());
            List<String> visible = batch.revision() < next
                    ? List.of()
                    : new WatchModel(model).watched(request, next, batch.revision());
            boolean maySeeHidden = !request.skipsForgotten() && model.reach().limitsVersions();
            assertThat(batch.events().stream()
                            .map(Told::event)
                            .filter(it -> !maySeeHidden || visible.contains(it))
                            .toList())
                    .describedAs("%s told of %d to %d", request, next, batch.revision())
                    .isEqualTo(visible);
            if (!request.skipsForgotten()) {
                new ForgottenModel(model).checkComplete(request, next, batch.revision(), batch.events());
            }
            if (!batch.events().isEmpty()) {
                assertThat(wasSignalled).describedAs("signalled").isTrue();
            }
            if (batch.more()) {
                signalled.set(true);
            } else {
                assertThat(batch.revision()).describedAs("all is told").isEqualTo(model.revision());
            }
            next = Math.max(next, batch.revision() + 1);
            events += batch.events().size();
            batches++;
        }
    }

    /// Sometimes opens a watch, then reads the next batch of those whose turn it is.
    void step(Store store) {
        if (watches.size() < WATCHES_MAX && samples.oneIn(3)) {
            open(store);
        }
        watches.removeIf(each -> samples.oneIn(each.oneIn) && !each.poll());
    }

    private void open(Store store) {
        long from = samples.oneIn(3) ? 0 : 1 + samples.below((int) model.revision() + 2);
        KeyRange keys = samples.oneIn(3) ? KeyRange.only(history.key()) : history.range();
        WatchQuery strict = new WatchQuery(keys, from, samples.oneIn(2), !samples.oneIn(8), !samples.oneIn(8));
        WatchQuery request = model.revision() % 2 == 0 ? strict : strict.skippingForgotten();
        int oneIn = List.of(1, 2, 10, 60).get(samples.below(4));
        RevisionException refusal =
                catchThrowableOfType(RevisionException.class, () -> watches.add(new Watched(store, request, oneIn)));
        assertThat(refusal != null)
                .isEqualTo(
                        from > 0 && from < RuleModel.within(keys, model.reach()).horizon());
    }

    /// Lets each watch go on in a store that was opened again.
    void resume(Store store) {
        watches.removeIf(each -> {
            RevisionException refusal = catchThrowableOfType(RevisionException.class, () -> each.resume(store));
            assertThat(refusal == null || refusal.reason() == RevisionException.Reason.TRIMMED)
                    .describedAs("%s", refusal)
                    .isTrue();
            return refusal != null;
        });
    }

    /// Reads all watches until they have told everything.
    void drain() {
        for (long polls = 0; !watches.isEmpty(); polls++) {
            watches.removeIf(each -> !each.poll() || (each.next > model.revision() && close(each)));
            assertThat(polls).describedAs("polls to the end").isLessThan(1_000_000);
        }
    }

    private static boolean close(Watched each) {
        each.watch.close();
        return true;
    }

    /// Closes all watches, even if they have more to tell.
    void close() {
        watches.forEach(ModelledWatches::close);
        watches.clear();
    }
}
