package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Properties;

/// Writes a .properties file in ASCII, which means the same in UTF-8 and in ISO 8859-1. Confined to
/// one thread.
final class PropertiesExport extends ConfigurationExport {
    /// The JDK escapes a long value in pieces of this length, to bound its memory.
    private static final int PIECE_CHARS = 8192;

    PropertiesExport(OutputStream out) {
        super(out);
    }

    /// Any text has an escaped form.
    @Override
    void check(String name, String value) {}

    @Override
    void writeAll() throws IOException {
        out.append(FormatGuess.PROPERTIES_MARK).append('\n');
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            out.append(entry(pair.getKey(), ""));
            String value = pair.getValue();
            for (int from = 0; from < value.length(); from += PIECE_CHARS) {
                out.append(entry("", value.substring(from, Math.min(value.length(), from + PIECE_CHARS)))
                        .substring(1));
            }
            out.append('\n');
        }
    }

    /// Returns the line that the JDK writes, without the date above it.
    private static String entry(String name, String value) throws IOException {
        Properties one = new Properties();
        one.setProperty(name, value);
        ByteArrayOutputStream stored = new ByteArrayOutputStream();
        one.store(stored, null);
        return stored.toString(ISO_8859_1).lines().toList().getLast();
    }
}
