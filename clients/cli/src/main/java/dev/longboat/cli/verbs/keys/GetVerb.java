package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.View;
import dev.longboat.cli.output.Detail;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.Report;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.PartFile;
import dev.longboat.cli.process.ShutdownGuard;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.source.ServerSource;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.FreshnessOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.disk.internal.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient get`. Confined to the main thread.
@Command(
        name = "get",
        description = {
            "Read the value of a key, or the values of several.",
            "Several are read at the same revision and listed. The exit code is 3 if none of them exists."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient get user/7",
            "  lbclient get user/7 user/8",
            "  lbclient get --prefix user/",
            "  lbclient get user/7 --rev 41          (as it was at that revision)",
            "  lbclient get user/7 --as-of 5m        (as it was five minutes ago)",
            "  lbclient get user/7 --backup /backups/daily",
            "  lbclient get film --out film.mkv      (the whole file or none)",
            "  lbclient get backup | tar t           (to a pipe: the bytes, nothing added)",
            "  lbclient get user/7 -o json           (with revision, version and the rest)"
        })
public final class GetVerb implements Verb {
    @Parameters(index = "0..*", arity = "0..*", paramLabel = "KEY", description = "The keys.")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "All keys with this prefix; '' is every key.")
    private @Nullable String prefix;

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Mixin
    private FreshnessOption fresh = new FreshnessOption();

    @Option(names = "--out", paramLabel = "FILE", description = "Write the value to a file.")
    private @Nullable Path file;

    /// Reads ahead for this line of a script. The parser never sets it.
    private @Nullable GetBatch batch;

    List<String> keys() {
        return keys;
    }

    void join(GetBatch batch) {
        this.batch = batch;
    }

    GetVerb with(List<String> keys) {
        this.keys = keys;
        return this;
    }

    @Override
    public boolean isRawForPipes() {
        return true;
    }

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(keys.isEmpty() && prefix == null, "missing: %s", "KEY");
        refuseIf(!keys.isEmpty() && prefix != null, "give either a KEY or --prefix, not both");
        refuseIf(file != null && keys.size() != 1, "--out takes the value of one KEY");
        List<KeyRange> asked = prefix != null
                ? List.of(call.prefix(prefix))
                : keys.stream().map(call::key).map(KeyRange::only).toList();
        return backup.read(fresh.apply(call), past, asked, this::read);
    }

    private ExitCode read(Call call) throws IOException {
        if (prefix != null) {
            RangeQuery query = RangeQuery.of(call.prefix(prefix)).in(past.view(call));
            ListVerb.write(call, query.valueBytesMax(call.report().valueBytesMax()), false, Detail.PLAIN);
            return ExitCode.OK;
        }
        return keys.size() == 1 ? one(call, call.key(keys.getFirst())) : several(call);
    }

    private ExitCode several(Call call) throws IOException {
        View view = past.isGiven() || backup.isGiven() ? past.view(call) : ViewOptions.at(revision(call));
        Report.Rows rows = call.report().rows(false);
        List<Key> asked = keys.stream().map(call::key).distinct().toList();
        List<Key> missing = new ArrayList<>();
        for (Key key : asked) {
            Optional<KeyValue> found = call.source().get(key, view);
            if (found.isPresent()) {
                rows.row(found.get());
            } else {
                missing.add(key);
            }
        }
        rows.end();
        missing.forEach(call::notFound);
        return missing.size() == asked.size() ? ExitCode.NOT_FOUND : ExitCode.OK;
    }

    /// Returns a revision that is fresh enough. The statistics always have the newest one.
    private long revision(Call call) {
        if (fresh.isNewest()) {
            return call.client().stat().revision();
        }
        return new ServerSource(call.client()).revisionOf(RangeQuery.of(KeyRange.only(call.key(keys.getFirst()))));
    }

    private ExitCode one(Call call, Key asked) throws IOException {
        View view = past.view(call);
        if (file != null) {
            return download(call, asked, view, file).isPresent() ? ExitCode.OK : call.notFound(asked);
        }
        Optional<KeyValue> found = batch == null ? Optional.empty() : batch.read(call);
        if (call.format() == OutputFormat.raw) {
            if (found.isEmpty() && call.inShell() && call.backup().isEmpty()) { // A stream costs more.
                found = call.client().get(asked, view).filter(it -> it.value().isLoaded());
            }
            if (found.isPresent()) {
                found.get().value().writeTo(call.stdout().stream());
            } else if (stream(call, asked, view, call.stdout().stream()).isEmpty()) {
                return call.notFound(asked);
            }
            if (call.linesFollow()) {
                call.stdout().text("\n");
            }
            return ExitCode.OK;
        }
        found = found.or(() -> call.source().get(asked, view));
        if (found.isPresent()) {
            call.report().found(found.get());
            return ExitCode.OK;
        }
        call.report().missing(asked);
        return call.format() == null ? ExitCode.NOT_FOUND : call.notFound(asked);
    }

    private static Optional<KeyVersion> stream(Call call, Key key, View view, OutputStream out) throws IOException {
        return call.withProgress(progress -> call.source().getStream(key, view, out, progress));
    }

    /// Writes the value to a file. The file appears whole, replacing an older one, or not at all.
    /// Until the download is complete, its bytes are in a file of their own beside it.
    private static Optional<KeyVersion> download(Call call, Key key, View view, Path file) throws IOException {
        if (Host.here().isSpecial(file)) {
            try (OutputStream out = Files.newOutputStream(file)) {
                return stream(call, key, view, out);
            }
        }
        boolean exists = Files.exists(file);
        Path target = exists ? file.toRealPath() : file.toAbsolutePath();
        Path directory = target.resolveSibling("").toRealPath();
        try (ShutdownGuard _ = new ShutdownGuard()) {
            Path part = exists
                    ? Platform.here().createPrivateTempFile(directory, "lbclient-", ".part")
                    : Host.here().createOrdinaryTempFile(directory, "lbclient-", ".part");
            try {
                Optional<KeyVersion> found;
                try (OutputStream out = Files.newOutputStream(part)) {
                    found = stream(call, key, view, out);
                }
                if (found.isPresent()) {
                    PartFile.sync(part);
                    if (Files.exists(target)) {
                        Host.here().copyPermissions(target, part);
                    }
                    PartFile.rename(part, target);
                }
                return found;
            } finally {
                Files.deleteIfExists(part);
            }
        }
    }
}
