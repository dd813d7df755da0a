package dev.longboat.cli.output;

import dev.longboat.api.Value;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/// Writes to standard output, always in UTF-8, whatever the locale. Confined to the main thread.
public final class StandardOutput {
    private final BufferedOutputStream out;

    public StandardOutput(OutputStream out) {
        this(out, 64 * 1024);
    }

    private StandardOutput(OutputStream out, int bufferBytes) {
        this.out = new BufferedOutputStream(out, bufferBytes);
    }

    /// Returns the output for one of the many lines of a shell, whose answers are mostly short.
    public static StandardOutput ofLine(OutputStream out) {
        return new StandardOutput(out, 4 * 1024);
    }

    public StandardOutput text(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    public StandardOutput line(String text) throws IOException {
        return text(text).text("\n");
    }

    StandardOutput bytes(Value value) throws IOException {
        value.writeTo(out);
        return this;
    }

    public OutputStream stream() {
        return out;
    }

    public void flush() throws IOException {
        out.flush();
    }
}
