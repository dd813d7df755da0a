package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Gathers the pairs of a configuration file as text, and writes them once all are known to fit.
/// Confined to one thread.
abstract sealed class ConfigurationExport extends PairWriter permits EnvExport, PropertiesExport, NestedExport {
    private static final int KEYS_MAX = 250_000;
    private static final int BYTES_MAX = 32 << 20;

    final NavigableMap<String, String> pairs = new TreeMap<>();
    final Writer out;
    private long bytes;

    ConfigurationExport(OutputStream out) {
        this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
    }

    /// Refuses a pair that the format cannot hold beside the earlier ones.
    abstract void check(String name, String value) throws FormatException;

    abstract void writeAll() throws IOException;

    @Override
    public final void write(byte[] key, byte[] value, long expiresMillis) throws FormatException {
        requirePermanent(key, expiresMillis);
        bytes += key.length + value.length;
        if (pairs.size() == KEYS_MAX || bytes > BYTES_MAX) {
            throw new FormatException(0, Problem.EXPORT_TOO_LARGE, KEYS_MAX, BYTES_MAX >> 20);
        }
        String name = new String(key, UTF_8);
        String text = new String(value, UTF_8);
        if (!Arrays.equals(name.getBytes(UTF_8), key) || !Arrays.equals(text.getBytes(UTF_8), value)) {
            throw refusal(Problem.NOT_TEXT, name);
        }
        check(name, text);
        pairs.put(name, text);
    }

    @Override
    public final void finish() throws IOException {
        writeAll();
        out.flush();
    }

    static FormatException refusal(Problem problem, String name) {
        return new FormatException(0, problem, FormatException.shown(name));
    }
}
