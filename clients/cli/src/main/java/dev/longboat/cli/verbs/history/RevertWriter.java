package dev.longboat.cli.verbs.history;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Reverted;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Batches;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.ScratchDisk;
import dev.longboat.cli.verbs.history.RevertPlan.Step;
import dev.longboat.cli.verbs.options.RevisionRanges;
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

/// Carries out a [RevertPlan] in batches. Each write depends on the revision of its key, so a key
/// that somebody has written since the plan is left alone. Confined to the main thread.
final class RevertWriter {
    private final Call call;
    private final View view;
    private final RevisionRanges revisions = new RevisionRanges();
    private final RevertTally tally = new RevertTally();

    /// @param view the moment of the call's source
    RevertWriter(Call call, View view) {
        this.call = call;
        this.view = view;
    }

    static boolean fitsOneRevision(long steps, long bytes) {
        return steps <= 1 || (steps <= ImportPlan.KEYS_MAX && bytes <= ImportPlan.BYTES_MAX);
    }

    RevisionRanges revisions() {
        return revisions;
    }

    /// Returns what was written so far. The keys that it has left alone are those of other writers.
    /// It names a revision only if that is all of it, so that no script takes back just a part.
    Reverted written() {
        return tally.reverted(revisions.count() == 1 ? revisions.last() : 0);
    }

    void write(RevertPlan plan, long steps) throws IOException {
        List<Step> batch = new ArrayList<>();
        long bytes = 0;
        try (StatusLine status = new StatusLine(call.here())) {
            for (long done = 0; done < steps; done++) {
                Step step = plan.nextStep();
                if (!fitsOneRevision(batch.size() + 1L, bytes + step.bytes())) {
                    write(batch);
                    batch.clear();
                    bytes = 0;
                    status.progress(done, steps);
                }
                batch.add(step);
                bytes += step.bytes();
            }
            write(batch);
        }
    }

    private void write(List<Step> batch) throws IOException {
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
            write(open.subList(0, open.size() / 2));
            write(open.subList(open.size() / 2, open.size()));
        }
    }

    private boolean commit(List<Step> steps) {
        List<Condition> conditions = steps.stream()
                .map(step -> Condition.on(step.key()).revision(Condition.Is.EQUAL, step.revision()))
                .toList();
        Commit commit = call.client()
                .commitInBulk(new Transaction(
                        conditions, steps.stream().map(this::operation).toList(), List.of()));
        if (commit.succeeded()) {
            if (commit.changed()) {
                revisions.add(commit.revision());
            }
            steps.forEach(tally::count);
        }
        return commit.succeeded();
    }

    private Operation operation(Step step) {
        return step.isDelete()
                ? Operation.delete(step.key())
                : Operation.put(
                        step.key(),
                        call.source()
                                .get(step.key(), view)
                                .orElseThrow(this::removed)
                                .value());
    }

    /// An upload takes no condition, so its key is compared only before it begins.
    private void stream(Step step) throws IOException {
        try (InputStream value = openValue(step.key())) {
            revisions.add(call.withProgress(
                            progress -> call.client().putStream(step.key(), value, step.valueBytes(), progress))
                    .revision());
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
                tally.leave(step.key());
            }
        }
        return untouched;
    }
}
