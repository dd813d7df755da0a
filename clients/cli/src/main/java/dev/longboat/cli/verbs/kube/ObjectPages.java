package dev.longboat.cli.verbs.kube;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.KubeObject;
import dev.longboat.kube.Notice;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.Rendering;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Prints an object of Kubernetes, its history, or the difference of two versions. A revision of 0
/// means that none was given. Confined to the main thread.
record ObjectPages(Call call, Storage storage, Rendering rendering) {
    private static final int CONTEXT_LINES = 3;

    static Phrase phrase(Notice notice) {
        return new Phrase(
                notice.reason().sentence(),
                notice.arguments().stream().<Object>map(ShownText::of).toList());
    }

    /// Returns the cell of a time. It is empty for a snapshot of etcd, which records none.
    static Object time(Instant time) {
        return time.equals(Instant.EPOCH) ? "" : time;
    }

    /// Names the gaps after one revision and up to another.
    void sayGaps(long after, long until) {
        say(call, Gaps.of(storage).between(after, until == 0 ? Long.MAX_VALUE : until));
    }

    static void say(Call call, List<Notice> notices) {
        notices.stream().map(ObjectPages::phrase).forEach(call::say);
    }

    static void say(Call call, Optional<Notice> notice) {
        notice.map(ObjectPages::phrase).ifPresent(call::say);
    }

    /// @param time what the revision stands for, if a time was given
    ExitCode get(ObjectKey key, long revision, Optional<Instant> time) throws IOException {
        if (revision != 0) {
            Gaps gaps = Gaps.of(storage);
            say(call, time.map(gaps::at).orElseGet(() -> gaps.between(revision, revision + 1)));
        }
        Optional<Version> version = storage.get(key.key(), revision);
        if (version.isEmpty()) {
            return missing(key, revision);
        }
        KubeObject object = readable(version);
        if (call.isJson()) {
            call.stdout().line(rendering.json(object, call.format() == OutputFormat.json));
        } else {
            call.stdout().text(rendering.yaml(object, KubeObject.ABSENT));
        }
        sayWhatIsHidden(object);
        return ExitCode.OK;
    }

    private ExitCode missing(ObjectKey key, long revision) {
        List<Version> last = storage.historyPage(key.key(), after(revision), 1);
        if (last.isEmpty()) {
            throw new KubeException((revision == 0 ? Notice.Reason.NOT_FOUND : Notice.Reason.NOT_FOUND_THEN).of(key));
        }
        call.say(
                "%s was deleted; --rev %d shows its last version",
                key, last.getFirst().revision() - 1);
        sayGaps(last.getFirst().revision() - 1, last.getFirst().revision());
        return ExitCode.NOT_FOUND;
    }

    ExitCode history(ObjectKey key, long revision, int limit) throws IOException {
        Iterator<Version> versions = storage.history(key.key(), after(revision)).iterator();
        if (!versions.hasNext()) {
            return missing(key, revision);
        }
        Records rows = new Records("changes", "revision", "time", "change", "fields");
        Optional<Version> next = Optional.of(versions.next());
        long oldest = 0;
        while (next.isPresent() && rows.rows().size() < limit) {
            Version version = next.get();
            oldest = version.revision();
            next = versions.hasNext() ? Optional.of(versions.next()) : Optional.empty();
            KubeObject object = KubeObject.of(version);
            List<String> fields = object.changedSince(next.map(KubeObject::of).orElse(KubeObject.ABSENT));
            Object detail = fields.isEmpty() && object.notice().isPresent()
                    ? phrase(object.notice().get())
                    : Phrase.exactly(ShownText.of(String.join(", ", fields)));
            rows.row(
                    version.revision(), time(Instant.ofEpochMilli(version.stampMs())), change(version, object), detail);
        }
        call.report().records(rows);
        call.stdout().flush();
        sayGaps(oldest - 1, revision);
        if (next.isPresent()) {
            call.say("there are older changes; --limit 0 lists all");
        }
        return ExitCode.OK;
    }

    private static Phrase change(Version version, KubeObject object) {
        if (version.isDelete()) {
            return Phrase.of("deleted");
        }
        if (object.isTerminating()) {
            return Phrase.of("terminating");
        }
        return version.revision() == version.createRevision() ? Phrase.of("new") : Phrase.of("changed");
    }

    /// @param from without it, the last change up to `to` is shown
    ExitCode diff(ObjectKey key, long from, long to) throws IOException {
        Optional<Version> newer = storage.get(key.key(), to);
        Optional<Version> older = from != 0
                ? storage.get(key.key(), from)
                : previous(key, newer.map(Version::revision).orElse(to));
        if (newer.isEmpty() && older.isEmpty()) {
            return missing(key, to);
        }
        if (from == 0
                && older.isEmpty()
                && newer.get().createRevision() != newer.get().revision()) {
            return call.removed(GivenKeys.key(key.toString().getBytes(StandardCharsets.UTF_8)));
        }
        KubeObject before = readable(older);
        KubeObject after = readable(newer);
        List<String> left = rendering.yaml(before, KubeObject.ABSENT).lines().toList();
        List<String> right = rendering.yaml(after, before).lines().toList();
        List<String> lines = UnifiedDiffUtils.generateUnifiedDiff(
                title(key, older), title(key, newer), left, DiffUtils.diff(left, right), CONTEXT_LINES);
        if (call.isJson()) {
            Facts facts = new Facts()
                    .number("from_revision", older.map(Version::revision).orElse(0L))
                    .number("to_revision", newer.map(Version::revision).orElse(0L));
            call.report().facts(facts.text("diff", String.join("\n", lines)));
        } else if (!lines.isEmpty()) {
            call.stdout().line(String.join("\n", lines));
        }
        sayWhatIsHidden(newer.isPresent() ? after : before);
        sayGaps(from != 0 ? from : older.or(() -> newer).orElseThrow().revision(), to);
        if (key.kind().equals("namespace")) {
            call.say(
                    "this compares only the namespace itself; for its contents, run: %s",
                    Notice.COMMAND + "changes -n " + key.name());
        }
        return ExitCode.OK;
    }

    /// Returns what an object was before its last change up to a revision.
    private Optional<Version> previous(ObjectKey key, long revision) {
        return storage.history(key.key(), after(revision)).skip(1).findFirst().filter(version -> !version.isDelete());
    }

    private String title(ObjectKey key, Optional<Version> side) {
        return key + "  "
                + side.map(version -> call.words().told("revision %d", version.revision()) + "  "
                                + time(Instant.ofEpochMilli(version.stampMs())))
                        .orElseGet(() -> call.words().told("not there"));
    }

    private static KubeObject readable(Optional<Version> version) {
        KubeObject object = version.map(KubeObject::of).orElse(KubeObject.ABSENT);
        if (version.isPresent() && !object.isReadable()) {
            throw new KubeException(object.notice().orElseThrow());
        }
        return object;
    }

    private void sayWhatIsHidden(KubeObject object) throws IOException {
        call.stdout().flush();
        say(call, object.notice());
        if (rendering.masks(object)) {
            call.say("secrets are masked; --show-secrets shows them");
        }
    }

    private static long after(long revision) {
        return revision == 0 || revision == Long.MAX_VALUE ? Long.MAX_VALUE : revision + 1;
    }
}
