package dev.longboat.cli.verbs.admin;

import static dev.longboat.cli.process.UsageException.refuseArgument;

import dev.longboat.cli.output.Facts;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.run.Verb;
import dev.longboat.client.ClockCalls.ClockReading;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Implements `lbclient clock`. Confined to the main thread.
@Command(
        name = "clock",
        description = {
            "Show whether commits get the right time, or correct that.",
            "If the server once ran with a clock that was ahead, new commits still get that later time, and the",
            "exit code is 12. Set the server's clock right, and then run lbclient clock correct. Stored",
            "timestamps stay, and no history, lease or token ends early."
        },
        footer = {"", "Examples:", "  lbclient clock", "  lbclient clock correct"})
public final class ClockVerb implements Verb {
    /// If the clocks of this machine and of the server differ by more, one of them is wrong.
    private static final Duration DIFFERENCE_MAX = Duration.ofMinutes(1);

    /// The actions as they are written on the command line.
    enum Action {
        status,
        correct
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "ACTION", description = "status or correct; default status.")
    private Action action = Action.status;

    @Option(names = "--force", description = "correct: trust the server's clock, even if this machine's differs.")
    private boolean force;

    @Override
    public ExitCode run(Call call) throws IOException {
        refuseArgument(force && action != Action.correct, action, "--force");
        ClockReading reading = call.client().clock().read();
        Facts facts = new Facts().instant("time", reading.time(), call.here().zone());
        if (action == Action.status) {
            call.report().facts(facts.milliseconds("ahead_ms", reading.ahead()));
            return warnIfAhead(call, reading) ? ExitCode.DEGRADED : ExitCode.OK;
        }
        if (!force && Duration.between(reading.time(), Instant.now()).abs().compareTo(DIFFERENCE_MAX) > 0) {
            call.say(
                    "the server's clock says %s, unlike this machine's; set it right first, or give --force",
                    reading.time().truncatedTo(ChronoUnit.SECONDS));
            return ExitCode.REFUSED;
        }
        Duration setBack = call.client().clock().correct().ahead();
        return call.succeed(facts.milliseconds("set_back_ms", setBack));
    }

    /// Warns if commits are stamped ahead of the clock, and returns whether they are.
    static boolean warnIfAhead(Call call, ClockReading reading) throws IOException {
        if (reading.ahead().isPositive()) {
            call.stdout().flush();
            call.say(
                    "commits are stamped %s, which is ahead of the server's clock; if that is right now, run lbclient clock correct",
                    reading.time().plus(reading.ahead()).truncatedTo(ChronoUnit.SECONDS));
        }
        return reading.ahead().isPositive();
    }
}
