package dev.longboat.console;

import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Order;
import dev.longboat.api.View;
import dev.longboat.formats.Format;
import dev.longboat.formats.PairWriter;
import dev.longboat.web.Answer;
import dev.longboat.web.Visitor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/// The keys of a folder at one revision, as a file that is sent while it is read. Each part is read
/// in a turn of its own, so a slow client holds no shared thread. Immutable.
///
/// @param at the revision; 0 for the newest
record Export(Question question, KeyRange range, long at, Format format) {
    private static final List<Format> FORMATS = List.of(Format.NDJSON, Format.JSON, Format.CSV);
    private static final int PART_BYTES = 64 << 10;

    /// Tells what an export would have, or why there can be none.
    static Object preview(Question question) {
        try (GuardedSnapshot snapshot = question.store().snapshot(View.at(question.at()))) {
            ExportSize size = ExportSize.of(snapshot, question.keys());
            size.checkCanFit(question.request().visitor().connectionBudget());
            return size;
        }
    }

    static Answer download(Question question) {
        Format format = question.format(FORMATS).orElse(Format.NDJSON);
        question.store().requireReading(question.keys());
        return new Answer.Download(new Export(question, question.keys(), question.at(), format)::send);
    }

    private void send(Answer.Output output) throws IOException, InterruptedException {
        GuardedStore store = question.store();
        Visitor visitor = question.request().visitor();
        try (GuardedSnapshot snapshot = store.locally(() -> store.snapshot(View.at(at)))) {
            ExportSize size = visitor.longWork().take(() -> ExportSize.of(snapshot, range));
            long reserved = size.reserve(visitor.connectionBudget());
            try (KeyCursor cursor = snapshot.range(range, Order.ASCENDING)) {
                output.begin(type(), headers(size));
                sendParts(cursor, output, () -> snapshot.isInTheWay() || !question.mayStillRead(List.of(range)));
            } finally {
                visitor.connectionBudget().give(reserved);
            }
        }
    }

    private void sendParts(KeyCursor cursor, Answer.Output output, BooleanSupplier mustEnd)
            throws IOException, InterruptedException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        PairWriter writer = PairWriter.of(format, part);
        for (boolean hasMore = true; hasMore; ) {
            if (mustEnd.getAsBoolean()) {
                throw new CancellationException("the export may not go on");
            }
            hasMore = question.request().visitor().reading().take(() -> fill(part, cursor, writer));
            byte[] bytes = part.toByteArray();
            part.reset();
            hasMore &= output.write(bytes, mustEnd);
        }
    }

    /// Writes pairs until there is enough for a part, and returns whether the export goes on.
    private static boolean fill(ByteArrayOutputStream part, KeyCursor cursor, PairWriter writer) {
        try {
            while (part.size() < PART_BYTES) {
                if (!cursor.next()) {
                    writer.finish();
                    return false;
                }
                KeyValue pair = cursor.current();
                writer.write(pair.key().bytes(), pair.value().bytes());
            }
            cursor.dropAhead(); // No budget counts it while the client is waited for.
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String type() {
        return format == Format.CSV
                ? "text/csv; charset=utf-8"
                : format == Format.JSON ? Answers.JSON : "application/x-ndjson";
    }

    private Map<String, String> headers(ExportSize size) {
        return Map.of(
                "Content-Disposition",
                "attachment; filename=export-r" + size.revision() + "." + format,
                Answers.REVISION,
                String.valueOf(size.revision()),
                "Longboat-Leased-Keys",
                String.valueOf(size.leased()));
    }
}
