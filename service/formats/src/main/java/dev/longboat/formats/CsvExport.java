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

    CsvExport(OutputStream out, boolean asText) throws IOException {
        this.out = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
        this.table = new CsvWriter(
                this.out,
                List.of(
                        CsvLayout.KEY,
                        CsvLayout.VALUE,
                        CsvLayout.KEY + CsvLayout.BASE64,
                        CsvLayout.VALUE + CsvLayout.BASE64),
                asText);
    }

    @Override
    public void write(byte[] key, byte[] value) throws IOException {
        Optional<String> keyText = text(key).filter(text -> !text.isBlank()); // A blank row is skipped.
        Optional<String> valueText = text(value);
        table.row(List.of(
                keyText.orElse(""),
                valueText.orElse(""),
                keyText.isPresent() ? "" : Base64.getEncoder().encodeToString(key),
                valueText.isPresent() ? "" : Base64.getEncoder().encodeToString(value)));
    }

    @Override
    public void finish() throws IOException {
        out.flush();
    }
}
