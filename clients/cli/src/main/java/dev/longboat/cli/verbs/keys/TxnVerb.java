package dev.longboat.cli.verbs.keys;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.api.Commit;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient txn`. Confined to the main thread.
@Command(
        name = "txn",
        description = {
            "Do several things together or not at all, if conditions hold.",
            "Each line, an argument or a line of the file, begins with if, then or else:",
            "  if KEY exists | absent",
            "  if KEY version|revision|created|ordinal|lease =|!=|<|> NUMBER",
            "  if KEY value =|!=|<|> VALUE",
            "  then|else set KEY VALUE [--ttl TIME | --lease ID]",
            "  then|else get KEY | incr KEY [BY] | del KEY | getprefix PREFIX | delprefix PREFIX",
            "Words are quoted as in the shell. If a condition does not hold, the else lines run. If there",
            "are no else lines, nothing is changed, and the exit code is 5."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient txn 'if lock absent' 'then set lock me --ttl 30s' 'else get lock'",
            "  lbclient txn 'then set a 1' 'then set b 2' 'then del c'",
            "  lbclient txn --file move.txn          (a line each; # begins a remark)",
            "  lbclient txn -                        (lines of standard input)"
        })
public final class TxnVerb implements Verb {
    @Parameters(arity = "0..*", paramLabel = "LINE", description = "A line; - reads lines of standard input.")
    private List<String> lines = List.of();

    @Option(names = "--file", paramLabel = "FILE", description = "Read the lines of a file instead.")
    private @Nullable Path file;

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

    @Override
    public ExitCode run(Call call) throws IOException {
        Transaction transaction = script(call).transaction();
        Commit result = call.change().whole(() -> call.client().commit(transaction));
        Facts head = new Facts().flag("succeeded", result.succeeded()).change(result.changed() ? result.revision() : 0);
        List<Operation> steps = result.succeeded() ? transaction.then() : transaction.otherwise();
        call.report().records(head, results(steps, result));
        if (result.succeeded() || !transaction.otherwise().isEmpty()) {
            return ExitCode.OK;
        }
        return call.fail(ExitCode.EXHAUSTED, "a condition did not hold; nothing was changed");
    }

    private TransactionScript script(Call call) throws IOException {
        TransactionScript script = new TransactionScript(call);
        if (file != null) {
            refuseIf(!lines.isEmpty(), "give either LINEs or --file, not both");
            script.read(TextReader.open(file));
        } else if (lines.equals(List.of("-"))) {
            script.read(TextReader.of(call.here().in(), ProcessEnvironment.STANDARD_INPUT));
        } else {
            script.read(lines);
        }
        refuseIf(script.isEmpty(), "missing: %s", "LINE");
        return script;
    }

    /// Returns a row for each key that a step of the transaction returned, in order. A step that
    /// returned no key has one row that says what it did.
    private static Records results(List<Operation> steps, Commit result) {
        Records rows = new Records("results", "step", "did", "key", "revision", "version", "value");
        long step = 0;
        for (OperationResult each : result.results()) {
            Operation asked = steps.get(Math.toIntExact(step++));
            switch (each) {
                case OperationResult.Put set -> row(rows, step, Phrase.of("set"), set.written(), "");
                case OperationResult.Increment(KeyVersion written, long sum) ->
                    row(rows, step, Phrase.of("set"), written, Value.of(Long.toString(sum)));
                case OperationResult.Delete delete
                when asked instanceof Operation.Delete(KeyRange keys)
                        && keys.single().isPresent() ->
                    rows.row(step, Phrase.of(delete.keys() > 0 ? "deleted" : "not there"), "", "", "", "");
                case OperationResult.Delete range ->
                    rows.row(step, Phrase.of("deleted %d", range.keys()), "", "", "", "");
                case OperationResult.Get get -> {
                    if (get.found().isEmpty()) {
                        rows.row(step, Phrase.of("not there"), "", "", "", "");
                    }
                    found(rows, step, get.found().stream().toList());
                }
                case OperationResult.Range range -> {
                    found(rows, step, range.pairs());
                    if (range.more()) {
                        rows.row(step, Phrase.of("cut short"), "", "", "", "");
                    }
                }
                case OperationResult.Nested _,
                        OperationResult.Count _,
                        OperationResult.Removed _,
                        OperationResult.Grant _,
                        OperationResult.Revoke _ -> throw new IllegalStateException("no line says so");
            }
        }
        return rows;
    }

    private static void found(Records rows, long step, List<KeyValue> pairs) {
        for (KeyValue pair : pairs) {
            boolean isLoaded = pair.value().isLoaded();
            row(rows, step, Phrase.of(isLoaded ? "got" : "left out"), pair.version(), isLoaded ? pair.value() : "");
        }
    }

    private static void row(Records rows, long step, Phrase did, KeyVersion version, Object value) {
        rows.row(step, did, version.key(), version.revision(), version.version(), value);
    }
}
