package dev.longboat.engine.internal.compaction;

import dev.longboat.api.Retention;
import dev.longboat.engine.internal.base.CommitClock;
import dev.longboat.engine.internal.base.NumbersFile;
import dev.longboat.engine.internal.lsm.AppliedState;
import java.time.Duration;
import java.util.Optional;

/// The time by which history is aged, on the scale of commit times. It advances with the monotonic
/// clock. What the wall clock claims beyond that is a pause of the store or a jump of the clock,
/// and nothing tells these apart. So a claim is believed only after the store has run with that
/// clock for a day. Confined to the opening thread, and then to the store-compaction thread.
///
/// Commits are stamped by the doubted clock meanwhile, and would mislead the next start. So a store
/// that forgets by age keeps its doubt in a file.
public final class AgeingClock {
    private static final long TOLERANCE_MILLIS = 2000;
    private static final long PROOF_MILLIS = Duration.ofDays(1).toMillis();

    /// A claim of more than this is probably wrong, and needs the long proof.
    private static final long PLAUSIBLE_MILLIS = Duration.ofDays(180).toMillis();

    private static final long LONG_PROOF_MILLIS = Duration.ofDays(30).toMillis();

    /// So much of each further pause counts as running, or a program that only runs briefly would
    /// never forget anything.
    private static final long PAUSE_CREDIT_MILLIS = Duration.ofHours(1).toMillis();

    private static final long SAVE_MILLIS_MIN = Duration.ofSeconds(10).toMillis();
    private static final long SAVE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    private final AppliedState state;
    private final CommitClock clock;
    private final Optional<NumbersFile> file;
    private final long opened;

    private long believed;

    /// The time by the clock that is on trial, and how long that trial has lasted.
    private long claimed;

    private long trialMillis;

    private long stepped;
    private long nextSave;
    private boolean isSaved;

    /// @param file empty for a store that is only open to be copied
    public AgeingClock(AppliedState state, CommitClock clock, Optional<NumbersFile> file) {
        this.state = state;
        this.clock = clock;
        this.file = file;
        opened = clock.monotonicMillis();
        stepped = opened;
        nextSave = opened;
        long wall = clock.millis();
        believed = state.commitTime() == 0 ? wall : Math.min(state.commitTime(), wall);
        claimed = believed;
        file.flatMap(it -> it.read(4)).ifPresent(saved -> {
            believed = saved[0];
            claimed = saved[1];
            trialMillis = saved[2] + Math.clamp(wall - saved[3], 0, PAUSE_CREDIT_MILLIS);
            isSaved = true;
        });
        var _ = step();
    }

    /// Returns the time. To be called about once a second.
    long step() {
        long now = clock.monotonicMillis();
        believed += now - stepped;
        claimed += now - stepped;
        trialMillis += now - stepped;
        stepped = now;
        clock.provenMillis().ifPresent(steady -> {
            believed = Math.min(believed, steady);
            claimed = Math.min(claimed, steady);
        });
        long wall = Math.max(clock.millis(), clock.wallMillis());
        long proofMillis = claimed - believed > PLAUSIBLE_MILLIS ? LONG_PROOF_MILLIS : PROOF_MILLIS;
        if (!isInDoubt() || trialMillis >= proofMillis) {
            believed = claimed;
        }
        if (wall - claimed > claimed - believed) { // A smaller claim waits for the next trial.
            claimed = wall;
            trialMillis = 0;
            nextSave = now;
        }
        file.ifPresent(it -> save(it, now, wall));
        return Math.min(believed, clock.millis());
    }

    private boolean isInDoubt() {
        return claimed - believed > TOLERANCE_MILLIS;
    }

    private void save(NumbersFile to, long now, long wall) {
        if (isSaved && !isInDoubt()) {
            to.write();
            isSaved = false;
        } else if (isInDoubt() && now >= nextSave && (isSaved || forgetsByAge())) {
            to.write(believed, claimed, trialMillis, wall);
            isSaved = true;
            nextSave = now + Math.clamp((now - opened) / 4, SAVE_MILLIS_MIN, SAVE_MILLIS_MAX);
        }
    }

    private boolean forgetsByAge() {
        return state.settings().retention() instanceof Retention.Age
                || !state.trimState().rules().isEmpty()
                || state.trimState().settings().compactedHistory().isPresent();
    }
}
