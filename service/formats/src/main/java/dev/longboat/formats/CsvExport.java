package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Writes an export as a table. Confined to one thread.
final class CsvExport extends PairWriter {
    private final Writer out;
    private final CsvWriter table;
    private final boolean hasExpiries;

    CsvExport(OutputStream out, boolean asText, boolean hasExpiries) throws IOException {
        this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
        this.hasExpiries = hasExpiries;
        List<String> header = row(
                CsvLayout.KEY,
                CsvLayout.VALUE,
                CsvLayout.KEY + CsvLayout.BASE64,
                CsvLayout.VALUE + CsvLayout.BASE64,
                Pair.EXPIRES);
        this.table = new CsvWriter(this.out, header, asText);
    }

    /// The last cell is that of the expiry.
    private List<String> row(String... cells) {
        return List.of(cells).subList(0, hasExpiries ? cells.length : cells.length - 1);
    }

    @Override
    public void write(byte[] key, byte[] value, long expiresMillis) throws IOException {
        if (!hasExpiries) {
            requirePermanent(key, expiresMillis);
        }
        Optional<String> keyText = text(key).filter(text -> !text.isBlank()); // A blank row is skipped.
        Optional<String> valueText = text(value);
        table.row(row(
                keyText.orElse(""),
                valueText.orElse(""),
                keyText.isPresent() ? "" : Base64.getEncoder().encodeToString(key),
                valueText.isPresent() ? "" : Base64.getEncoder().encodeToString(value),
                expiresMillis == Pair.PERMANENT ? "" : Long.toString(expiresMillis)));
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
