package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.base.Threads;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.ProcessDisk;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.SimulatedCrash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A workload of a few dozen steps that a seed determines: transactions of every kind, values of
/// several extents, uploads that are finished and others that are not, normal restarts and kills.
/// There are enough rows that memtables are flushed, tables merged, and new segments and manifests
/// begun. Every other start compresses values. Confined to the test's thread.
///
/// The workload continues as a program would: with the same store after a full disk, and with a new
/// one after a failure. So it can run with any [StoreBug] and any planned fault. It checks every
/// answer against [StorePromises]. If their model drops deleted keys, so does the store, and there
/// are more deletes and trims.
final class StoreWorkload {
    static final StoreOptions OPTIONS = StoreOptions.builder()
            .memoryBytes(8L << 20)
            .segmentBytes(64 << 10)
            .frameBytesMax(16 << 10)
            .zeroAheadBytes(8 << 10)
            .inlineValueBytesMax(32)
            .extentBytes(4096)
            .memtableRowsMax(6)
            .replayBytesMax(24 << 10)
            .mergeFanIn(2)
            .blockBytes(256)
            .tableBytesMax(4096)
            .ballastBytes(8 << 10)
            .build();

    private static final StoreOptions COMPRESSING = compressing(OPTIONS);
    private static final StoreOptions STORING_AS_IT_IS =
            OPTIONS.toBuilder().withoutCompression().build();

    private static final int KEYS = 8;
    private static final int VALUE_BYTES_MAX = 14_000;

    private final Disk disk;
    private final StorePromises promises;
    private final RandomHistory history;
    private final Samples samples;
    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private Optional<Running> running = Optional.empty();
    private long openings;
    private int refusedOpenings;
    private int exhausted;
    private int failed;

    /// An open store and the process in which it runs.
    private record Running(ProcessDisk process, Store store) {}

    /// @param disk the disk on which the power is cut or a fault happens
    StoreWorkload(Disk disk, StorePromises promises, long seed) {
        this.disk = disk;
        this.promises = promises;
        this.history = new RandomHistory(seed, promises.model(), KEYS, VALUE_BYTES_MAX);
        this.samples = history.samples();
        this.openings = seed;
    }

    /// Returns these options, with compression of every value that gets shorter by it.
    static StoreOptions compressing(StoreOptions options) {
        return options.toBuilder()
                .compression(DeflaterCompression.NAME)
                .compressedValueBytesMin(12)
                .build();
    }

    static StorePorts ports(Disk disk) {
        return new StorePorts(disk, new SimClock(ModelledStore.EPOCH_MILLIS), new SimRandomness(7), false);
    }

    /// The number of openings that failed.
    int refusedOpenings() {
        return refusedOpenings;
    }

    /// The number of calls that were refused because a resource was exhausted.
    int exhausted() {
        return exhausted;
    }

    /// The number of stores that have failed.
    int failed() {
        return failed;
    }

    /// Does this many steps.
    void run(int steps) throws IOException {
        for (int step = 0; step < steps; step++) {
            if (running.isPresent()) {
                step(running.get().store());
            } else {
                open();
            }
        }
    }

    /// Lets enough time pass for everything that waits for another try.
    void passTime() {
        clock.advance(Duration.ofMinutes(1));
    }

    /// Closes the store normally. If that fails, the process is killed.
    void close() throws IOException {
        if (running.isPresent()) {
            try {
                running.get().store().close();
            } catch (StoreException _) {
                // The next start checks what was promised.
            }
            kill();
        }
    }

    private void step(Store store) throws IOException {
        if (promises.hasRules && samples.oneIn(4)) {
            RuleModel.Step step = promises.model().rules.draw(history, promises.model());
            promises.ruling(step.after());
            reach(store, () -> step.call().accept(store));
            return;
        }
        switch (samples.below(promises.model().dropsDeletedKeys() ? 34 : 24)) {
            case 24, 25, 26, 27, 28 -> trimTo(store);
            case 29, 30, 31, 32, 33 -> commit(Transaction.of(new Operation.Delete(history.range())));
            case 0 -> close();
            case 1 -> kill();
            case 2 -> clock.stepWall(Duration.ofMillis(samples.below(60) - 30L));
            case 3 -> upload(store, false);
            case 4, 5 -> upload(store, true);
            case 6, 7, 8 -> commit(history.transaction());
            case 9 -> read(store);
            case 10 -> trimTo(store);
            case 11 -> retain(store);
            case 12, 13 -> revert(store);
            default -> commit(history.shortTransaction());
        }
    }

    private void open() throws IOException {
        ProcessDisk process = new ProcessDisk(disk);
        try {
            StoreOptions options = openings++ % 2 == 0 ? STORING_AS_IT_IS : COMPRESSING;
            Store store = Store.open(new StorePorts(process, clock, new SimRandomness(7), false), options);
            running = Optional.of(new Running(process, store));
            promises.verify(store, samples.below(1000));
            promises.settle(store);
            if (promises.model().dropsDeletedKeys() && store.revision() == 1) {
                store.configureTrimming(store.trimSettings().withDropsDeletedKeys(true));
            }
        } catch (ResourceExhaustedException | StoreFailedException | CorruptionException e) {
            refusedOpenings++;
            kill();
            process.kill();
        }
    }

    private void commit(Transaction transaction) throws IOException {
        StoreModel.Outcome expected = promises.model().commit(transaction, clock.wallMillis());
        attempt(expected, () -> Told.commit(running.orElseThrow().store().commit(transaction)));
    }

    /// Brings a range back to an earlier revision. Keys whose old values the disk does not give are
    /// left alone, and then the model leaves them alone too.
    private void revert(Store store) throws IOException {
        KeyRange range = history.range();
        long then = history.readable();
        String author = RandomHistory.authorOf(then);
        StoreModel model = promises.model();
        if (new ForgottenModel(model).mayRefuse(range, then)) {
            return;
        }
        StoreModel.Outcome expected = model.revert(range, then, author, List.of(), clock.wallMillis());
        attempt(expected, () -> {
            Reverted done = store.revert(
                    Revert.to(range, then).without(store.prefixHorizons().forgottenAt(range, then)), author);
            String told = Told.reverted(done);
            if (!told.equals(expected.told())) {
                promises.fail();
                assertThat(told)
                        .isEqualTo(model.revert(range, then, author, done.unknownKeys(), clock.wallMillis())
                                .told());
            }
            return expected.told();
        });
    }

    private void trimTo(Store store) throws IOException {
        StoreModel model = promises.model();
        long ahead = model.revision() - model.horizon();
        if (ahead < (promises.hasRules ? 20 : 2)) {
            return;
        }
        long revision = model.horizon() + 1 + samples.below((int) ahead);
        promises.trimming(revision);
        reach(store, () -> store.trimTo(revision));
    }

    private void retain(Store store) throws IOException {
        StoreSettings settings = promises.model().settings();
        Retention retention = settings.retention() instanceof Retention.All && !promises.hasRules
                ? new Retention.Versions(1 + samples.below(3))
                : Retention.all();
        promises.retaining(retention);
        reach(store, () -> store.configure(settings.withRetention(retention)));
    }

    /// Makes a change of how far back the store reaches, and notes its outcome.
    private void reach(Store store, Runnable change) throws IOException {
        try {
            change.run();
            promises.reached(store);
        } catch (ResourceExhaustedException e) {
            exhausted++;
            promises.notReached();
        } catch (StoreFailedException e) {
            failed(store);
        }
        if (store.failure().isDone()) {
            failed(store);
        }
    }

    private void upload(Store store, boolean finished) throws IOException {
        Upload upload = store.upload();
        byte[] value = samples.bytes(1 + samples.below(VALUE_BYTES_MAX));
        Key key = history.key();
        try {
            for (int at = 0; at < value.length; at += 5000) {
                CompletableFuture<Void> _ =
                        upload.append(ByteBuffer.wrap(value, at, Math.min(5000, value.length - at)));
            }
            if (!finished) {
                return;
            }
            Transaction known = Transaction.of(new Operation.Put(key, NewValue.of(value)));
            StoreModel.Outcome expected = promises.model().commit(known, clock.wallMillis());
            attempt(expected, () -> {
                NewValue uploaded = Threads.join(upload.finish());
                return Told.commit(store.commit(Transaction.of(new Operation.Put(key, uploaded))));
            });
        } finally {
            upload.close();
        }
    }

    /// Commits, and notes in the promises what is known about the outcome.
    ///
    /// @param committing returns the answer of the store
    private void attempt(StoreModel.Outcome expected, Supplier<String> committing) throws IOException {
        Store store = running.orElseThrow().store();
        try {
            assertThat(committing.get()).isEqualTo(expected.told());
            promises.acknowledge();
        } catch (InvalidRequestException e) {
            assertThat(expected.refusal())
                    .describedAs("%s, expected %s", e, expected.told())
                    .contains(e.reason());
        } catch (ResourceExhaustedException | CorruptionException e) {
            exhausted += e instanceof ResourceExhaustedException ? 1 : 0;
            // A read failed, either during the evaluation or for the answer.
            if (store.revision() < promises.model().revision()) {
                promises.fail();
            } else {
                promises.acknowledge();
            }
        } catch (StoreFailedException e) {
            failed(store);
        }
        if (store.failure().isDone()) {
            failed(store);
        }
    }

    /// Checks that a failed store refuses all writes (E6) but can be read, and ends its process.
    /// The next step opens a new store.
    private void failed(Store store) throws IOException {
        if (running.isEmpty()) {
            return;
        }
        failed++;
        assertThat(store.failure()).isDone();
        assertThatThrownBy(() -> store.put(Key.of("later"), new byte[1])).isInstanceOf(StoreFailedException.class);
        read(store);
        kill();
    }

    /// Reads a key and compares it with the model, unless the disk fails.
    private void read(Store store) {
        try {
            Key key = history.key();
            assertThat(store.get(key).map(Told::version))
                    .isEqualTo(promises.model()
                            .find(key, store.revision(), View.NEWEST)
                            .map(Told::version));
        } catch (CorruptionException e) {
            assertThat(e).hasMessageContaining("read failed");
        } catch (ResourceExhaustedException e) {
            assertThat(e.reason()).isEqualTo(ResourceExhaustedException.Reason.TOO_MANY_FILES);
        }
    }

    private void kill() throws IOException {
        if (running.isEmpty()) {
            return;
        }
        Running killed = running.get();
        running = Optional.empty();
        killed.process().kill();
        try {
            killed.store().close();
        } catch (SimulatedCrash | StoreException _) {
            // This close only releases the memory of the store.
        }
    }
}
