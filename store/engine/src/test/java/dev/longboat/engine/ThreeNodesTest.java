package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.Revert;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/// Tests the interface by which stores can form a cluster. Every entry of a random history goes to
/// three stores, including large values, leases, trims, reverts and new settings. Nodes lag, crash
/// and lose the lead while they have entries that are not committed. At the same index all three
/// give the same answers, and these agree with the model of what was committed (E2).
final class ThreeNodesTest {
    private static final int STEPS = 60;

    @Test
    void threeNodes_holdTheSame_whateverIsLostAndTakenBack() {
        Seeds.of(ThreeNodesTest.class).runOnThreads(40, ThreeNodesTest::run);
    }

    static void run(long seed) {
        SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
        StoreModel model = new StoreModel();
        RandomHistory history = new RandomHistory(seed, model, 12, 9_000);
        Samples samples = history.samples();
        try (ThreeNodes nodes = new ThreeNodes(seed, clock)) {
            for (int i = 0; i < STEPS; i++) {
                clock.advance(Duration.ofMillis(samples.below(20)));
                int what = samples.below(11);
                switch (what) {
                    case 0, 1, 2 -> nodes.disturb();
                    case 3 -> nodes.elect();
                    case 4 -> trim(nodes, model, samples);
                    case 5 -> nodes.converge();
                    case 6 -> configure(nodes, model, history.settings());
                    case 7 -> revert(nodes, model, history, clock);
                    default -> commit(nodes, model, history.transaction(), clock);
                }
                assertThat(nodes.leading().revision())
                        .describedAs("step %d: %d", i, what)
                        .isEqualTo(model.revision());
            }
            nodes.converge();
            assertThat(nodes.leading().revision()).isEqualTo(model.revision());
            assertThat(nodes.leading().settings()).isEqualTo(model.settings());
            assertThat(nodes.leading().oldestRevision()).isEqualTo(Math.max(1, model.horizon()));
            assertThat(Told.leases(nodes.leading())).isEqualTo(Told.leases(model, model.revision()));
            for (Key key : model.keys()) {
                assertThat(nodes.leading().get(key).map(Told::version))
                        .isEqualTo(
                                model.find(key, model.revision(), View.NEWEST).map(Told::version));
            }
        }
    }

    private static void commit(ThreeNodes nodes, StoreModel model, Transaction transaction, SimClock clock) {
        if (isCommitted(nodes, nodes.leading().commitAsync(transaction))) {
            model.commit(transaction, clock.wallMillis());
        }
    }

    private static void revert(ThreeNodes nodes, StoreModel model, RandomHistory history, SimClock clock) {
        KeyRange range = history.range();
        long then = history.readable();
        String author = RandomHistory.authorOf(then);
        Store store = nodes.leading();
        if (!new ForgottenModel(model).mayRefuse(range, then)
                && isCommitted(
                        nodes,
                        CompletableFuture.completedFuture(then)
                                .thenApply(at -> store.revert(Revert.to(range, at), author)))) {
            model.revert(range, then, author, List.of(), clock.wallMillis());
        }
    }

    private static void trim(ThreeNodes nodes, StoreModel model, Samples samples) {
        long revision = model.horizon() + 1 + samples.below((int) (model.revision() - model.horizon()) + 1);
        if (revision <= model.revision()
                && isCommitted(nodes, nodes.leading().core().trimToAsync(revision, new Caller()))) {
            model.trimTo(revision);
        }
    }

    private static void configure(ThreeNodes nodes, StoreModel model, StoreSettings settings) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        nodes.leading().parts.writer().proposeOwn(new Proposal.Configure(settings, done));
        if (isCommitted(nodes, done)) {
            model.configure(settings);
        }
    }

    /// Returns whether a change was committed. If the answer is that another node leads, the new
    /// leader tells what has become of the change.
    private static boolean isCommitted(ThreeNodes nodes, CompletableFuture<?> answer) {
        try {
            answer.join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof InvalidRequestException) {
                return false;
            }
            assertThat(e).hasCauseInstanceOf(NotLeadingException.class);
            nodes.elect();
            return nodes.hasKeptTheLast();
        }
    }
}
