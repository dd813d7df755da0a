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
        this.out = new BufferedOutputStream(out, 64 * 1024);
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
