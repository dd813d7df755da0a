package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Writes an export, which a [PairReader] reads back byte for byte (FM1). Confined to one thread.
///
/// No export has control characters besides tabs and line feeds, so none sends escape sequences to
/// a terminal. A [configuration][Format#isConfiguration] is held in memory and written by
/// [#finish], so a refusal leaves no part of a file.
public abstract sealed class PairWriter permits JsonExport, CsvExport, ConfigurationExport {
    /// The formats of exports.
    public static final List<Format> FORMATS = List.of(
            Format.NDJSON, Format.JSON, Format.CSV, Format.ENV, Format.PROPERTIES, Format.YAML, Format.JSON_TREE);

    PairWriter() {}

    /// Begins an export in one of the [#FORMATS].
    ///
    /// @param asText whether CSV also escapes what a spreadsheet would rewrite, such as `1.10`
    /// @param isTyped whether a [nested][Format#isNested] format leaves numbers and the like bare
    public static PairWriter of(Format format, OutputStream out, boolean asText, boolean isTyped) throws IOException {
        return of(format, out, asText, isTyped, false);
    }

    /// Begins an export of pairs that may expire.
    ///
    /// @param hasExpiries whether a table gets a column for them
    public static PairWriter of(Format format, OutputStream out, boolean asText, boolean isTyped, boolean hasExpiries)
            throws IOException {
        return switch (format) {
            case NDJSON, JSON -> new JsonExport(out, format == Format.JSON);
            case CSV -> new CsvExport(out, asText, hasExpiries);
            case ENV -> new EnvExport(out);
            case PROPERTIES -> new PropertiesExport(out);
            case YAML, JSON_TREE -> new NestedExport(out, format == Format.YAML, isTyped);
            case TOML, INI, CONSUL, ETCD -> throw new IllegalArgumentException("no export has the format " + format);
        };
    }

    /// Returns how many bytes of its prefix an export leaves out unless it is told: the folder for
    /// a configuration, and else none.
    public static int strippedByDefault(Format format, byte[] prefix) {
        return format.isConfiguration() ? new String(prefix, ISO_8859_1).lastIndexOf('/') + 1 : 0;
    }

    /// Returns a key without its first bytes.
    ///
    /// @throws FormatException if nothing is left
    public static byte[] stripped(byte[] key, int bytes) throws FormatException {
        if (key.length <= bytes) {
            throw new FormatException(0, Problem.NAME_IS_PREFIX, FormatException.shown(key));
        }
        return Arrays.copyOfRange(key, bytes, key.length);
    }

    /// Writes a pair. Its value must not exceed [Pair#VALUE_BYTES_MAX], or nobody can read it.
    ///
    /// @param expiresMillis since 1970, or [Pair#PERMANENT]
    /// @throws FormatException if the format cannot hold it
    public abstract void write(byte[] key, byte[] value, long expiresMillis) throws IOException;

    static void requirePermanent(byte[] key, long expiresMillis) throws FormatException {
        if (expiresMillis != Pair.PERMANENT) {
            throw new FormatException(0, Problem.EXPIRY_LOST, FormatException.shown(key));
        }
    }

    /// Returns how many values so far are strings only because the export is not typed.
    public long quotedLiterals() {
        return 0;
    }

    /// Returns the keys whose values look like numbers, but are strings even in a typed export.
    public List<String> quotedNumbers() {
        return List.of();
    }

    /// Ends the export and flushes the stream, which stays open.
    public abstract void finish() throws IOException;

    /// Returns bytes as text; empty if they need base64.
    static Optional<String> text(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        for (byte each : bytes) {
            if (each < ' ' ? each != '\n' && each != '\t' : each == 0x7f) {
                boolean isPlain = text.chars().noneMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t');
                return isPlain && Arrays.equals(text.getBytes(UTF_8), bytes) ? Optional.of(text) : Optional.empty();
            }
        }
        return Optional.of(text); // Printable ASCII.
    }
}
