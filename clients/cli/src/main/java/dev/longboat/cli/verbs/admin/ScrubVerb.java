package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.internal.ScrubReport;
import java.io.IOException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient scrub`. Confined to the main thread.
@Command(
        name = "scrub",
        description = {
            "Show, start or pause the server's search for damage.",
            "It reads every file against its checksums while it serves, at a limited rate. Exit code 11",
            "when it knows of damage."
        },
        footer = {
            "",
            "Examples:",
            "  lbclient scrub                        (how it stands)",
            "  lbclient scrub start --rate 50000000  (begin a pass, at 50 MB a second)",
            "  lbclient scrub pause"
        })
public final class ScrubVerb implements Verb {
    /// The actions as they are written on the command line.
    enum Action {
        status,
        start,
        pause
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "status, start or pause.")
    private Action action = Action.status;

    @Option(names = "--rate", paramLabel = "BYTES", description = "Bytes a second that it may read from now on.")
    private long rate;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseIf(rate < 0, "--rate %d: a rate is a number of bytes a second", rate);
        ScrubReport.Action wanted = ScrubReport.Action.valueOf(action.name().toUpperCase(Locale.ROOT));
        ScrubReport report = call.client().scrub(wanted, rate);
        Facts facts = Facts.listingDamage()
                .said("state", state(report.state()))
                .number("passes", report.passes())
                .text("file", report.file())
                .bytes("pass_bytes", report.passBytes())
                .bytes("pass_bytes_total", report.passBytesTotal())
                .said("last_pass", report.lastPass().map(Phrase::exactly).orElseGet(() -> Phrase.of("never")))
                .bytes("bytes_per_second", report.bytesPerSecond())
                .number("findings", report.findings().size())
                .number("healed", report.healed());
        report.findings().forEach(finding -> facts.said("damage", damage(finding)));
        call.report().facts(facts);
        return report.findings().isEmpty() ? ExitCode.OK : ExitCode.DAMAGED;
    }

    private static Phrase damage(ScrubReport.Finding it) {
        return Phrase.of(
                "%s from byte %d: %s; keys: %s; found %s", it.file(), it.offset(), it.problem(), it.keys(), it.found());
    }

    private static Phrase state(ScrubReport.State state) {
        return switch (state) {
            case IDLE -> Phrase.of("idle");
            case RUNNING -> Phrase.of("running");
            case PAUSED -> Phrase.of("paused");
        };
    }
}
