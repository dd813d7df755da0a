package dev.longboat.cli.verbs.history;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Batches;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.CommandChange;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.cli.verbs.history.RevertPlan.Step;
import dev.longboat.client.LongboatException;
import dev.longboat.client.Progress;
import dev.longboat.formats.ImportPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Carries out a [RevertPlan] as one change. Each write depends on the revision of its key, so a
/// key that somebody has written since the plan is left alone. Confined to the main thread.
final class RevertWriter {
    private final Call call;
    private final View view;
    private final CommandChange change;
    private final RevertTally tally = new RevertTally();

    /// Whether the whole plan is one batch.
    private boolean isAlone;

    /// @param view the moment of the call's source
    RevertWriter(Call call, View view) {
        this.call = call;
        this.view = view;
        this.change = call.change();
    }

    static boolean fitsOneRevision(long steps, long bytes) {
        return steps <= 1 || (steps <= ImportPlan.KEYS_MAX && bytes <= ImportPlan.BYTES_MAX);
    }

    /// Returns what was written so far.
    Reverted written() {
        return tally.reverted(change.number(), change.revision());
    }

    void write(RevertPlan plan, long steps) throws IOException {
        List<Step> batch = new ArrayList<>();
        long bytes = 0;
        try (StatusLine status = new StatusLine(call.here())) {
            for (long done = 0; done < steps; done++) {
                Step step = plan.nextStep();
                if (step.seen() != 0) {
                    revertAtServer(step, steps == 1);
                    continue;
                }
                if (!fitsOneRevision(batch.size() + 1L, bytes + step.bytes())) {
                    write(batch);
                    batch.clear();
                    bytes = 0;
                    status.progress(done, steps);
                }
                batch.add(step);
                bytes += step.bytes();
            }
            isAlone = batch.size() == steps;
            write(batch);
        }
    }

    private void revertAtServer(Step step, boolean isLast) {
        Revert one = new Revert(KeyRange.only(step.key()), view.revision(), true, step.seen());
        try {
            Reverted done = change.part(isLast, () -> call.client().revert(one));
            change.add(done.revision());
            tally.leave(done.leftAlone());
            if (done.keys() > 0) {
                tally.count(step);
            }
        } catch (LongboatException.Conflict _) {
            tally.leave(step.key(), LeftKey.Reason.CHANGED);
        }
    }

    private void write(List<Step> planned) throws IOException {
        List<Step> batch = new ArrayList<>();
        for (Step step : planned) {
            if (step.deadlineMillis() != 0 && step.deadlineMillis() <= System.currentTimeMillis()) {
                tally.leave(step.key(), LeftKey.Reason.EXPIRED);
            } else {
                batch.add(step);
            }
        }
        if (batch.size() == 1 && batch.getFirst().bytes() > ImportPlan.BYTES_MAX) {
            for (Step step : untouched(batch)) {
                stream(step);
            }
            return;
        }
        List<Step> open = batch;
        try {
            while (!open.isEmpty() && !commit(open)) {
                open = untouched(open);
            }
        } catch (LongboatException e) {
            if (!Batches.isTooLarge(open.size(), e)) {
                throw e;
            }
            isAlone = false;
            write(open.subList(0, open.size() / 2));
            write(open.subList(open.size() / 2, open.size()));
        }
    }

    private boolean commit(List<Step> steps) {
        List<Condition> conditions = steps.stream()
                .map(step -> Condition.on(step.key()).revision(Condition.Is.EQUAL, step.revision()))
                .toList();
        Transaction writes =
                new Transaction(conditions, steps.stream().map(this::operation).toList(), List.of());
        Commit commit = change.commit(isAlone, () -> call.client().commitInBulk(writes));
        if (commit.succeeded()) {
            steps.forEach(tally::count);
        }
        return commit.succeeded();
    }

    private Operation operation(Step step) {
        if (step.isDelete()) {
            return Operation.delete(step.key());
        }
        KeyValue old = call.source().get(step.key(), view).orElseThrow(this::removed);
        return Operation.put(step.key(), old.value()).living(lifetime(step));
    }

    private static Lifetime lifetime(Step step) {
        return step.deadlineMillis() == 0
                ? Lifetime.UNLIMITED
                : new Lifetime(0, Math.max(1, step.deadlineMillis() - System.currentTimeMillis()));
    }

    /// An upload takes no condition, so its key is compared only before it begins.
    private void stream(Step step) throws IOException {
        try (InputStream value = openValue(step.key())) {
            KeyVersion written = call.withProgress(progress -> change.part(
                    isAlone,
                    () -> call.client().putStream(step.key(), lifetime(step), value, step.valueBytes(), progress)));
            change.add(written.revision());
            tally.count(step);
        }
    }

    /// A value of the server's past goes through a temporary file.
    private InputStream openValue(Key key) throws IOException {
        if (call.backup().isPresent()) {
            return call.backup().get().openValue(key, view);
        }
        FileChannel file =
                ScratchDisk.openUnnamed(ScratchDisk.directory(call.here().env()));
        try {
            if (call.source()
                    .getStream(key, view, Channels.newOutputStream(file), Progress.SILENT)
                    .isEmpty()) {
                throw removed();
            }
            return Channels.newInputStream(file.position(0));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private RevisionException removed() {
        return RevisionException.removed(view.revision());
    }

    /// Returns the steps whose keys are as the plan found them, and gives the others up.
    private List<Step> untouched(List<Step> steps) {
        Map<Key, Long> present = new HashMap<>();
        steps.forEach(step -> present.put(step.key(), 0L));
        KeyRange keys =
                GivenKeys.through(steps.getFirst().key(), steps.getLast().key());
        try (RangeCursor live = call.client().range(RangeQuery.of(keys).withoutValues())) {
            live.forEachRemaining(
                    pair -> present.replace(pair.key(), pair.version().revision()));
        }
        List<Step> untouched = new ArrayList<>();
        for (Step step : steps) {
            long revision = present.getOrDefault(step.key(), 0L);
            if (revision == step.revision()) {
                untouched.add(step);
            } else if (revision == 0 && step.isDelete()) {
                tally.keep();
            } else {
                tally.leave(LeftAlone.of(List.of(new LeftKey(step.key(), LeftKey.Reason.CHANGED, revision, ""))));
            }
        }
        return untouched;
    }
}
