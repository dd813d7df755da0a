package dev.longboat.cli.shell;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import dev.longboat.text.TextReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Runs the lines of a file or a pipe in their order. A [Lookahead] sees the lines that have
/// already arrived. All of them are run before the script waits for more, because their writer may
/// wait for the answers. Confined to the main thread.
final class Script {
    private final Shell shell;
    private final Shell.Interpreter interpreter;
    private final ProcessEnvironment here;
    private final boolean keepsGoing;
    private final Deque<Line> waiting = new ArrayDeque<>();
    private Lookahead lookahead;
    private int firstFailure;

    private record Line(String place, IntSupplier command) {}

    Script(Shell shell, Shell.Interpreter interpreter, ProcessEnvironment here, boolean keepsGoing) {
        this.shell = shell;
        this.interpreter = interpreter;
        this.here = here;
        this.keepsGoing = keepsGoing;
        this.lookahead = interpreter.lookahead();
    }

    /// Returns the exit code of the first line that failed, or 0.
    int run() throws IOException {
        try (PipedLines lines = new PipedLines(TextReader.of(new Input(), ProcessEnvironment.STANDARD_INPUT))) {
            while (!isStopped()) {
                try {
                    List<String> words = lines.next();
                    if (words == null || Shell.isEnd(words)) {
                        break;
                    } else if (!words.isEmpty()) {
                        take(words, lines.place());
                    }
                } catch (UsageException e) {
                    runInTurn(new Line(lines.place(), () -> {
                        here.say(e.phrase());
                        return ExitCode.USAGE.number();
                    }));
                }
            }
        } finally {
            runWaiting();
        }
        return firstFailure;
    }

    private void take(List<String> words, String place) {
        ProcessEnvironment ofLine = here.inShell(place);
        List<String> arguments = shell.arguments(words);
        while (!isStopped()) {
            Optional<IntSupplier> ahead = lookahead.offer(arguments, ofLine);
            if (ahead.isPresent()) {
                waiting.add(new Line(place, ahead.get()));
                return;
            } else if (waiting.isEmpty()) {
                runInTurn(new Line(place, () -> shell.one(words, ofLine)));
                return;
            }
            runOldest();
        }
    }

    private void runInTurn(Line line) {
        waiting.add(line);
        runWaiting();
    }

    private void runWaiting() {
        while (!isStopped() && !waiting.isEmpty()) {
            runOldest();
        }
    }

    private void runOldest() {
        Line line = waiting.remove();
        int code = line.command().getAsInt();
        firstFailure = firstFailure == 0 ? code : firstFailure;
        if (isStopped()) {
            here.say("the script ends at %s, which has failed; --keep-going runs the rest", line.place());
            if (lookahead.writesAhead() > 0 && mayHaveWritten(code)) {
                here.say(
                        "commands after it that were already sent: %d; each may have been applied, but only after the one before",
                        lookahead.writesAhead());
            }
        }
    }

    private static boolean mayHaveWritten(int code) {
        return code == ExitCode.UNKNOWN_OUTCOME.number()
                || code == ExitCode.LOCAL_FILE.number()
                || code == ExitCode.FAULT.number();
    }

    private boolean isStopped() {
        return firstFailure != 0 && !keepsGoing;
    }

    /// Standard input, which ends when the script does. Confined to the main thread.
    private final class Input extends FilterInputStream {
        Input() {
            super(here.in());
        }

        @Override
        public int read() throws IOException {
            return goesOn() ? in.read() : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return goesOn() ? in.read(target, offset, length) : -1;
        }

        private boolean goesOn() {
            if (!hasArrived()) {
                runWaiting();
                lookahead = interpreter.lookahead(); // What it has learnt grows old during a wait.
            }
            return !isStopped();
        }

        private boolean hasArrived() {
            try {
                return in.available() > 0;
            } catch (IOException _) {
                return false; // Not every device can tell.
            }
        }
    }
}
