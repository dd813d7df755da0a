package dev.longboat.cli.verbs.admin;

import dev.longboat.cli.output.StandardOutput;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.NonBlockingReader;

/// A page of text that fills the terminal and is written again and again. When it is closed, the
/// terminal shows what was there before. Confined to the main thread.
final class LiveScreen implements AutoCloseable {
    private static final String BEGIN = "\033[?1049h\033[?25l";
    private static final String END = "\033[?25h\033[?1049l";
    private static final String TOP_LEFT = "\033[H";
    private static final String REST_OF_LINE = "\033[K";
    private static final String REST_OF_SCREEN = "\033[J";

    private static final int ROWS_USUAL = 24;
    private static final int COLUMNS_USUAL = 80;

    private final StandardOutput stdout;

    /// Tells which keys are pressed. A shell has them for itself, so there Ctrl-C alone ends the
    /// page.
    private final Optional<Terminal> keyboard;

    LiveScreen(Call call) throws IOException {
        this.stdout = call.stdout();
        this.keyboard = call.here().inIsTerminal() && !call.inShell() ? Optional.of(keyboard()) : Optional.empty();
        stdout.text(BEGIN);
    }

    /// Opens the keyboard, so that each key is known before Enter. Ctrl-C stays a signal, of which
    /// a `ShutdownGuard` hears. Where JLine would swallow it, JLine interrupts this thread.
    private static Terminal keyboard() throws IOException {
        boolean swallows = Host.here().readsKeysAhead();
        Terminal terminal = TerminalBuilder.builder()
                .nativeSignals(swallows)
                .graphemeCluster(false)
                .build();
        if (swallows) {
            Thread main = Thread.currentThread();
            terminal.handle(Terminal.Signal.INT, _ -> main.interrupt());
        }
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlags(EnumSet.of(LocalFlag.ICANON, LocalFlag.ECHO), false);
        terminal.setAttributes(attributes);
        return terminal;
    }

    /// Writes the page. What does not fit is left out.
    void show(List<String> lines) throws IOException {
        int rows = keyboard.map(Terminal::getRows).orElse(0);
        int columns = keyboard.map(Terminal::getColumns).filter(it -> it != 0).orElse(COLUMNS_USUAL);
        stdout.text(TOP_LEFT);
        List<String> shown = lines.subList(0, Math.min(lines.size(), rows == 0 ? ROWS_USUAL : rows));
        for (int i = 0; i < shown.size(); i++) {
            String line = shown.get(i);
            int end = line.offsetByCodePoints(0, Math.min(columns, line.codePointCount(0, line.length())));
            stdout.text(i == 0 ? "" : "\n").text(line.substring(0, end)).text(REST_OF_LINE);
        }
        stdout.text(REST_OF_SCREEN);
        stdout.flush();
    }

    /// Waits, and returns whether the user wants to end: by q, or by Ctrl-C, which interrupts this
    /// thread.
    boolean isEndedWithin(Duration time) throws IOException {
        try {
            if (keyboard.isEmpty()) {
                Thread.sleep(time);
                return false;
            }
            int pressed = keyboard.get().reader().read(time.toMillis());
            return pressed == 'q' || pressed == 'Q' || pressed == NonBlockingReader.EOF;
        } catch (InterruptedException | InterruptedIOException _) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        stdout.text(END);
        stdout.flush();
        if (keyboard.isPresent()) {
            keyboard.get().close();
        }
    }
}
