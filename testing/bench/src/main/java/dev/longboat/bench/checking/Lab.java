package dev.longboat.bench.checking;

import java.util.Random;

/// A fault test, which makes the rounds of a [Trial]. Confined to the main thread.
public abstract class Lab {
    protected final Trial trial;
    protected final Findings findings;
    protected final Tally tally;

    /// Draws all choices from the trial's seed.
    protected final Random random;

    protected Lab(Trial trial) {
        this.trial = trial;
        this.findings = trial.findings;
        this.tally = findings.tally();
        this.random = new Random(trial.seed);
    }
}
