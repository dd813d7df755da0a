package dev.longboat.cli.shell;

import dev.longboat.cli.contexts.Target;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/// Implements `lbclient shell`. Every line is a command line of `lbclient` without the program's
/// name. Confined to the main thread.
public final class Shell {
    private final ProcessEnvironment here;
    private final Interpreter interpreter;
    private final List<String> options;

    /// The program whose command lines a shell runs.
    public interface Interpreter {
        /// Runs one command line and returns its exit code.
        int run(List<String> arguments, ProcessEnvironment here);

        /// Returns the verbs and options for completion, with their texts translated.
        CommandSpec grammar(Words words);

        Lookahead lookahead();
    }

    /// @param options are put in front of every line, such as `--port=50052`
    public Shell(ProcessEnvironment here, Interpreter interpreter, List<String> options) {
        this.here = here;
        this.interpreter = interpreter;
        this.options = List.copyOf(options);
    }

    /// Runs lines until the input ends or a line says `exit`.
    ///
    /// @param target the server, for the prompt and for completing keys
    /// @param keepsGoing whether a script goes on after a line has failed
    /// @return 0 if the input is a terminal, otherwise the exit code of the first line that failed
    public int run(Target target, boolean keepsGoing) throws IOException {
        if (!here.inIsTerminal()) {
            return new Script(this, interpreter, here, keepsGoing).run();
        }
        here.err().println(here.words().told("help shows the verbs, Tab completes, Ctrl-D ends the shell."));
        try (ShellKeys keys = new ShellKeys(target);
                ShellLines lines = new TerminalLines(
                        terminal(),
                        new ShellCompleter(interpreter.grammar(here.words()), keys::startingWith),
                        ShellHistory.of(here),
                        target + "> ")) {
            run(lines);
        }
        return ExitCode.OK.number();
    }

    /// Opens the terminal without asking whether it supports grapheme clusters, because that
    /// question would discard everything typed before.
    private static Terminal terminal() throws IOException {
        return TerminalBuilder.builder()
                .nativeSignals(true)
                .graphemeCluster(false)
                .build();
    }

    /// Runs the lines of a terminal until they end or a line says `exit`.
    void run(ShellLines lines) throws IOException {
        while (true) {
            List<String> words = words(lines);
            if (words == null || isEnd(words)) {
                return;
            }
            if (!words.isEmpty()) {
                lines.running(() -> one(words, here.inShell("")));
            }
        }
    }

    private @Nullable List<String> words(ShellLines lines) throws IOException {
        try {
            return lines.next();
        } catch (UsageException e) {
            here.say(e.phrase());
            return List.of();
        }
    }

    static boolean isEnd(List<String> words) {
        return words.size() == 1
                && (words.getFirst().equalsIgnoreCase("exit")
                        || words.getFirst().equalsIgnoreCase("quit"));
    }

    int one(List<String> words, ProcessEnvironment ofLine) {
        if (words.getFirst().equalsIgnoreCase("shell")) {
            ofLine.say("this is the shell already");
            return ExitCode.USAGE.number();
        }
        return interpreter.run(arguments(words), ofLine);
    }

    /// Returns the command line that the words of a line stand for.
    List<String> arguments(List<String> words) {
        List<String> arguments = new ArrayList<>(options);
        arguments.add(words.getFirst().equals("?") ? "help" : words.getFirst());
        arguments.addAll(words.subList(1, words.size()));
        return arguments;
    }
}
