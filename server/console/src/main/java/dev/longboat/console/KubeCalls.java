package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.RefusedException;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.EtcdObjects;
import dev.longboat.kube.Exclusion;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.KubeObject;
import dev.longboat.kube.Notice;
import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.Observer;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Reach;
import dev.longboat.kube.Rendering;
import dev.longboat.kube.Restore;
import dev.longboat.kube.RestorePlan;
import dev.longboat.kube.Span;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.web.Visitor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Shows the objects of Kubernetes, and takes their changes back. Safe for concurrent use.
record KubeCalls(CommitTimes times, Optional<FollowedEtcd> etcd) {
    private static final int JSON_BYTES_MAX = 3 << 20;
    private static final int LISTED_MAX = 2000;

    /// A notice in English, and in the parts from which the page translates it.
    record Note(String reason, List<String> arguments, String message) {
        static Note of(Notice notice) {
            return new Note(notice.reason().name(), notice.arguments(), notice.toString());
        }

        static Rows list(Stream<Notice> notices) {
            return Rows.beside(notices.map(Note::of));
        }
    }

    private record Shown(String yaml, boolean masked, Optional<Note> note) {}

    private record Item(
            String object, String id, boolean restored, String action, List<String> fields, Optional<Note> note) {
        static Item of(RestorePlan.Item item) {
            return new Item(
                    item.key().toString(),
                    Exclusion.term(item.key()),
                    item.isRestored(),
                    Json.word(item.action()),
                    item.fields(),
                    item.notice().map(Note::of));
        }
    }

    private record Plan(
            String kind,
            String namespace,
            String name,
            long revision,
            String plan,
            int count,
            int unlisted,
            Rows items,
            Rows warnings,
            Rows elsewhere,
            Optional<Note> refusal) {}

    private record Restored(int restored, List<String> skipped, Rows incomplete, Rows elsewhere) {}

    /// The object that a question names by its key.
    private record Named(KubeStorage storage, ObjectKey key) {
        static Named of(Question question) {
            String key = new String(question.key().bytes(), UTF_8);
            int start = key.indexOf(Storage.USUAL_PREFIX);
            int end = start + Storage.USUAL_PREFIX.length();
            Optional<ObjectKey> object = start < 0 ? Optional.empty() : ObjectKey.parse(key.substring(end));
            return object.map(it -> new Named(new KubeStorage(question, key.substring(0, end)), it))
                    .orElseThrow(() -> Json.malformed("the key of an object is /registry/KIND/[NAMESPACE/]NAME"));
        }
    }

    static Object object(Question question) {
        KubeObject object = version(question, "revision")
                .orElseThrow(() -> new NotFoundException("there is no such version of this key"));
        Optional<KubeObject> earlier = question.has("against") ? version(question, "against") : Optional.empty();
        Rendering rendering = new Rendering(question.flag("secrets"), false);
        Shown shown = new Shown(
                rendering.yaml(object, earlier.orElse(KubeObject.ABSENT)),
                rendering.masks(object),
                object.notice().or(() -> gapBefore(question)).map(Note::of));
        if (Json.bytes(shown).length > JSON_BYTES_MAX) {
            throw tooLarge(question.key());
        }
        return shown;
    }

    /// Names a gap between the two versions that are compared.
    private static Optional<Notice> gapBefore(Question question) {
        long revision = question.number("revision", Long.MAX_VALUE, 1, Long.MAX_VALUE);
        return Gaps.of(new KubeStorage(question, new String(question.key().bytes(), UTF_8)))
                .between(question.number("against", revision, 1, Long.MAX_VALUE), revision)
                .stream()
                .findFirst();
    }

    /// Reads the history, because a version may be older than the oldest readable revision.
    private static Optional<KubeObject> version(Question question, String parameter) {
        long revision = question.number(parameter, Long.MAX_VALUE - 1, 1, Long.MAX_VALUE - 1);
        return new KubeStorage(question, "")
                .historyPage(new String(question.key().bytes(), UTF_8), revision + 1, 1).stream()
                        .filter(version -> !version.isDelete())
                        .map(KubeObject::of)
                        .findFirst();
    }

    static RefusedException tooLarge(Key key) {
        return new RefusedException(
                ErrorReason.VALUE_TOO_LARGE, key + " is too large for the console; use lbclient kube");
    }

    Object restorePlan(Question question) {
        Named named = Named.of(question);
        return shown(named.storage(), named.key(), planOf(question, named));
    }

    Object restore(Question question) {
        Named named = Named.of(question);
        question.store().requireAllowed(Transaction.of(new Operation.Put(question.key(), NewValue.of(new byte[0]))));
        return carryOut(named.storage(), () -> planOf(question, named));
    }

    Object undoPlan(Question question) {
        KubeStorage storage = KubeStorage.of(question);
        return shown(storage, new ObjectKey("", question.text("namespace").orElse(""), ""), undoOf(storage));
    }

    Object undo(Question question) {
        KubeStorage storage = KubeStorage.of(question);
        return carryOut(storage, () -> undoOf(storage));
    }

    private RestorePlan planOf(Question question, Named named) {
        return translating(named.storage(), () -> {
            Restore restore = restoreIn(named.storage());
            return question.isAtTime()
                    ? new Outages(named.storage())
                            .plan(restore, named.key(), question.time(), question.exactAt(), now())
                    : restore.plan(named.key(), question.exactAt(), now());
        });
    }

    private RestorePlan undoOf(KubeStorage storage) {
        String burst = storage.question().required("burst");
        Span.Edits edits = storage.question().flag("revert_secrets") ? Span.Edits.ALL : Span.Edits.USUAL;
        return translating(
                storage,
                () -> restoreIn(storage).plan(Span.ofBurst(storage, burst, storage.selection(), edits, now()), now()));
    }

    /// Whether a plan goes to the etcd of which these keys are a live copy.
    private boolean writesBack(KubeStorage storage) {
        Principal caller = storage.question().store().principal();
        return etcd.isPresent()
                && caller.hasCredentials()
                && caller.rights().allowOnAll(Right.ADMIN)
                && CopyState.isLive(storage);
    }

    private Target followed(KubeStorage storage) {
        Visitor caller = storage.question().visitor();
        Target target = new EtcdObjects(
                etcd.orElseThrow().open(caller.store().principal(), caller.origin(), storage.prefix()),
                storage.prefix());
        CopyState.requireSameCluster(storage, target);
        return target;
    }

    private Restore restoreIn(KubeStorage storage) {
        Question question = storage.question();
        Target target = writesBack(storage) ? followed(storage) : storage;
        boolean replaces = question.flag("replace");
        List<String> excluded = question.text("exclude").stream().toList();
        Restore.Options options = new Restore.Options(replaces, false, false, Exclusion.parse(storage, excluded));
        return new Restore(storage, target, options, Observer.SILENT);
    }

    private Plan shown(KubeStorage storage, ObjectKey key, RestorePlan plan) {
        Rows items = Rows.beside(plan.items().stream().limit(LISTED_MAX).map(Item::of));
        return new Plan(
                key.kind(),
                key.namespace(),
                key.name(),
                plan.moment(),
                plan.fingerprint(),
                plan.count(),
                plan.items().size() - items.size(),
                items,
                Note.list(plan.warnings().stream()),
                Note.list(plan.elsewhere().stream()),
                CopyState.isLive(storage) && !writesBack(storage)
                        ? Optional.of(Note.of(Reason.LIVE_COPY.of()))
                        : Optional.empty());
    }

    private Restored carryOut(KubeStorage storage, Supplier<RestorePlan> planner) {
        Question question = storage.question();
        if (CopyState.isLive(storage) && !writesBack(storage)) {
            etcd.ifPresent(it -> it.admit(question.store().principal()));
            throw Json.conflict(Reason.LIVE_COPY.sentence());
        }
        RestorePlan plan = planner.get();
        if (question.has("plan") && !question.text("plan").equals(Optional.of(plan.fingerprint()))) {
            throw Json.conflict("the plan has changed meanwhile; nothing was done");
        }
        Restore.Result result = translating(storage, () -> restoreIn(storage).run(plan));
        return new Restored(
                result.restored(),
                result.skipped().stream()
                        .limit(LISTED_MAX)
                        .map(item -> item.key().toString())
                        .toList(),
                Rows.beside(result.incomplete().stream().map(Item::of)),
                Note.list(result.plan().elsewhere().stream()));
    }

    Instant now() {
        return Instant.ofEpochMilli(times.nowMillis());
    }

    /// Turns the failures of some work into refusals.
    <T> T translating(Storage storage, Supplier<T> work) {
        try {
            return work.get();
        } catch (KubeException e) {
            Optional<Notice> limit = e.notice().dependsOnHistory()
                    ? Reach.toRevision(storage, 0, now()).limit()
                    : Optional.empty();
            String message = e.notice() + limit.map(it -> "; " + it).orElse("");
            throw switch (e.notice().reason()) {
                case BEING_DELETED, OTHER_CLUSTER, IN_OUTAGE -> Json.conflict(message);
                case TOO_MANY, FUTURE, BAD_EXCLUSION, UNKNOWN_KIND, AMBIGUOUS_KIND -> Json.malformed(message);
                default -> new NotFoundException(message);
            };
        }
    }
}
