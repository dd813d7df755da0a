package dev.longboat.cli.run;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Asks the user at the terminal whether to go on. Immutable; holds nothing.
public final class Confirmation {
    private Confirmation() {}

    /// Returns whether somebody can answer a question, because standard input is a terminal.
    public static boolean canBeAsked(Call call) {
        return call.here().inIsTerminal();
    }

    /// Tells the user what is about to be done, and fails unless they agree.
    public static void require(Call call, Phrase summary) throws IOException {
        refuseIf(!canBeAsked(call), "nothing was changed: there is no terminal to ask at, so confirm with --yes");
        call.say(summary);
        refuseIf(!isConfirmed(call, summary, Phrase.of("Go on? (yes/no) ")), "not confirmed; nothing was changed");
    }

    /// Returns whether the answer is yes, in English or in the user's language. It is no if the
    /// question cannot be shown.
    ///
    /// @param warning what standard error was told, to be repeated if that is not the terminal
    public static boolean isConfirmed(Call call, Phrase warning, Phrase question) throws IOException {
        ProcessEnvironment here = call.here();
        String asked = here.words().told(question);
        if (here.errIsTerminal()) {
            write(here.err(), asked);
        } else if (!showOnTerminal(here, "lbclient: " + here.words().told(warning) + "\n" + asked)) {
            return false;
        }
        String answer = answer(call).orElse("").strip();
        return answer.equalsIgnoreCase("yes")
                || answer.equalsIgnoreCase(here.words().told("yes"));
    }

    /// Returns false if the process has no terminal to write to.
    private static boolean showOnTerminal(ProcessEnvironment here, String text) throws IOException {
        if (here.outIsTerminal()) {
            write(here.out(), text);
            return true;
        }
        try {
            Host.here().showOnTerminal(text);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static void write(OutputStream target, String text) throws IOException {
        target.write(text.getBytes(StandardCharsets.UTF_8));
        target.flush();
    }

    /// A verb in a shell has no standard input of its own, so there the console is asked.
    private static Optional<String> answer(Call call) throws IOException {
        return call.inShell()
                ? Host.here().readLine()
                : TextReader.unbuffered(call.here().in(), ProcessEnvironment.STANDARD_INPUT)
                        .readLine();
    }
}
