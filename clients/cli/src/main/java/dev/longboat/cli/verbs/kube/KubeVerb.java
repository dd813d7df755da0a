package dev.longboat.cli.verbs.kube;

import static dev.longboat.cli.process.UsageException.refuseIf;
import static dev.longboat.cli.process.UsageException.requireLimit;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.etcd.EtcdIntoOptions;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.client.LongboatException;
import dev.longboat.kube.CopyState;
import dev.longboat.kube.Exclusion;
import dev.longboat.kube.ForgottenFolders;
import dev.longboat.kube.Kinds;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.Notice;
import dev.longboat.kube.Notice.Reason;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.Outages;
import dev.longboat.kube.Reach;
import dev.longboat.kube.Rendering;
import dev.longboat.kube.Restore;
import dev.longboat.kube.Selection;
import dev.longboat.kube.Span;
import dev.longboat.kube.Storage;
import dev.longboat.kube.Target;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `lbclient kube`. Confined to the main thread.
@Command(
        name = "kube",
        preprocessor = YamlOption.class,
        description = {
            "Read the objects of Kubernetes and their past, and bring deleted ones back.",
            "restore undoes one deletion: of an object with its dependents, a namespace with its contents, or a",
            "crd with its resources. It shows its plan and asks, overwrites nothing that was made since, and can be",
            "run again.",
            "changes lists what was made, edited and deleted, in bursts. undo reverses a burst or a span of time,",
            "in the whole cluster or narrowed by KIND, NAME, -n and -l. It deletes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient kube changes --since 2h",
            "  lbclient kube undo --burst 8120-8131",
            "  lbclient kube undo deploy -n shop --since 10m --into etcd://db1",
            "  lbclient kube get deploy web -n shop --as-of 1h",
            "  lbclient kube history deploy/web -n shop",
            "  lbclient kube diff deploy/web -n shop --as-of yesterday",
            "  lbclient kube deleted --since 2h",
            "  lbclient kube restore namespace shop --dry-run",
            "  lbclient kube restore namespace shop --backup snapshot.db --into etcd://db1"
        })
public final class KubeVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        get,
        history,
        diff,
        deleted,
        restore,
        changes,
        undo
    }

    private static final String TARGET_OPTIONS = "--into --target-ca --target-cert --target-key --password-file";
    private static final int HISTORY_LIMIT = 100;
    private static final int BURST_LIMIT = 20;

    /// The options that only some actions take.
    private static final Map<String, Set<Action>> TAKEN_BY = Map.of(
            "--as-of --rev",
            Set.of(Action.get, Action.history, Action.diff, Action.restore),
            "--with-rev",
            Set.of(Action.diff),
            "--since",
            Set.of(Action.deleted, Action.changes, Action.undo),
            "--after-rev --selector",
            Set.of(Action.changes, Action.undo),
            "--burst --until --until-rev --deleted-only --revert-secrets",
            Set.of(Action.undo),
            "--limit",
            Set.of(Action.history, Action.changes),
            "--dry-run --yes --exclude --replace --allow-unreadable --rerun-finished --allow-other-cluster",
            Set.of(Action.restore, Action.undo),
            TARGET_OPTIONS,
            Set.of(Action.restore, Action.undo));

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = "get, history, diff, deleted, restore, changes or undo.")
    private Action action = Action.get;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KIND",
            description = "As for kubectl, such as deploy or widgets.example.com; also KIND/NAME.")
    private String kind = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "NAME", description = "The name of the object.")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace; default 'default' with a NAME, and otherwise all.")
    private @Nullable String namespace;

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Option(names = "--with-rev", paramLabel = "N", description = "Compare with this revision; default the newest.")
    private long with;

    @Mixin
    private SpanOptions span = new SpanOptions();

    @Option(
            names = {"-l", "--selector"},
            paramLabel = "LABELS",
            description = "Only objects with these labels, as for kubectl: app=web,tier!=db.")
    private String labels = "";

    @Option(
            names = "--exclude",
            paramLabel = "KIND",
            description =
                    "Leave out KIND, KIND/NAME or KIND/NAMESPACE/NAME; ns/NAME with its contents. Can be repeated.")
    private List<String> excluded = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "The most changes to list; default 100, and 20 of each burst in a table. 0 for all.")
    private @Nullable Integer limit;

    @Option(names = "--show-secrets", description = "Do not mask the values and annotations of Secrets.")
    private boolean showsSecrets;

    @Option(names = "--show-managed-fields", description = "Show metadata.managedFields too.")
    private boolean showsManagedFields;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "restore, undo: do not ask.")
    private boolean yes;

    @Option(names = "--replace", description = "Also overwrite what was made anew, or edited later.")
    private boolean replaces;

    @Option(
            names = "--allow-unreadable",
            description = "Also write what the API server can probably not read. That can stop all lists of its kind.")
    private boolean writesUnreadable;

    @Option(names = "--rerun-finished", description = "Let Jobs and Pods run again that have finished since.")
    private boolean rerunsFinished;

    @Option(
            names = "--allow-other-cluster",
            description = "With --backup: also write to another cluster than the one that it was taken from.")
    private boolean allowsOtherCluster;

    @Mixin
    private EtcdIntoOptions into = new EtcdIntoOptions();

    @Option(names = "--etcd-prefix", paramLabel = "PREFIX", description = "As at the API server; default /registry.")
    private String prefix = Storage.USUAL_PREFIX;

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public boolean isLocal() {
        return !writesToServer() && backup.isGiven();
    }

    private boolean writesToServer() {
        return (action == Action.restore || action == Action.undo) && !into.isGiven();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        checkOptions();
        if (!writesToServer()) {
            note.refuse(into.isGiven() ? "--into" : action.toString());
        }
        ClientStorage server = new ClientStorage(call.client(), call.change(), Storage.normalized(prefix));
        if (backup.isGiven() && writesToServer()) {
            long _ = server.revision(); // A server that does not answer shows before the download.
        }
        // A diff ends at the newest backup, and not at the first one after its moment.
        return backup.read(
                call,
                action == Action.diff ? new ViewOptions() : past,
                List.of(KeyRange.prefix(server.absolute(""))),
                reading -> run(reading, server));
    }

    private ExitCode run(Call call, ClientStorage server) throws IOException {
        Storage storage = call.backup()
                .<Storage>map(it -> new BackupStorage(it, server.prefix(), backup.later()))
                .orElse(server);
        ObjectPages pages = new ObjectPages(call, storage, new Rendering(showsSecrets, showsManagedFields));
        try (KubeProgress progress = new KubeProgress(call)) {
            ChangePages lists = new ChangePages(call, storage, progress);
            return switch (action) {
                case get -> pages.get(object(storage), past.view(call).revision(), past.time(call));
                case history -> pages.history(object(storage), past.view(call).revision(), limitOr(HISTORY_LIMIT));
                case diff ->
                    pages.diff(
                            object(storage),
                            past.view(call).revision(),
                            ViewOptions.at(with).revision());
                case deleted -> lists.deleted(span.since(call), selection(storage));
                case changes ->
                    lists.changes(
                            span.start(call, storage),
                            selection(storage),
                            limitOr(call.isTable() ? BURST_LIMIT : Integer.MAX_VALUE),
                            (" " + kind + " " + name).stripTrailing()
                                    + given("--namespace --selector --etcd-prefix " + BackupOptions.NAMES));
                case restore, undo ->
                    into.isGiven()
                            ? into.run(call, storage, (etcd, check) -> takeBack(call, storage, etcd, check, progress))
                            : takeBackAtServer(call, storage, server, progress);
            };
        } catch (CancellationException _) {
            return ExitCode.UNAVAILABLE;
        } catch (KubeException e) {
            call.say(ObjectPages.phrase(e.notice()));
            if (e.notice().dependsOnHistory()) {
                pages.sayGaps(0, 0);
                ObjectPages.say(
                        call,
                        ForgottenFolders.at(storage, storage.oldestRevision()).notice());
                ObjectPages.say(
                        call, Reach.toRevision(storage, 0, Instant.now()).limit());
            }
            return switch (e.notice().reason()) {
                case UNKNOWN_KIND, AMBIGUOUS_KIND, BAD_SELECTOR, BAD_EXCLUSION -> ExitCode.USAGE;
                case NOT_FOUND, NOT_FOUND_THEN, NO_BURST -> ExitCode.NOT_FOUND;
                case BEING_DELETED -> ExitCode.EXHAUSTED;
                default -> ExitCode.REFUSED;
            };
        }
    }

    private ExitCode takeBackAtServer(Call call, Storage source, ClientStorage server, KubeProgress progress)
            throws IOException {
        if (EtcdIntoOptions.isWrittenBack(call, server)) {
            note.refuse("etcd");
            return EtcdIntoOptions.runThroughServer(
                    call, source, (etcd, check) -> takeBack(call, source, etcd, check, progress));
        }
        ExitCode code = takeBack(call, source, server, () -> requireNoCopy(call, server), progress);
        call.change().sayHowToUndoSeveral(call);
        return code;
    }

    /// @param check fails if a plan from the source must not be written to the target
    private ExitCode takeBack(Call call, Storage source, Target target, Runnable check, KubeProgress progress)
            throws IOException {
        Restore restore = new Restore(
                source,
                target,
                new Restore.Options(replaces, writesUnreadable, rerunsFinished, Exclusion.parse(source, excluded)),
                progress);
        RestoreDialog dialog = new RestoreDialog(
                call,
                restore,
                progress,
                given("--etcd-prefix --allow-other-cluster " + TARGET_OPTIONS + " " + BackupOptions.NAMES)
                        + (excluded.isEmpty() ? "" : " --exclude " + Notice.quoted(String.join(",", excluded))),
                dryRun,
                yes);
        check.run();
        if (source.isBackup() && !allowsOtherCluster) {
            CopyState.requireBackupOf(source, target);
        }
        if (action == Action.undo) {
            Span changes = span.span(call, source, selection(source));
            changes.selection().requireNamespace(source);
            return dialog.run(() -> restore.plan(changes, Instant.now()), check, Optional.empty());
        }
        ObjectKey root = object(source);
        long revision = moment(call, root);
        return dialog.run(
                () -> past.time(call)
                        .map(time -> new Outages(source).plan(restore, root, time, revision, Instant.now()))
                        .orElseGet(() -> restore.plan(root, revision, Instant.now())),
                check,
                Optional.of(root));
    }

    private long moment(Call call, ObjectKey root) {
        try {
            past.requireExact();
            var _ = past.uncheckedView(call); // The plan checks the time itself.
            return past.view(call).revision();
        } catch (LongboatException e) {
            throw e.reason().equals(ClientStorage.TRIMMED) ? new KubeException(Reason.FORGOTTEN.of(root)) : e;
        }
    }

    /// A dry run changes nothing, and so is only warned.
    private void requireNoCopy(Call call, Storage storage) {
        if (CopyState.isLive(storage)) {
            if (!dryRun) {
                throw new KubeException(Reason.LIVE_COPY.of());
            }
            call.say("warning: %s", ObjectPages.phrase(Reason.LIVE_COPY.of()));
            ObjectPages.say(call, CopyState.end(storage));
        }
    }

    /// Returns those of some options that were given, as they would be typed again.
    private String given(String options) {
        return matched(options)
                .map(name -> " " + name + typedValue(spec.findOption(name)))
                .collect(Collectors.joining());
    }

    private static String typedValue(OptionSpec option) {
        return option.arity().max() == 0
                ? ""
                : " " + Notice.quoted(option.originalStringValues().getLast());
    }

    private Stream<String> matched(String options) {
        return Stream.of(options.split(" ")).filter(spec.commandLine().getParseResult()::hasMatchedOption);
    }

    private int limitOr(int usual) {
        return limit == null ? usual : limit == 0 ? Integer.MAX_VALUE : limit;
    }

    private void checkOptions() {
        new TreeMap<>(TAKEN_BY)
                .forEach((options, actions) -> matched(options)
                        .forEach(option ->
                                refuseIf(!actions.contains(action), "%s does not belong to %s", option, action)));
        span.check(action == Action.undo);
        // An empty variable in a script must not widen an undo to the whole cluster.
        refuseIf(
                action == Action.undo
                        && spec.commandLine().getParseResult().matchedArgs().stream()
                                .anyMatch(word ->
                                        word.originalStringValues().contains("") && word.type() == String.class),
                "an argument is empty; to undo in the whole cluster, leave it out");
        requireLimit(limit);
    }

    private ObjectKey object(Storage storage) {
        List<String> words = name.isEmpty() ? List.of(kind.split("/", 2)) : List.of(kind, name);
        if (words.size() < 2 || words.contains("")) {
            throw new UsageException("missing: %s", words.getFirst().isEmpty() ? "KIND" : "NAME");
        }
        return new Kinds(storage)
                .called(words.getFirst())
                .key(namespace == null || namespace.isEmpty() ? "default" : namespace, words.getLast());
    }

    private Selection selection(Storage storage) {
        String[] words = name.isEmpty() ? kind.split("/", 2) : new String[] {kind, name};
        if (words.length == 2 && (words[0].isEmpty() || words[1].isEmpty())) {
            throw new UsageException("missing: %s", words[0].isEmpty() ? "KIND" : "NAME");
        }
        return Selection.parse(
                storage, namespace == null ? "" : namespace, words[0], words.length == 2 ? words[1] : "", labels);
    }
}
