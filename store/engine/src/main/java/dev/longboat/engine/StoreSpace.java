package dev.longboat.engine;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.BackupException;
import dev.longboat.api.VacuumStatus;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.commit.InlineWriter;
import dev.longboat.engine.internal.compaction.PrefixAgeing;
import dev.longboat.engine.internal.core.OpenStore;
import dev.longboat.engine.internal.lsm.TableSet;
import dev.longboat.engine.internal.lsm.TimeIndex;
import dev.longboat.engine.internal.shared.RuleWait;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/// Frees the disk space of a store on demand, and tells how much history it keeps. In a cluster,
/// each node has its own files. Safe for concurrent use.
@SuppressWarnings("exports") // The hidden members name internal types.
public final class StoreSpace {
    private static final int REMEMBERED_MAX = 64;

    private final OpenStore parts;

    /// The last vacuums that were asked for by an id.
    @GuardedBy("this")
    private final SequencedMap<Long, CompletableFuture<VacuumStatus>> vacuums = new LinkedHashMap<>();

    StoreSpace(OpenStore parts) {
        this.parts = parts;
    }

    /// Returns the second of the oldest change that can still be undone; empty if there is none, or
    /// if damage hides it. May block on disk.
    public Optional<Instant> historySince() {
        TableSet set = parts.state().hold();
        try {
            return TimeIndex.oldest(set, parts.state());
        } catch (IOException e) {
            throw Failures.ofRead(e);
        } finally {
            parts.state().release(set);
        }
    }

    /// Returns the rules for prefixes whose horizons cannot move before the next compaction. Never
    /// blocks.
    ///
    /// @hidden
    public List<RuleWait> ruleWaits() {
        TrimState state = parts.state().trimState();
        long nowMillis = parts.reads().clockCheck().clock().wallMillis();
        long untilMillis = Math.min(state.waitingSinceMillis(), nowMillis) + PrefixAgeing.patienceMillis(state);
        long horizon = Math.max(1, parts.state().reach().horizon());
        return state.prefixes().stream()
                .filter(it -> nowMillis < untilMillis && Math.max(it.horizon(), horizon) >= state.compacted() - 1)
                .flatMap(it -> it.rule().stream())
                .map(rule -> new RuleWait(rule, state.compacted(), Instant.ofEpochMilli(untilMillis)))
                .toList();
    }

    /// Returns a future that completes when a store that is short of space has freed what it may.
    /// A store does this by itself if it has a [dev.longboat.api.TrimSettings#compactedHistory].
    public CompletableFuture<Void> relieve() {
        return parts.callers().given(parts.writer(), begun(parts.reclaimer().relieve()));
    }

    /// Writes all files anew, without what has been purged, erased or trimmed before this call.
    /// After a purge or an erase, a store does this by itself, but may take its time.
    /// Reads and writes go on. The future completes when the old files are deleted, which waits for
    /// open snapshots and for reachable results with old values, or when that has failed.
    public CompletableFuture<VacuumStatus> vacuum() {
        return parts.callers().given(parts.writer(), beginVacuum());
    }

    /// Begins a [#vacuum()] unless one with this id has begun lately, and returns its status.
    /// This is for callers who poll. Never blocks.
    public synchronized VacuumStatus vacuum(long id) {
        CompletableFuture<VacuumStatus> run = vacuums.computeIfAbsent(id, _ -> beginVacuum());
        if (vacuums.size() > REMEMBERED_MAX) {
            var _ = vacuums.pollFirstEntry();
        }
        if (!run.isDone()) {
            return parts.reclaimer().progress();
        }
        return run.isCompletedExceptionally()
                ? new VacuumStatus(
                        VacuumStatus.State.FAILED,
                        0,
                        String.valueOf(run.exceptionNow().getMessage()))
                : run.resultNow();
    }

    /// Returns a future that completes when a copy of the store would lack all that this node has
    /// purged or erased. It fails with a [BackupException] if that cannot be reached. May block on
    /// disk.
    ///
    /// @hidden
    public CompletableFuture<Void> readyForCopy() {
        try {
            CompletableFuture<Void> ready = parts.reclaimer().vacuumForCopy();
            return ready.isDone() ? ready : begun(ready);
        } catch (IOException e) {
            throw Failures.ofRead(e);
        }
    }

    /// Waits until a copy of the store would lack all that has been purged or erased at any node.
    void awaitReadyForCopy() {
        parts.replicator().awaitCurrent();
        CompletableFuture<Void> ready = readyForCopy();
        if (!ready.isDone()) {
            parts.writer().checkMayWait();
            if (parts.writer() instanceof InlineWriter) { // No other thread could end the wait.
                throw new BackupException("purged values are still in the files: "
                        + parts.reclaimer().progress().detail());
            }
        }
        var _ = parts.writer().await(ready);
    }

    /// A replica must first have applied the removals that any node has acknowledged.
    private CompletableFuture<VacuumStatus> beginVacuum() {
        return parts.replicator()
                .barrier()
                .thenCompose(_ -> begun(parts.reclaimer().vacuum()));
    }

    private <T> CompletableFuture<T> begun(CompletableFuture<T> request) {
        parts.background().wake();
        return request;
    }
}
