package dev.longboat.cli;

import dev.longboat.client.Value;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jline.reader.EOFError;
import org.jspecify.annotations.Nullable;

/// Reads lines from a file or a pipe. Confined to the main thread.
final class PipedLines implements ShellLines {
    private final InputStream in;

    PipedLines(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    /// A line that is not UTF-8 is refused, because its keys and values would become other ones. It
    /// is read to its end first, so that nothing between its quotes is taken for the next line.
    @Override
    public @Nullable List<String> next() throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        if (!readLine(whole)) {
            return null;
        }
        while (true) {
            Value line = Value.wrap(whole.toByteArray());
            try {
                List<String> words =
                        ShellParser.lines(line.text()).stream().findFirst().orElse(List.of());
                if (!words.isEmpty() && !line.isText()) {
                    throw new UsageException("a line is not UTF-8; write such bytes as \\xNN and give --escapes");
                }
                return words;
            } catch (EOFError _) {
                if (!readLine(whole)) {
                    throw new UsageException("a quote is never closed");
                }
            }
        }
    }

    /// Adds the next line with its end, which between quotes is a part of a word. Returns false at
    /// the end of the input.
    private boolean readLine(ByteArrayOutputStream to) throws IOException {
        int before = to.size();
        for (int b = in.read(); b != -1; b = in.read()) {
            to.write(b);
            if (b == '\n' || b == '\r') {
                break;
            }
        }
        return to.size() > before;
    }

    @Override
    public void running(Runnable line) {
        line.run();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
