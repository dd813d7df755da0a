package dev.longboat.cli.verbs.imports;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.etcd.EtcdExportOptions;
import dev.longboat.cli.verbs.options.BackupOptions;
import dev.longboat.cli.verbs.options.SkipOption;
import dev.longboat.cli.verbs.options.ViewOptions;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Implements `lbclient export`. Confined to the main thread.
@Command(
        name = "export",
        description = {
            "Write keys and values to standard output, as import reads them back byte for byte.",
            "The format is ndjson, unless -o says json, csv, env, properties, yaml or json-tree (nested JSON).",
            "All keys are read at one revision. What a format cannot hold is refused.",
            "Keys keep their expiry in ndjson, json and csv. History is not exported; backup keeps it."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient export > all.ndjson",
            "  lbclient export app/ -o env > app.env",
            "  lbclient export test/ --strip-prefix | lbclient import - --prefix prod/",
            "  lbclient export shop/ -o csv > shop.csv",
            "  lbclient export --to etcd://db1:2379",
            "  lbclient export config/ --as-of yesterday | lbclient import - --prefix old/"
        })
public final class ExportVerb implements Verb {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "What the keys start with; '' is every key.")
    private String prefix = "";

    @Mixin
    private ViewOptions past = new ViewOptions();

    @Mixin
    private SkipOption skip = new SkipOption();

    @Mixin
    private BackupOptions backup = new BackupOptions();

    @Mixin
    private FileExport file = new FileExport();

    @Mixin
    private EtcdExportOptions etcd = new EtcdExportOptions();

    @Override
    public boolean isLocal() {
        return backup.isGiven();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(etcd.isGiven() && backup.isGiven(), "--to copies only the present, because leases have no history");
        return skip.list(call, backup, past, call.prefix(prefix), this::export);
    }

    private ExitCode export(Call call) throws IOException {
        if (etcd.isGiven()) {
            file.requireNone(call);
            return etcd.run(call, call.bytes(prefix), past.view(call));
        }
        View view = past.view(call);
        byte[] start = call.bytes(prefix);
        return skip.read(
                call, KeyRange.prefix(start), view.revision(), kept -> file.run(kept, start, skip.applyTo(view)));
    }
}
