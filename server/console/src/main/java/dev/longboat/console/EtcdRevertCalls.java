package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Revisions;
import dev.longboat.api.StoreException;
import dev.longboat.api.Undo;
import dev.longboat.api.Undone;
import dev.longboat.api.View;
import dev.longboat.api.internal.EventCursor;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.CopiedKeys;
import dev.longboat.etcdproto.internal.copy.CopyHistory;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;
import dev.longboat.etcdproto.internal.copy.EtcdRevert;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Candidate;
import dev.longboat.etcdproto.internal.copy.EtcdRevert.Kind;
import dev.longboat.etcdproto.internal.copy.StandIns;
import dev.longboat.etcdproto.internal.copy.StoredKey;
import dev.longboat.etcdproto.internal.copy.TimeDoubt;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Storage;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Carries an undo or a revert out in the etcd that the server follows, and first tells what that
/// would do. Safe for concurrent use.
record EtcdRevertCalls(Optional<FollowedEtcd> etcd) {
    private static final int ITEMS_MAX = 1000;
    private static final int NAMED_MAX = 100;
    private static final int CONFLICTS_NAMED_MAX = 10;
    private static final int NAME_BYTES_MAX = 200;
    private static final int HISTORY_PAGE = 100;

    /// The most that the keys of a plan may take, each with [#KEY_OVERHEAD_BYTES].
    private static final int PLAN_BYTES_MAX = 16 << 20;

    private static final int KEY_OVERHEAD_BYTES = 150;

    /// @param revision the oldest to which a key goes back
    /// @param conflicts how many of the keys that are left refuse an undo that skips none
    /// @param leasesUnknown see [EtcdRevert#leasesUnknown]
    /// @param undated the changes that may be older than the chosen time, as [TimeDoubt#judge] says
    /// @param kubernetes whether it has objects of Kubernetes
    private record Plan(
            String plan,
            long revision,
            long keys,
            long left,
            Rows leftKeys,
            long conflicts,
            long leasesUnknown,
            Rows leasesUnknownKeys,
            Optional<String> undated,
            boolean kubernetes,
            Rows items,
            Optional<List<PrefixName>> leftOut) {}

    private record Done(long keys, long left, Rows leftKeys) {}

    Object plan(Question question) {
        return answer(question, Planning::shown);
    }

    Object write(Question question) {
        if (question.has("revisions")) {
            question.requireNoEmptyPrefix();
        } else {
            question.requireNamedKeys();
        }
        return answer(question, Planning::write);
    }

    private Object answer(Question question, Function<Planning, Object> work) {
        FollowedEtcd followed =
                etcd.orElseThrow(() -> Json.conflict("this needs a server with --follow and --follow-write"));
        try {
            Planning planning = new Planning(question, followed);
            planning.run();
            return work.apply(planning);
        } catch (EtcdException e) {
            throw Json.conflict(String.valueOf(e.getMessage()));
        }
    }

    private static Key key(ByteString wire) {
        return Key.of(wire.toByteArray());
    }

    private static String name(Key key) {
        return new String(key.bytes(), 0, Math.min(key.size(), NAME_BYTES_MAX), UTF_8);
    }

    private static Rows names(Stream<Key> keys) {
        return Rows.names(keys.limit(NAMED_MAX).toList());
    }

    private static List<StandIns.Change> changes(GuardedStore store, ByteString key, long before) {
        try (GuardedSnapshot now = store.snapshot()) {
            return now.history(key(key), before, HISTORY_PAGE).stream()
                    .map(StandIns.Change::of)
                    .toList();
        }
    }

    /// The work of one call. Confined to its thread.
    private static final class Planning {
        private final Question question;
        private final GuardedStore store;
        private final CopyHistory history;
        private final EtcdRevert revert;
        private final boolean isUndo;
        private final boolean isWhole;
        private final List<Candidate> candidates = new ArrayList<>();
        private LeftAlone left = LeftAlone.NONE;
        private long bytes;
        private long moment;
        private Optional<String> undated = Optional.empty();
        private LeftOut out = new LeftOut(List.of());

        Planning(Question question, FollowedEtcd etcd) {
            this.question = question;
            this.store = question.store();
            this.isUndo = question.has("revisions");
            this.isWhole = isUndo && !question.flag("skip_conflicts");
            EtcdEditor editor = etcd.open(store.principal(), question.visitor().origin(), etcd.prefix());
            Storage copy = new KubeStorage(question, etcd.prefix());
            this.history = new CopyHistory(
                    new CopiedKeys(ByteString.copyFromUtf8(etcd.prefix())),
                    (key, revision) -> store.get(key(key), View.at(revision)).map(StoredKey::of),
                    Gaps.of(copy).standIns(copy, (key, before) -> changes(question.store(), key, before)));
            this.revert = new EtcdRevert(
                    editor,
                    history,
                    history.checkpoint(0).orElseThrow(EtcdException.Fenced::new),
                    isWhole ? Kind.WHOLE_UNDO : isUndo ? Kind.UNDO_SKIPPING_CONFLICTS : Kind.REVERT);
        }

        void run() {
            List<KeyRange> ranges = history.keys().within(question.keys());
            if (isUndo == question.has("at")) {
                throw Json.malformed("give either revisions for an undo, or at for a revert");
            } else if (ranges.isEmpty()) {
                throw Json.malformed("none of these keys is copied from etcd");
            }
            ranges.forEach(isUndo ? this::foreseeUndo : this::foreseeRevert);
            if (question.isAtTime()) {
                Outages outages = new Outages(new KubeStorage(question, ""));
                undated = TimeDoubt.of(outages, history.keys().prefix(), question.time(), question.exactAt())
                        .flatMap(doubt -> judge(doubt, ranges));
            }
            revert.plan(candidates, moment);
        }

        private Optional<String> judge(TimeDoubt doubt, List<KeyRange> ranges) {
            try (GuardedSnapshot end = store.snapshot(View.at(doubt.until()))) {
                for (KeyRange range : ranges) {
                    for (KeyRange keys : range.without(out.prefixes())) {
                        try (EventCursor events = end.events(keys, doubt.after())) {
                            while (events.next()) {
                                doubt.add(
                                        events.current().revision(),
                                        name(events.current().key()));
                            }
                        }
                    }
                }
            }
            return doubt.judge();
        }

        private void foreseeUndo(KeyRange keys) {
            Revisions whole = history.wholeTransactions(RevertCalls.revisions(question));
            moment = whole.first() - 1;
            out = LeftOut.ifAsked(question, moment);
            Undone counts = store.undos().foresee(new Undo(whole, keys, out.prefixes()), this::add);
            left = left.plus(counts.leftAlone());
        }

        private void foreseeRevert(KeyRange keys) {
            Revert asked = RevertCalls.wish(question);
            moment = history.wholeMoment(asked.revision());
            out = LeftOut.ifAsked(question, moment);
            Reverted counts = store.foreseeRevert(
                    new Revert(keys, moment, asked.keepsNewer(), 0, out.prefixes()),
                    key -> add(key, exists(key, moment) ? moment : 0));
            left = left.plus(counts.leftAlone());
        }

        private boolean exists(Key key, long revision) {
            return store.locally(() -> store.get(key, View.at(revision))).isPresent();
        }

        private void add(Key key, long revision) {
            bytes += key.size() + KEY_OVERHEAD_BYTES;
            if (bytes > PLAN_BYTES_MAX) {
                throw new RefusedException(
                        ErrorReason.TRANSACTION_TOO_LARGE,
                        "these are too many keys for the console; use lbclient with --in-etcd");
            }
            candidates.add(new Candidate(WireKeys.wire(key), revision == 0 || exists(key, 0), revision));
        }

        Plan shown() {
            List<Candidate> planned = revert.planned();
            Rows items = RevertCalls.items(planned.stream()
                    .limit(ITEMS_MAX)
                    .map(this::item)
                    .filter(it -> it.now().isPresent() || it.after().isPresent())); // Others write meanwhile.
            return new Plan(
                    revert.fingerprint(),
                    moment,
                    planned.size(),
                    left.total() + revert.left().size(),
                    leftNames(),
                    isUndo ? conflicts() : 0,
                    revert.leasesUnknown().size(),
                    names(revert.leasesUnknown().stream().map(EtcdRevertCalls::key)),
                    undated,
                    revert.touches(Storage.USUAL_PREFIX),
                    items,
                    out.shown());
        }

        private RevertPreview.Item item(Candidate it) {
            Key key = key(it.key());
            return new RevertPreview.Item(
                    store.get(key), it.isDelete() ? Optional.empty() : store.get(key, View.at(it.revision())));
        }

        private Rows leftNames() {
            return names(Stream.concat(
                    left.keys().stream(), revert.left().keySet().stream().map(EtcdRevertCalls::key)));
        }

        private long conflicts() {
            return left.conflicts() + revert.conflicts();
        }

        private RefusedException stopped() {
            String names = Stream.concat(
                            left.named().stream().filter(LeftKey::isConflict).map(LeftKey::key),
                            revert.left().entrySet().stream()
                                    .filter(it -> it.getValue() != EtcdRevert.Obstacle.LEASE)
                                    .map(it -> key(it.getKey())))
                    .limit(CONFLICTS_NAMED_MAX)
                    .map(EtcdRevertCalls::name)
                    .collect(Collectors.joining(", "));
            int written = revert.written().size();
            Failure failure = Failure.of(
                    ErrorReason.CONFLICT,
                    "keys that have changed since or cannot go back: " + conflicts() + " (" + names + "); "
                            + (written == 0 ? "nothing was done" : "stopped after " + written + " keys")
                            + ". With skip_conflicts, the other keys are undone");
            return new RefusedException(written == 0 ? failure : failure.perhapsApplied());
        }

        Done write() {
            if (isWhole && conflicts() > 0) {
                throw stopped();
            }
            String plan = question.text("plan").orElseThrow(() -> Json.malformed("the plan of a preview is missing"));
            if (!plan.equals(revert.fingerprint())) {
                throw Json.conflict("the plan has changed meanwhile; nothing was done");
            }
            try {
                revert.write();
            } catch (RefusedException | EtcdException | StoreException e) {
                if (revert.written().isEmpty()) {
                    throw e;
                }
                throw new RefusedException(Failure.of(
                                ErrorReason.CONFLICT,
                                "stopped after " + revert.written().size() + " keys, and a new plan has the rest: "
                                        + e.getMessage())
                        .perhapsApplied());
            }
            if (revert.isStopped()) {
                throw stopped();
            }
            return new Done(
                    revert.written().size(), left.total() + revert.left().size(), leftNames());
        }
    }
}
