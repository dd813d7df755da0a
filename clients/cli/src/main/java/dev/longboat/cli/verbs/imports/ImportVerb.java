package dev.longboat.cli.verbs.imports;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.RangeQuery;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.run.VerbException;
import dev.longboat.cli.source.etcd.EtcdSnapshot;
import dev.longboat.cli.verbs.etcd.EtcdImportOptions;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.cli.verbs.options.SnapshotOpening;
import dev.longboat.formats.ImportPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient import`. Confined to the main thread.
@Command(
        name = "import",
        description = {
            "Copy keys from a file, a directory or a running etcd into the server.",
            "Files: .env, .properties, JSON, YAML, TOML, INI, CSV, and exports of lbclient, Consul and etcdctl.",
            "Nested names are joined by /, values stay as written, and existing keys are overwritten.",
            "After a bad line nothing is stored. An import is one change, which one undo takes back.",
            "Limits: 16 MiB for a value, and 100 levels of nesting.",
            "From etcd, leases are copied too, but no users or history. Stop etcd's writers first.",
            "The server's revision then moves past etcd's, and earlier revisions count as compacted.",
            "A file of etcdctl snapshot save counts as an etcd. For a store in use, see revert --backup."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient import app.env --prefix app/ --dry-run",
            "  lbclient import application.yml --profile prod --prefix app/ --replace",
            "  lbclient import prices.csv --columns sku,price",
            "  consul kv export | lbclient import -",
            "  lbclient import etcd://root@db1:2379 --prefix /shop/",
            "  lbclient import etcd://db1,db2,db3 --follow",
            "  lbclient import etcd://db1,db2,db3 --finish",
            "  lbclient import etcd://db1:2379 --source-ca ca.crt --source-cert me.crt --source-key me.key"
        })
public final class ImportVerb implements Verb {
    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "A file, a directory, - for standard input, or etcd://[USER@]HOST[:PORT];"
                    + " etcds://... uses TLS with this machine's authorities.")
    private String source = "";

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Put this before each key of a file. From etcd, copy only the keys that begin with it.")
    private @Nullable String prefix;

    @Mixin
    private FileOptions file = new FileOptions();

    @Option(
            names = "--replace",
            description = "Also delete the keys of the prefix that a file lacks, in the same revision."
                    + " From etcd: overwrite or delete the server's keys that differ, instead of refusing.")
    private boolean replace;

    @Option(
            names = "--yes",
            description =
                    "Allow --replace with an empty file, a prefix without a final /, or one that the keys would get twice.")
    private boolean isConfirmed;

    @Option(names = "--dry-run", description = "Change nothing; say what would be copied.")
    private boolean dryRun;

    @Mixin
    private EtcdImportOptions etcd = new EtcdImportOptions();

    @Mixin
    private NoteOptions note = new NoteOptions();

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public boolean takesAll() {
        return true;
    }

    private byte[] prefix(Call call) {
        return call.bytes(prefix == null ? "" : prefix);
    }

    private void requireNamedKeys(Call call) {
        if (call.options().all()) {
            refuseIf(prefix(call).length > 0, "--all is every key; leave KEY and --prefix out");
        } else if (replace && !dryRun) {
            KeyChoice.requireNotEmpty("--prefix", prefix);
            refuseIf(
                    prefix == null,
                    "--replace deletes the keys that the source lacks; name their --prefix, or give --all");
        }
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        requireNamedKeys(call);
        try {
            return EtcdImportOptions.isEtcd(source) ? fromEtcd(call) : fromFile(call);
        } catch (VerbException e) {
            return e.report(call);
        }
    }

    private ExitCode fromEtcd(Call call) throws IOException {
        file.requireNone();
        etcd.liveOption().ifPresent(note::refuse);
        return etcd.run(call, source, prefix(call), replace, dryRun);
    }

    private ExitCode fromSnapshot(Call call, Path path) throws IOException {
        file.requireNone();
        byte[] start = prefix(call);
        try (EtcdSnapshot snapshot = SnapshotOpening.open(call, path)) {
            long keys = snapshot.count(RangeQuery.of(KeyRange.prefix(start)));
            if (keys == 0 && start.length > 0) {
                throw new VerbException(
                        ExitCode.NOT_FOUND,
                        Phrase.of(
                                "the snapshot has no key that begins with '%s'; nothing was changed",
                                ShownText.of(start)));
            }
            Optional<ImportPlan.Danger> danger = ImportPlan.Danger.of(start, keys);
            if (replace && !dryRun && !isConfirmed && danger.isPresent()) {
                Replacement.confirm(call, Replacement.warning(danger.get(), start));
            }
            return EtcdImportOptions.run(call, snapshot, start, replace, dryRun);
        }
    }

    private ExitCode fromFile(Call call) throws IOException {
        refuseIf(
                source.isEmpty() || source.matches("(?s)\\w+://.*"),
                "the source must be a file, a directory, - or etcd://[USER@]HOST[:PORT]");
        refuseIf(etcd.isGiven(), "--follow, --finish, --password-file and --source-... are for etcd:// only");
        Path path = call.path(source);
        if (!source.equals("-") && EtcdSnapshot.isAt(path)) {
            return fromSnapshot(call, path);
        }
        try (PairSpool spool = new PairSpool()) {
            FileImport pairs = new FileImport(call, prefix(call), spool);
            pairs.read(source, file);
            return replace ? pairs.replace(dryRun, isConfirmed) : pairs.add(dryRun);
        }
    }
}
