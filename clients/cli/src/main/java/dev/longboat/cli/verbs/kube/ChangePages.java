package dev.longboat.cli.verbs.kube;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.verbs.etcd.EtcdIntoOptions;
import dev.longboat.kube.Burst;
import dev.longboat.kube.Change;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.DeletedObject;
import dev.longboat.kube.ForgottenFolders;
import dev.longboat.kube.Gaps;
import dev.longboat.kube.Notice;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Reach;
import dev.longboat.kube.Selection;
import dev.longboat.kube.Storage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints what has happened in a cluster. Confined to the main thread.
record ChangePages(Call call, Storage storage, KubeProgress progress) {
    private static final int FIELDS_SHOWN_MAX = 4;

    /// People get a table for each burst, and programs one list.
    ///
    /// @param limit the most changes to list of a burst
    /// @param options what a command needs to mean the same objects
    ExitCode changes(Reach reach, Selection selection, int limit, String options) throws IOException {
        List<Burst> bursts = Burst.list(storage, reach.after(), selection, progress);
        progress.clear();
        if (call.isTable()) {
            for (Burst burst : bursts) {
                show(burst, limit);
            }
        } else {
            Records rows = new Records(
                    "changes", "burst", "time", "revision", "change", "kind", "namespace", "name", "manager", "fields");
            for (Burst burst : bursts) {
                burst.changes().stream()
                        .limit(limit)
                        .forEach(it -> rows.row(
                                burst.id(),
                                ObjectPages.time(it.time()),
                                it.revision(),
                                word(it.type()),
                                it.key().kind(),
                                it.key().namespace(),
                                it.key().name(),
                                it.manager(),
                                fields(it.fields())));
            }
            call.report().records(rows);
        }
        close(reach, bursts.isEmpty(), Phrase.of("no object has changed since then; --since looks further back"));
        if (bursts.stream().anyMatch(Burst::canBeUndone)) {
            String into =
                    CopyState.isLive(storage) && (storage.isBackup() || !EtcdIntoOptions.isWrittenBack(call, storage))
                            ? " --into etcd://HOST"
                            : "";
            call.say("to undo a burst, run: %s", Notice.COMMAND + "undo --burst ID" + options + into);
        }
        return ExitCode.OK;
    }

    private void show(Burst burst, int limit) throws IOException {
        String counts = burst.counts().entrySet().stream()
                .map(each -> call.words().told(word(each.getKey())) + ": " + each.getValue())
                .collect(Collectors.joining(", "));
        call.stdout().line(call.words().told("burst %s (%s)", burst.id(), counts));
        Records rows = new Records("changes", "time", "change", "kind", "namespace", "name", "manager", "fields");
        burst.changes().stream()
                .limit(limit)
                .forEach(it -> rows.row(
                        ObjectPages.time(it.time()),
                        word(it.type()),
                        it.key().kind(),
                        it.key().namespace(),
                        it.key().name(),
                        it.manager(),
                        fields(it.fields())));
        call.report().records(rows);
        if (burst.changes().size() > limit) {
            int more = burst.changes().size() - limit;
            call.stdout().line(call.words().told("and %d more; --limit 0 lists all", more));
        }
        call.stdout().line("");
    }

    ExitCode deleted(Instant since, Selection selection) throws IOException {
        Reach reach = Reach.since(storage, since, Instant.now());
        Records rows = new Records("deleted", "time", "revision", "kind", "namespace", "name", "state");
        for (DeletedObject gone : DeletedObject.list(storage, selection, since, reach, progress)) {
            rows.row(
                    ObjectPages.time(gone.time()),
                    gone.revision(),
                    gone.key().kind(),
                    gone.key().namespace(),
                    gone.key().name(),
                    word(gone.state()));
        }
        progress.clear();
        call.report().records(rows);
        close(reach, rows.rows().isEmpty(), Phrase.of("no object is gone since then; --since looks further back"));
        return ExitCode.OK;
    }

    /// Says that nothing has happened only if that is known.
    private void close(Reach reach, boolean isEmpty, Phrase nothing) throws IOException {
        call.stdout().flush();
        List<Notice> limits = Stream.of(
                        reach.limit(), isEmpty ? CopyState.end(storage) : CopyState.staleness(storage, Instant.now()))
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(ArrayList::new));
        limits.addAll(Gaps.of(storage).between(reach.after(), Long.MAX_VALUE));
        limits.addAll(new Outages(storage).between(reach.after(), Long.MAX_VALUE));
        if (isEmpty && !storage.hasKeys()) {
            call.say("there is no key below %s; check the server and --etcd-prefix", storage.prefix());
        } else if (isEmpty && limits.isEmpty()) {
            call.say(nothing);
        }
        ForgottenFolders.at(storage, reach.after()).notice().ifPresent(limits::add);
        ObjectPages.say(call, limits);
    }

    /// Joins the names of fields. A table has only the first few.
    private String fields(List<String> fields) {
        return call.isTable() && fields.size() > FIELDS_SHOWN_MAX
                ? String.join(", ", fields.subList(0, FIELDS_SHOWN_MAX)) + ", +" + (fields.size() - FIELDS_SHOWN_MAX)
                : String.join(", ", fields);
    }

    private static Phrase word(Change.Type type) {
        return switch (type) {
            case MADE -> Phrase.of("made");
            case EDITED -> Phrase.of("edited");
            case DELETED -> Phrase.of("deleted");
            case REPLACED -> Phrase.of("replaced");
            case TERMINATING -> Phrase.of("terminating");
            case RESTORED -> Phrase.of("restored");
        };
    }
}
