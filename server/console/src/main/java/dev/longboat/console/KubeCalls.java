package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.grpc.Failure;
import dev.longboat.grpc.RefusedException;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.KubeObject;
import dev.longboat.kube.Notice;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.PauseDriver;
import dev.longboat.kube.Rendering;
import dev.longboat.kube.Restore;
import dev.longboat.kube.RestorePlan;
import dev.longboat.kube.Storage;
import dev.longboat.proto.v1.ErrorReason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Shows the objects of Kubernetes, and restores deleted ones. Safe for concurrent use.
record KubeCalls(CommitTimes times) {
    private static final int JSON_BYTES_MAX = 3 << 20;
    private static final int LISTED_MAX = 2000;

    /// A notice in English, and in the parts from which the page translates it.
    private record Note(String reason, List<String> arguments, String message) {
        static Note of(Notice notice) {
            return new Note(notice.reason().name(), notice.arguments(), notice.toString());
        }
    }

    private record Shown(String yaml, boolean masked, Optional<Note> note) {}

    private record Item(String object, boolean restored, Optional<Note> note) {}

    private record Plan(
            String kind,
            String namespace,
            String name,
            long revision,
            String plan,
            int count,
            int unlisted,
            Rows items,
            List<Note> warnings) {}

    private record Restored(int restored, List<String> skipped) {}

    /// The object that a question names by its key.
    private record Target(Storage storage, ObjectKey key) {
        static Target of(Question question) {
            String key = new String(question.key().bytes(), UTF_8);
            int start = key.indexOf(Storage.USUAL_PREFIX);
            int end = start + Storage.USUAL_PREFIX.length();
            Optional<ObjectKey> object = start < 0 ? Optional.empty() : ObjectKey.parse(key.substring(end));
            return object.map(it -> new Target(new KubeStorage(question, key.substring(0, end)), it))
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
                object.notice().map(Note::of));
        if (Json.bytes(shown).length > JSON_BYTES_MAX) {
            throw tooLarge(question.key());
        }
        return shown;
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
                Failure.of(ErrorReason.VALUE_TOO_LARGE, key + " is too large for the console; use lbclient kube"));
    }

    Object plan(Question question) {
        Target target = Target.of(question);
        RestorePlan plan = translating(() -> planOf(question, target));
        Rows items = Rows.main();
        boolean _ = plan.items().stream()
                .limit(LISTED_MAX)
                .map(item -> new Item(
                        item.key().toString(), item.isRestored(), item.notice().map(Note::of)))
                .allMatch(items::add);
        ObjectKey key = target.key();
        return new Plan(
                key.kind(),
                key.namespace(),
                key.name(),
                plan.moment(),
                plan.fingerprint(),
                plan.count(),
                plan.items().size() - items.size(),
                items,
                plan.warnings().stream().map(Note::of).toList());
    }

    Object restore(Question question) {
        Target target = Target.of(question);
        question.store().requireAllowed(Transaction.of(new Operation.Put(question.key(), NewValue.of(new byte[0]))));
        RestorePlan plan = translating(() -> planOf(question, target));
        if (question.has("plan") && !question.text("plan").equals(Optional.of(plan.fingerprint()))) {
            throw new RefusedException(
                    Failure.of(ErrorReason.CONFLICT, "the plan has changed meanwhile; nothing was done"));
        }
        Restore.Result result = translating(() -> new Restore(target.storage(), PauseDriver::pause).run(plan, _ -> {}));
        return new Restored(
                result.restored(),
                result.skipped().stream()
                        .limit(LISTED_MAX)
                        .map(ObjectKey::toString)
                        .toList());
    }

    private RestorePlan planOf(Question question, Target target) {
        return new Restore(target.storage(), PauseDriver::pause)
                .plan(target.key(), question.at(), Instant.ofEpochMilli(times.nowMillis()));
    }

    private static <T> T translating(Supplier<T> work) {
        try {
            return work.get();
        } catch (KubeException e) {
            String message = e.notice().toString();
            throw e.notice().reason() == Notice.Reason.BEING_DELETED
                    ? new RefusedException(Failure.of(ErrorReason.CONFLICT, message))
                    : new NotFoundException(message);
        }
    }
}
