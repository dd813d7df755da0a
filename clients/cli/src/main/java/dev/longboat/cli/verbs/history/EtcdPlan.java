package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.Undo;
import dev.longboat.api.UndoPreview;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.KeySource;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.cli.verbs.etcd.EtcdIntoOptions;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.Checkpoint;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyHistory;
import dev.longboat.etcdproto.internal.copy.CopyStatus;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.etcdproto.internal.copy.EtcdRevert;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Candidate;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What an undo or a revert would write to the etcd that the server follows. It pages through the
/// server's own preview, so the same rules hold, and has an [EtcdRevert] judge each key. Confined
/// to the main thread.
final class EtcdPlan {
    private static final int PAGE_KEYS = 1000;

    private final Call call;
    private final List<KeyRange> ranges;
    private final CopyHistory history;
    private final EtcdRevert revert;
    private final boolean isUndo;

    /// Whether the source has only what a live copy has recorded.
    private final boolean isCopy;

    private LeftAlone left = LeftAlone.NONE;
    private long unchanged;

    /// @param ranges the copied keys among those that were named
    EtcdPlan(Call call, EtcdEditor etcd, CopiedKeys keys, List<KeyRange> ranges, EtcdRevert.Kind kind) {
        this.call = call;
        this.ranges = ranges;
        this.isUndo = kind != EtcdRevert.Kind.REVERT;
        List<CopiedKeys> copies = call.backup().isEmpty() ? List.of(keys) : copiesIn(call.source());
        this.isCopy = !copies.isEmpty();
        CopiedKeys copied = copies.stream()
                .filter(it -> ranges.stream().allMatch(it::spans))
                .findFirst()
                .orElse(keys);
        this.history = EtcdIntoOptions.history(call.source(), copied);
        Checkpoint seen = EtcdIntoOptions.history(new ServerSource(call.client()), keys)
                .checkpoint(0)
                .orElseThrow(EtcdException.Fenced::new);
        this.revert = new EtcdRevert(etcd, history, seen, kind);
    }

    /// A backup may be from a time when other keys were followed. The last copy comes first.
    private static List<CopiedKeys> copiesIn(KeySource backup) {
        try (Stream<KeyValue> checkpoints = backup.range(RangeQuery.prefix(CopyStatus.CHECKPOINTS.toStringUtf8()))) {
            return checkpoints
                    .sorted(Comparator.comparingLong(it -> -it.version().revision()))
                    .map(it -> new CopiedKeys(CopyStatus.prefixOf(WireKeys.wire(it.key()))))
                    .toList();
        }
    }

    EtcdRevert inEtcd() {
        return revert;
    }

    /// Counts the keys that need no change.
    long unchanged() {
        return unchanged + revert.unchanged();
    }

    /// Counts the keys that the store itself would leave alone.
    LeftAlone passedOver() {
        return left;
    }

    /// Refuses a time that the copy cannot turn into a revision for these keys.
    ///
    /// @param revision that of the call's source at the time
    void checkTime(Instant time, long revision) {
        if (isCopy) {
            List<KeyRange> keys =
                    ranges.stream().flatMap(it -> call.kept(it).stream()).toList();
            new TimeCheck(call, history.keys().prefix(), keys, time).run(revision);
        }
    }

    void addUndo(Revisions asked) {
        Revisions whole = history.wholeTransactions(asked);
        if (!whole.equals(asked)) {
            call.say("a transaction of etcd has taken several revisions here, so this is about %s", whole.toString());
        }
        addPages(
                keys -> call.client().foreseeUndo(new Undo(whole, keys, call.leftOut()), PAGE_KEYS),
                whole.first() - 1,
                false);
    }

    /// @param asked has a revision of the call's source
    void addRevert(Revert asked, boolean onlyMissing) throws IOException {
        long moment = isCopy ? history.wholeMoment(asked.revision()) : asked.revision();
        Function<KeyRange, Revert> within = keys -> new Revert(keys, moment, asked.keepsNewer(), 0);
        if (call.backup().isPresent()) {
            for (KeyRange keys : ranges) {
                addFromBackup(within.apply(keys), onlyMissing);
            }
        } else {
            addPages(
                    keys -> page(call.client().foreseeRevert(within.apply(keys).without(call.leftOut()), PAGE_KEYS)),
                    moment,
                    onlyMissing);
        }
    }

    /// Whether the source has any of the keys at a revision.
    boolean hadKeys(long revision) {
        Predicate<KeyValue> canReturn = pair -> pair.version().lease() == 0;
        return ranges.stream().anyMatch(keys -> call.source().hasAny(keys, View.at(revision), canReturn));
    }

    private static UndoPreview page(RevertPreview preview) {
        Reverted it = preview.counts();
        return new UndoPreview(new Undone(0, 0, it.keys(), it.unchanged(), it.leftAlone()), preview.items());
    }

    /// @param oldest no key goes back further, and an older revision may be trimmed
    private void addPages(Function<KeyRange, UndoPreview> pages, long oldest, boolean onlyMissing) {
        for (KeyRange keys : ranges) {
            UndoPreview page = pages.apply(keys);
            count(page.counts());
            while (!page.items().isEmpty()) {
                List<Candidate> wanted = page.items().stream()
                        .filter(it -> !onlyMissing || it.now().isEmpty())
                        .map(it -> candidate(it, oldest))
                        .toList();
                revert.plan(wanted, oldest);
                unchanged += page.items().size() - wanted.size();
                if (page.items().size() == page.counts().keys()) {
                    break;
                }
                long expected = page.counts().keys() - page.items().size();
                page = pages.apply(keys.after(page.items().getLast().key()));
                if (isUndo) { // A key that is written between two pages drops out of the later one.
                    List<LeftKey> named = page.counts().leftAlone().named().stream()
                            .filter(it -> it.isConflict() && !left.named().contains(it))
                            .toList();
                    left = left.plus(
                            new LeftAlone(Math.max(0, expected - page.counts().keys()), 0, 0, 0, named));
                }
            }
        }
    }

    private static Candidate candidate(RevertPreview.Item item, long oldest) {
        long revision = item.after()
                .map(it -> Math.max(oldest, it.version().revision()))
                .orElse(0L);
        return new Candidate(WireKeys.wire(item.key()), item.now().isPresent(), revision);
    }

    private void addFromBackup(Revert part, boolean onlyMissing) throws IOException {
        try (RevertPlan plan = new RevertPlan(call, part, onlyMissing, false, 0)) {
            Undone counts = page(plan.make()).counts();
            count(counts);
            List<Candidate> wanted = new ArrayList<>();
            while (wanted.size() < counts.keys()) {
                RevertPlan.Step step = plan.nextStep();
                wanted.add(new Candidate(
                        WireKeys.wire(step.key()), step.revision() != 0, step.isDelete() ? 0 : part.revision()));
            }
            revert.plan(wanted, part.revision());
        }
    }

    private void count(Undone counts) {
        unchanged += counts.unchanged();
        left = left.plus(counts.leftAlone());
    }

    /// Returns the first keys of the plan, with their values.
    List<RevertPreview.Item> items(int limit) {
        List<RevertPreview.Item> items = new ArrayList<>();
        revert.planned().stream().limit(Math.min(limit, PAGE_KEYS)).forEach(it -> {
            Key key = WireKeys.key(it.key());
            Optional<KeyValue> now = it.exists() ? call.client().get(key) : Optional.empty();
            Optional<KeyValue> after =
                    it.isDelete() ? Optional.empty() : call.source().get(key, View.at(it.revision()));
            if (now.isPresent() || after.isPresent()) { // Others write meanwhile.
                items.add(RevertPlan.item(call, now, after));
            }
        });
        return items;
    }
}
