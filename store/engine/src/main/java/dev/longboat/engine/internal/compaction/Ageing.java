package dev.longboat.engine.internal.compaction;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.commit.Proposal;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.commit.Writer;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Trims the store by age, about once a second: up to the revision that was the newest as long ago
/// as the retention says, and below the compacted revision as the trim settings say. It also
/// moves the horizons of prefixes. Confined to the store-compaction thread.
public final class Ageing {
    private static final long EVERY_MILLIS = 1000;

    private final AppliedState state;
    private final Writer writer;
    private final CommitClock clock;
    private final AgeingClock ageingClock;
    private final Runnable eachSecond;
    private final RevisionAges forRetention;
    private final RevisionAges forCompacted;
    private final PrefixAgeing prefixes;
    private long next;
    private CompletableFuture<Void> trim = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> prefixTrim = trim;

    /// @param eachSecond other work that looks at the clock
    public Ageing(AppliedState state, Writer writer, CommitClock clock, AgeingClock ageingClock, Runnable eachSecond) {
        this.ageingClock = ageingClock;
        this.eachSecond = eachSecond;
        this.state = state;
        this.writer = writer;
        this.clock = clock;
        this.forRetention = new RevisionAges(state, clock);
        this.forCompacted = new RevisionAges(state, clock);
        this.prefixes = new PrefixAgeing(state, clock);
        this.next = clock.monotonicMillis();
    }

    /// Trims the store if that is due. If it cannot trim now, a later step does it. If a caller has
    /// trimmed as far meanwhile, nothing is left to do.
    ///
    /// @param set the newest table set
    public void step(TableSet set) throws IOException {
        long now = clock.monotonicMillis();
        if (now < next) {
            return;
        }
        next = now + EVERY_MILLIS;
        eachSecond.run();
        long millis = ageingClock.step();
        if (trim.isDone()) {
            long revision = Math.max(byRetention(set, millis), belowCompacted(set, millis));
            if (revision > Math.max(1, state.reach().horizon())) {
                trim = new CompletableFuture<>();
                writer.proposeOwn(new Proposal.Trim(revision, new Caller(), 0, trim));
            }
        }
        Map<RetentionRule, Long> due = prefixes.due(set, millis);
        if (prefixTrim.isDone() && !due.isEmpty()) {
            prefixTrim = new CompletableFuture<>();
            writer.proposeOwn(new Proposal.ChangeTrim(new TrimChange.Horizons(due), new Caller(), 0, prefixTrim));
        }
    }

    private long byRetention(TableSet set, long millis) throws IOException {
        return state.settings().retention() instanceof Retention.Age(Duration age)
                ? forRetention.revisionAgo(age, set, millis)
                : 0;
    }

    /// The revision before the compacted one stays readable, so that a watch from the compacted
    /// revision is told of its deletes, and of what they have ended.
    private long belowCompacted(TableSet set, long millis) throws IOException {
        TrimState trimState = state.trimState();
        Optional<Duration> history = trimState.settings().compactedHistory();
        return history.isPresent()
                ? Math.min(trimState.compacted() - 1, forCompacted.revisionAgo(history.get(), set, millis))
                : 0;
    }
}
