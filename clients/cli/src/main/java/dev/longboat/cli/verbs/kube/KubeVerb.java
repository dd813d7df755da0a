package dev.longboat.cli.verbs.kube;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.PastTime;
import dev.longboat.cli.verbs.options.RevisionViews;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.kube.DeletedObject;
import dev.longboat.kube.Kind;
import dev.longboat.kube.Kinds;
import dev.longboat.kube.KubeException;
import dev.longboat.kube.ObjectKey;
import dev.longboat.kube.Rendering;
import dev.longboat.kube.Storage;
import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Implements `lbclient kube`. Confined to the main thread.
@Command(
        name = "kube",
        preprocessor = YamlOption.class,
        description = {
            "Read the objects of Kubernetes and their past, and bring deleted ones back.",
            "restore takes back one deletion: of an object with its dependents, a namespace with its contents, or a",
            "crd with its resources. It shows its plan and asks, overwrites nothing that was made since, and can be",
            "run again."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient kube get deploy web -n shop --as-of 1h",
            "  lbclient kube history deploy/web -n shop",
            "  lbclient kube diff deploy/web -n shop --as-of yesterday",
            "  lbclient kube deleted --since 2h",
            "  lbclient kube restore namespace shop --dry-run"
        })
public final class KubeVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        get,
        history,
        diff,
        deleted,
        restore
    }

    /// The options that only some actions take.
    private static final Map<String, Set<Action>> TAKEN_BY = Map.of(
            "--as-of", Set.of(Action.get, Action.history, Action.diff, Action.restore),
            "--rev", Set.of(Action.get, Action.history, Action.diff, Action.restore),
            "--with-rev", Set.of(Action.diff),
            "--since", Set.of(Action.deleted),
            "--limit", Set.of(Action.history),
            "--dry-run", Set.of(Action.restore),
            "--yes", Set.of(Action.restore));

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "ACTION", description = "get, history, diff, deleted or restore.")
    private Action action = Action.get;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "KIND",
            description = "As for kubectl, such as deploy or widgets.example.com; also KIND/NAME. deleted needs none.")
    private String kind = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "NAME", description = "The name of the object.")
    private String name = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "The namespace; default 'default', but all for deleted.")
    private @Nullable String namespace;

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Option(names = "--with-rev", paramLabel = "N", description = "Compare with this revision; default the newest.")
    private long with;

    @Option(names = "--since", paramLabel = "TIME", description = "deleted: how far to look back; default 1h.")
    private String since = "1h";

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "history: the most changes to list; default 100, 0 for all.")
    private int limit = 100;

    @Option(names = "--show-secrets", description = "Do not mask the values and annotations of Secrets.")
    private boolean showsSecrets;

    @Option(names = "--show-managed-fields", description = "Show metadata.managedFields too.")
    private boolean showsManagedFields;

    @Option(names = "--dry-run", description = "Change nothing; say what would be done.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "restore: do not ask.")
    private boolean yes;

    @Option(names = "--etcd-prefix", paramLabel = "PREFIX", description = "As at the API server; default /registry.")
    private String prefix = Storage.USUAL_PREFIX;

    @Override
    public ExitCode run(Call call) throws IOException {
        checkOptions();
        Storage storage = new ClientStorage(call.client(), ("/" + prefix + "/").replaceAll("/+", "/"));
        ObjectPages pages = new ObjectPages(call, storage, new Rendering(showsSecrets, showsManagedFields));
        try {
            return switch (action) {
                case get -> pages.get(object(storage), past.view(call).revision());
                case history ->
                    pages.history(object(storage), past.view(call).revision(), limit == 0 ? Integer.MAX_VALUE : limit);
                case diff ->
                    pages.diff(
                            object(storage),
                            past.view(call).revision(),
                            RevisionViews.at(with).revision());
                case deleted -> deleted(call, storage);
                case restore ->
                    new RestoreDialog(call, storage, dryRun, yes)
                            .run(object(storage), past.view(call).revision());
            };
        } catch (KubeException e) {
            call.here().say(ObjectPages.phrase(e.notice()));
            return switch (e.notice().reason()) {
                case UNKNOWN_KIND, AMBIGUOUS_KIND -> ExitCode.USAGE;
                case NOT_FOUND, NOT_FOUND_THEN -> ExitCode.NOT_FOUND;
                case BEING_DELETED -> ExitCode.EXHAUSTED;
                default -> ExitCode.REFUSED;
            };
        }
    }

    private void checkOptions() {
        new TreeMap<>(TAKEN_BY).forEach((option, actions) -> {
            if (spec.commandLine().getParseResult().hasMatchedOption(option) && !actions.contains(action)) {
                throw new UsageException("%s does not belong to %s", option, action);
            }
        });
        if (limit < 0) {
            throw new UsageException("--limit: a limit is never negative: %d", limit);
        }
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

    private ExitCode deleted(Call call, Storage storage) throws IOException {
        if (!name.isEmpty()) {
            throw new UsageException("%s does not belong to %s", "NAME", action);
        }
        Instant from =
                PastTime.parse("--since", since, ZonedDateTime.now(call.here().zone()));
        Optional<Kind> only = kind.isEmpty() ? Optional.empty() : Optional.of(new Kinds(storage).called(kind));
        Records rows = new Records("deleted", "time", "revision", "kind", "namespace", "name");
        for (DeletedObject gone : DeletedObject.list(storage, only, Optional.ofNullable(namespace), from)) {
            rows.row(
                    gone.time(),
                    gone.revision(),
                    gone.key().kind(),
                    gone.key().namespace(),
                    gone.key().name());
        }
        call.report().records(new Facts(), rows);
        if (rows.rows().isEmpty()) {
            call.say("no object is gone since then; --since looks further back");
        }
        return ExitCode.OK;
    }
}
