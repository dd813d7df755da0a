package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Key;
import dev.longboat.api.Note;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.output.OutputFormat;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.cli.verbs.options.NoteOptions;
import dev.longboat.client.LongboatException;
import dev.longboat.concurrent.Transacted;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Implements `lbclient incr`. Confined to the main thread.
@Command(
        name = "incr",
        description = {
            "Add to the whole number that a key holds, and print the sum.",
            "A key that does not exist counts as 0. Nothing is lost when several programs add at once. The key keeps",
            "its time to live. Sites do not add up: give each site a key of its own, and add these when you read."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient incr visits",
            "  lbclient incr stock 10",
            "  lbclient incr stock -- -1             (one less)"
        })
public final class IncrVerb implements Verb {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "BY", description = "How much to add; default 1.")
    private long by = 1;

    @Mixin
    private NoteOptions note = new NoteOptions();

    IncrVerb with(String key) {
        this.key = key;
        return this;
    }

    @Override
    public Note note() {
        return note.note();
    }

    @Override
    public ExitCode run(Call call) throws IOException {
        Key counter = call.key(key);
        if (call.client().sites().describe(counter).isShared()) {
            call.say(
                    "warning: this key is shared, and what several sites add to one key does not add up; let only one site count in each key");
        }
        while (true) {
            try {
                Transacted<Long> sum = call.change().whole(() -> call.client().incrementAndReport(counter, by));
                say(call, sum.result(), sum.revision());
                return ExitCode.OK;
            } catch (NumberFormatException _) {
                return call.fail(ExitCode.REFUSED, "the value is not a whole number; nothing was changed");
            } catch (ArithmeticException _) {
                return call.fail(ExitCode.REFUSED, "the sum would be too large; nothing was changed");
            } catch (LongboatException.Conflict _) {
                // A busy counter makes the verb slow, but does not fail it.
            }
        }
    }

    /// Writes only the number for people and pipes, and also the revision for other formats.
    private static void say(Call call, long sum, long revision) throws IOException {
        if (call.isTable() || call.format() == OutputFormat.raw) {
            call.stdout().line(Long.toString(sum));
        } else {
            call.report().facts(new Facts().number("value", sum).number("revision", revision));
        }
    }
}
