package dev.longboat.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.contexts.Connections;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.client.MemoryServer;
import dev.longboat.testkit.HangTimeout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.reader.Candidate;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.Parser.ParseContext;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// At a terminal, a user has the grammar of the program, completion, history, and quotes over
/// several lines. The tests use a terminal whose keys are bytes, and test the completer and the
/// parser alone. Golden scripts test lines from a pipe.
final class ShellTest {
    private final MemoryServer server = MemoryServer.start();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /// Whether Ctrl-C is pressed during the first call.
    private boolean interruptFirst;

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void lines_areRunAndRemembered() throws IOException {
        Path history = directory.resolve("state").resolve("history");
        type("set a 1\rset b 'two\rlines'\rget b\rexit\r", Optional.of(history));
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("two\nlines");
        assertThat(Files.readString(history)).contains("set a 1", "get b");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
    }

    @Test
    void historyThatCannotBeKept_isNoReasonToStop() {
        Path kept = directory.resolve("new").resolve("history");
        assertThat(ShellHistory.of(here(Map.of("LB_HISTORY", kept.toString())))).contains(kept);
        assertThat(kept).exists();
        assertThat(ShellHistory.of(here(Map.of("LB_HISTORY", "")))).isEmpty();
        assertThat(err.size()).isZero();
        assertThat(ShellHistory.of(here(Map.of("LB_HISTORY", directory.toString()))))
                .isEmpty();
        assertThat(ShellHistory.of(here(Map.of("HOME", "/proc")))).isEmpty();
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("lbclient: earlier lines are not kept: "));
    }

    @Test
    void tab_completesAKeyOfTheStore() throws IOException {
        type("set fruit/apple red\rget fru\t\r\u0004", Optional.empty());
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("red\n");
    }

    /// It would read the lines behind those that the shell has buffered, and cut one in two.
    @Test
    void commandOfALock_doesNotShareTheInputOfAScript() {
        String script = "lock l -- sh -c 'test ! /dev/stdin -ef /proc/$PPID/fd/0 && cat'\n";
        ProcessEnvironment here = new ProcessEnvironment(
                new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)),
                out,
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of("LB_ENDPOINT", server.endpoint(), "LB_TIMEOUT", HangTimeout.TEXT),
                false,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);

        assertThat(LbClient.run(List.of("shell"), here)).as("%s", err).isZero();
    }

    @Test
    void controlC_endsTheCallAndNotTheShell() throws IOException {
        interruptFirst = true;
        type("get a\rset b 2\rget b\r", Optional.empty());
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("lbclient: interrupted; nothing was changed");
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("2\n");
    }

    /// Tests L5 with several lines pasted at once.
    @Test
    void linesThatArePasted_areRunOneByOne_asIfTyped() throws IOException {
        type(
                "set greeting hello\rset tmpk x\r" + pasted("del tmpk\n# don't\r\nget greeting\n") + "\r",
                Optional.empty());
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("1 of 1 deleted\nhello\n");
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void controlC_dropsTheLinesThatWerePastedWithTheCall() throws IOException {
        interruptFirst = true;
        type(pasted("get a\nset b 2\n") + "\rget b\r", Optional.empty());
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("not found: b");
    }

    @Test
    void controlC_endsAWatch_withoutAFault() throws IOException {
        interruptFirst = true;
        type("watch a\rset b 2\r", Optional.empty());
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("OK");
    }

    /// Returns the bytes that a terminal sends when this text is pasted.
    private static String pasted(String text) {
        return "\033[200~" + text + "\033[201~";
    }

    @Test
    void endOfInput_endsTheShell() throws IOException {
        type("\u0004", Optional.empty());
        assertThat(out.size()).isZero();
    }

    @Test
    @Tag("ci")
    void wordAtTheCursor_isCompletedByItsPlace() {
        assertThat(completions("")).contains("get", "set", "help", "exit").doesNotContain("shell", "put");
        assertThat(completions("get f")).containsExactly("f-key");
        assertThat(completions("set ")).containsExactly("-key");
        assertThat(completions("set k ")).isEmpty();
        assertThat(completions("range a b")).containsExactly("b-key");
        assertThat(completions("stat ")).isEmpty();
        assertThat(completions("get --a")).contains("--at-rev", "--as-of", "--out");
        assertThat(completions("nonsense ")).isEmpty();
        assertThat(completions("set k v\nget f")).containsExactly("f-key");
    }

    @Test
    void quotes_holdWordsTogether() {
        assertThat(ShellParser.lines(" set 'a b' \"it's\" --x='y z' ''"))
                .containsExactly(List.of("set", "a b", "it's", "--x=y z", ""));
        assertThat(ShellParser.lines("get a\\nb")).containsExactly(List.of("get", "a\\nb"));
        assertThatThrownBy(() -> ShellParser.lines("set a 'b")).isInstanceOf(EOFError.class);
    }

    @Test
    void candidateWithSpaces_isQuotedSoThatItReadsBack() {
        CompletingParsedLine line = parsed("get ");
        for (String key : List.of("plain", "a b", "it's here", "say \"x\"", "")) {
            assertThat(ShellParser.lines("get " + line.escape(key, true))).containsExactly(List.of("get", key));
        }
    }

    private static List<String> completions(String typed) {
        List<Candidate> candidates = new ArrayList<>();
        new ShellCompleter(LbClient.grammar(Words.ENGLISH), prefix -> List.of(prefix + "-key"))
                .complete(null, parsed(typed), candidates);
        return candidates.stream().map(Candidate::value).toList();
    }

    private static CompletingParsedLine parsed(String typed) {
        return (CompletingParsedLine) new ShellParser().parse(typed, typed.length(), ParseContext.COMPLETE);
    }

    private ProcessEnvironment here(Map<String, String> env) {
        return new ProcessEnvironment(
                new ByteArrayInputStream(new byte[0]),
                out,
                new PrintStream(err, true, StandardCharsets.UTF_8),
                env,
                true,
                false,
                false,
                ZoneOffset.UTC,
                Words.ENGLISH);
    }

    /// Runs a shell on a terminal at which these keys are pressed.
    private void type(String keys, Optional<Path> history) throws IOException {
        ProcessEnvironment here = here(Map.of("LB_ENDPOINT", server.endpoint(), "LB_TIMEOUT", HangTimeout.TEXT));
        Terminal terminal = new DumbTerminal(
                "keys",
                "ansi",
                new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8)),
                new ByteArrayOutputStream(),
                StandardCharsets.UTF_8);
        GlobalOptions options = new GlobalOptions();
        options.env(here.env(), new GlobalOptions.Resolved());
        try (Connections connections = new Connections();
                ShellKeys completed = new ShellKeys(options.target());
                ShellLines lines = new TerminalLines(
                        terminal,
                        new ShellCompleter(LbClient.grammar(Words.ENGLISH), completed::startingWith),
                        history,
                        "> ")) {
            new Shell(here, new LbClient.InShell(connections), List.of())
                    .run(interruptFirst ? new Interrupted(lines, terminal) : lines);
        }
    }

    /// Passes lines on, and presses Ctrl-C while the first one runs.
    private static final class Interrupted implements ShellLines {
        private final ShellLines lines;
        private final Terminal terminal;
        private boolean pressed;

        Interrupted(ShellLines lines, Terminal terminal) {
            this.lines = lines;
            this.terminal = terminal;
        }

        @Override
        public @Nullable List<String> next() throws IOException {
            return lines.next();
        }

        @Override
        public void running(Runnable line) {
            lines.running(() -> {
                if (!pressed) {
                    pressed = true;
                    terminal.raise(Terminal.Signal.INT);
                }
                line.run();
            });
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }
}
