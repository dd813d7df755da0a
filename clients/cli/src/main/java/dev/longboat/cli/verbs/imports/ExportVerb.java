package dev.longboat.cli.verbs.imports;

import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.etcd.EtcdExportOptions;
import dev.longboat.cli.verbs.options.ViewOptions;
import dev.longboat.client.KeyRange;
import dev.longboat.client.KeyValue;
import dev.longboat.client.RangeCursor;
import dev.longboat.client.RangeQuery;
import dev.longboat.formats.Format;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairWriter;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Implements `lbclient export`. Confined to the main thread.
@Command(
        name = "export",
        description = {
            "Write keys and values to standard output, as import reads them back byte for byte.",
            "The format is ndjson, unless -o says json or csv. All keys are read at one revision.",
            "History, leases and times to live are not exported; backup keeps them."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient export > all.ndjson",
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
    private EtcdExportOptions etcd = new EtcdExportOptions();

    @Override
    public ExitCode run(Call call) throws IOException {
        if (etcd.isGiven()) {
            return etcd.run(call, call.key(prefix), past.view(call));
        }
        RangeQuery query = RangeQuery.of(new KeyRange.Prefix(call.key(prefix)))
                .in(past.view(call))
                .valueBytesMax(Pair.VALUE_BYTES_MAX);
        ExitCode code = ExitCode.OK;
        long leased = 0;
        try (RangeCursor pairs = call.client().range(query)) {
            if (!pairs.hasNext()) {
                call.say("no key begins with '%s'", ShownText.of(call.key(prefix)));
            }
            PairWriter writer = PairWriter.of(format(call), call.stdout().stream());
            while (pairs.hasNext()) {
                KeyValue pair = pairs.next();
                if (pair.valueOmitted()) {
                    call.say(
                            "'%s' is left out, because its value is longer than %d MiB; get --out FILE saves it",
                            ShownText.of(pair.key()), Pair.VALUE_BYTES_MAX >> 20);
                    code = ExitCode.REFUSED;
                } else {
                    writer.write(pair.key().bytes(), pair.value().bytes());
                    leased += pair.version().lease() == 0 ? 0 : 1;
                }
            }
            writer.finish();
        }
        if (leased > 0) {
            call.say("keys that are exported without their lease or time to live: %d", leased);
        }
        return code;
    }

    private static Format format(Call call) {
        if (call.format() == OutputFormat.csv) {
            return Format.CSV;
        }
        return call.format() == OutputFormat.json ? Format.JSON : Format.NDJSON;
    }
}
