package dev.longboat.engine.internal.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.internal.ScrubFinding;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.disk.Clock;
import dev.longboat.engine.internal.check.DamageRecorder;
import dev.longboat.engine.internal.check.ScrubFile;
import dev.longboat.engine.internal.check.ScrubPass;
import dev.longboat.engine.internal.check.StoreFiles;
import dev.longboat.engine.internal.commit.SoloReplicator;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Searches for damaged files in a running store. It reads every file and checks it against its
/// checksums, no faster than the given rate, so that damage is known before the data is needed. It
/// changes no data. A read of a damaged value is refused, whether the scrub has found the damage or
/// not. Findings outlast a restart.
///
/// ```java
/// store.scrub().bytesPerSecond(8 << 20);
/// store.scrub().start();
/// store.scrub().status().findings().forEach(System.err::println);
/// ```
///
/// Safe for concurrent use.
public final class Scrub {
    /// The default reading rate in bytes per second.
    public static final long BYTES_PER_SECOND_DEFAULT = 8L << 20;

    private static final long WAIT_NANOS_MIN = 5_000_000;

    /// A pass that is overdue begins this long after it was asked for, so that a start comes first.
    private static final long OVERDUE_WAIT_MILLIS = 10_000;

    /// A store up to this size is read at full speed if its findings may have been forgotten.
    private static final long RECHECK_BYTES_MAX = 256L << 20;

    private final StoreFiles store;
    private final Clock clock;
    private final boolean threads;

    /// Empty in a replica, whose node records the findings.
    private final Optional<DamageRecorder> recorder;

    @GuardedBy("this")
    private boolean isRecheckDue;

    @GuardedBy("this")
    private ScrubStatus.State state = ScrubStatus.State.IDLE;

    /// Whether the thread has been started.
    @GuardedBy("this")
    private boolean driven;

    @GuardedBy("this")
    private boolean closing;

    @GuardedBy("this")
    private long bytesPerSecond = BYTES_PER_SECOND_DEFAULT;

    @GuardedBy("this")
    private long repeatMillis;

    /// When the next pass begins if passes repeat, by the monotonic clock.
    @GuardedBy("this")
    private long nextPassNanos;

    /// When the rate allows the next read, by the monotonic clock.
    @GuardedBy("this")
    private long dueNanos;

    @GuardedBy("this")
    private String file = "";

    @GuardedBy("this")
    private long passes;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private long passBytes;

    @GuardedBy("this")
    private long passBytesTotal;

    @GuardedBy("this")
    private long lastPassMillis;

    private final ScrubDriver driver;

    /// @param threads whether the scrub works on a thread of its own; if not, `start` returns only
    ///     after a whole pass
    Scrub(OpenStore parts, Clock clock, boolean threads) {
        this.store = parts.files();
        this.recorder = parts.replicator() instanceof SoloReplicator
                ? Optional.of(DamageRecorder.attach(parts.directory().disk(), parts.damaged(), parts.health()))
                : Optional.empty();
        this.clock = clock;
        this.threads = threads;
        this.driver = new ScrubDriver(this);
    }

    /// Begins a pass, or continues the one that is paused. Does nothing when a pass is under way.
    public void start() {
        synchronized (this) {
            if (closing) {
                throw new StoreClosedException("the store is closed");
            }
            state = ScrubStatus.State.RUNNING;
            drive();
            notifyAll();
        }
        if (!threads) {
            pass();
        }
    }

    /// Pauses the pass until the next `start`. Does nothing when no pass is under way.
    public synchronized void pause() {
        if (state == ScrubStatus.State.RUNNING) {
            state = ScrubStatus.State.PAUSED;
        }
    }

    /// Sets the reading rate from now on.
    ///
    /// @param rate in bytes per second, at least 1
    public synchronized void bytesPerSecond(long rate) {
        if (rate < 1) {
            throw new IllegalArgumentException("a rate of " + rate + " bytes a second");
        }
        bytesPerSecond = rate;
        dueNanos = clock.monotonicNanos();
        notifyAll();
    }

    /// Makes the scrub begin passes by itself, again and again. A single store also checks the
    /// findings of earlier runs at once, and all files if it has no complete list of those.
    ///
    /// @param hours the time from the end of one pass to the next, also across restarts, and from
    ///     the making of the store to the first; 0 for never
    public void repeatAfterHours(long hours) {
        repeatAfter(
                TimeUnit.HOURS.toMillis(hours), ScrubFile.read(store.directory().disk()));
        if (recorder.isEmpty() || (!mayHaveForgotten() && store.damaged().isEmpty())) {
            return;
        }
        synchronized (this) {
            isRecheckDue = true;
            drive();
            notifyAll();
        }
        if (!threads) {
            step();
        }
    }

    private boolean mayHaveForgotten() {
        return recorder.filter(it -> !it.isComplete()).isPresent();
    }

    /// Only the wall clock knows how long ago an earlier run made a pass. If it is wrong, one pass
    /// comes early, or a whole interval from now.
    private synchronized void repeatAfter(long millis, OptionalLong storedPassMillis) {
        repeatMillis = millis;
        if (passes == 0) {
            lastPassMillis = storedPassMillis.orElse(0);
        }
        long since = lastPassMillis == 0 ? store.directory().identity().createdMillis() : lastPassMillis;
        long passed = Math.max(0, clock.wallMillis() - since);
        schedule(Math.max(OVERDUE_WAIT_MILLIS, millis - passed));
        if (repeatMillis > 0) {
            drive();
        }
        notifyAll();
    }

    @GuardedBy("this")
    private void schedule(long inMillis) {
        nextPassNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(inMillis);
    }

    /// The time until the next pass begins by itself; empty if passes do not repeat.
    public synchronized OptionalLong untilNextPassMillis() {
        long nanos = Math.max(0, nextPassNanos - clock.monotonicNanos());
        return repeatMillis > 0 ? OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(nanos)) : OptionalLong.empty();
    }

    /// The current state, progress and findings.
    public ScrubStatus status() {
        List<ScrubFinding> findings = store.damaged().list();
        synchronized (this) {
            return new ScrubStatus(
                    state,
                    passes,
                    file,
                    bytes,
                    passBytes,
                    passBytesTotal,
                    lastPassMillis,
                    bytesPerSecond,
                    findings,
                    store.damaged().healed());
        }
    }

    @GuardedBy("this")
    private void drive() {
        if (threads && !driven) {
            driven = true;
            driver.start();
        }
    }

    /// Waits until a pass or a recheck should begin. For the driver.
    ///
    /// @return false when the thread should end
    synchronized boolean await() throws InterruptedException {
        while (state == ScrubStatus.State.IDLE && !isRecheckDue && !closing) {
            OptionalLong millis = untilNextPassMillis();
            if (millis.orElse(1) == 0) {
                state = ScrubStatus.State.RUNNING;
            } else {
                wait(millis.orElse(0));
            }
        }
        return !closing;
    }

    /// Does the recheck if that is due, and otherwise a pass. For the driver.
    void step() {
        boolean isRecheck;
        synchronized (this) {
            isRecheck = isRecheckDue;
            isRecheckDue = false;
        }
        if (isRecheck) {
            recheck();
        } else {
            pass();
        }
    }

    /// Reads the listed files at full speed, to name their keys or to find them sound again. If
    /// findings may have been forgotten, it reads all files, or leaves a large store to a pass.
    private void recheck() {
        boolean readsAll = mayHaveForgotten() && ScrubPass.bytes(store) <= RECHECK_BYTES_MAX;
        try {
            new ScrubPass(store, _ -> checkOpen(), new Listening())
                    .check(name -> readsAll || store.damaged().of(name).isPresent());
            recorder.filter(_ -> readsAll).ifPresent(DamageRecorder::complete);
        } catch (IOException | RuntimeException _) {
            // The findings stay, and the next pass reports a failure that lasts.
        }
        if (mayHaveForgotten()) {
            synchronized (this) {
                schedule(0);
            }
        }
    }

    private synchronized void checkOpen() throws IOException {
        if (closing) {
            throw new IOException("the store is closing");
        }
    }

    /// Does one pass over all files.
    private void pass() {
        long total = ScrubPass.bytes(store);
        synchronized (this) {
            passBytes = 0;
            passBytesTotal = total;
            dueNanos = clock.monotonicNanos();
        }
        boolean whole = false;
        Listening listening = new Listening();
        try {
            new ScrubPass(store, this::beforeRead, listening).run();
            store.damaged().retain(listening.met);
            recorder.ifPresent(DamageRecorder::complete);
            ScrubFile.write(store.directory().disk(), clock.wallMillis());
            whole = true;
        } catch (IOException | RuntimeException e) {
            if (!isClosing()) {
                store.damaged().add("", 0, "the pass ended: " + e.getMessage(), "unknown");
            }
        } finally {
            finish(whole);
        }
    }

    private synchronized boolean isClosing() {
        return closing;
    }

    private synchronized void finish(boolean whole) {
        state = ScrubStatus.State.IDLE;
        file = "";
        schedule(repeatMillis);
        if (whole) {
            passes++;
            lastPassMillis = clock.wallMillis();
        }
        notifyAll();
    }

    /// Counts the bytes that are about to be read, and waits as long as the rate or a pause
    /// demands.
    private synchronized void beforeRead(int count) throws IOException {
        bytes += count;
        passBytes += count;
        if (!threads) {
            return;
        }
        dueNanos = Math.max(dueNanos, clock.monotonicNanos() - WAIT_NANOS_MIN) + (long) (count * 1e9 / bytesPerSecond);
        try {
            while (!closing && (state == ScrubStatus.State.PAUSED || waitNanos() > WAIT_NANOS_MIN)) {
                wait(state == ScrubStatus.State.PAUSED ? 0 : 1 + TimeUnit.NANOSECONDS.toMillis(waitNanos()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        checkOpen();
    }

    @GuardedBy("this")
    private long waitNanos() {
        return dueNanos - clock.monotonicNanos();
    }

    /// Ends the pass that is under way, and the thread.
    public void close() {
        synchronized (this) {
            closing = true;
            notifyAll();
            if (!driven) {
                return;
            }
        }
        driver.join();
    }

    /// Records what a pass finds.
    private final class Listening implements ScrubPass.Listener {
        private final Set<String> met = new HashSet<>();

        @Override
        public void begins(String name) {
            synchronized (Scrub.this) {
                file = state == ScrubStatus.State.IDLE ? "" : name;
            }
        }

        @Override
        public void sound(String name) {
            store.damaged().remove(name);
        }

        @Override
        public void damaged(String name, long offset, String problem, String keys) {
            met.add(name);
            store.damaged().add(name, offset, problem, keys);
        }
    }
}
