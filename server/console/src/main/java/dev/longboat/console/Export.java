package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.SharedLeases;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.View;
import dev.longboat.api.internal.Update;
import dev.longboat.formats.Format;
import dev.longboat.formats.Pair;
import dev.longboat.formats.PairWriter;
import dev.longboat.web.Answer;
import dev.longboat.web.Visitor;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// The keys of a folder at one revision, as a file that is sent while it is read. Each part is read
/// in a turn of its own, so a slow client holds no shared thread. Immutable.
///
/// @param at the revision; 0 for the newest
/// @param stripped how many bytes of each key are left out
record Export(
        Question question, KeyRange range, long at, LeftOut leftOut, Format format, int stripped, boolean asText) {
    private static final int PART_BYTES = 64 << 10;

    private static Export of(Question question) {
        Format format = question.format(PairWriter.FORMATS).orElse(Format.NDJSON);
        int stripped = question.text("strip_prefix").isEmpty()
                ? PairWriter.strippedByDefault(format, question.prefix())
                : question.flag("strip_prefix") ? question.prefix().length : 0;
        Json.refuseIf(question.flag("typed") && !format.isNested(), "typed needs the format yaml or json-tree");
        question.store().requireReading(question.keys());
        long at = question.at();
        LeftOut out = LeftOut.ifAsked(question, at);
        return new Export(question, question.keys(), at, out, format, stripped, question.flag("as_text"));
    }

    /// @param quotedLiterals how many values would be strings only because `typed` is not given
    /// @param folderEntries how many keys would be left out because they only mark a folder
    private record Preview(
            @JsonUnwrapped ExportSize size,
            Optional<Long> quotedLiterals,
            Optional<Long> folderEntries,
            Optional<List<PrefixName>> leftOut) {}

    /// Tells what an export would have, or why there can be none.
    static Object preview(Question question) {
        Export export = of(question);
        try (GuardedSnapshot snapshot = question.store().snapshot(View.at(export.at))) {
            ExportSize size = export.size(snapshot);
            size.checkCanFit(question.budget());
            if (!export.format.isConfiguration()) {
                return new Preview(size, Optional.empty(), Optional.empty(), export.leftOut.shown());
            }
            try (HeldExport held = export.held(OutputStream.nullOutputStream())) {
                long quoted =
                        held.read(snapshot, export.parts(), export.stripped).quotedLiterals();
                return new Preview(
                        size, Json.ifNotZero(quoted), Json.ifNotZero(held.folderEntries()), export.leftOut.shown());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static Answer download(Question question) {
        return new Answer.Download(of(question)::send);
    }

    private List<KeyRange> parts() {
        return range.without(leftOut.prefixes());
    }

    private ExportSize size(GuardedSnapshot snapshot) {
        byte[] prefix = question.prefix();
        Predicate<KeyValue> isExported = pair -> !format.isConfiguration()
                || !Pair.isFolderEntry(prefix, pair.value().size());
        if (stripped > 0
                && stripped == prefix.length
                && snapshot.get(Key.of(prefix)).filter(isExported).isPresent()) {
            throw FileProblem.of(
                            "KEY_IS_PREFIX",
                            "a key is equal to the prefix, and has no name without it; keep the prefix")
                    .malformed();
        }
        return ExportSize.of(snapshot, parts(), version -> endElsewhere(version).isPresent());
    }

    private HeldExport held(OutputStream out) throws IOException {
        return new HeldExport(
                question.budget(), PairWriter.of(format, out, false, question.flag("typed")), this::expiresMillis);
    }

    private Optional<Instant> endElsewhere(KeyVersion version) {
        return Update.mayHaveBrought(version)
                ? question.store().endElsewhere(version.key(), version.revision())
                : Optional.empty();
    }

    /// May wait for the leader.
    private long expiresMillis(KeyVersion version) {
        if (question.flag("without_ttl")) {
            return Pair.PERMANENT;
        } else if (version.lease() == 0) {
            return endElsewhere(version).map(Instant::toEpochMilli).orElse(Pair.PERMANENT);
        }
        Instant asked = question.store().clock().now();
        return SharedLeases.await(reader -> question.store().sharedLeases().status(version.lease(), reader))
                .filter(it -> it.lease().holds(version))
                .map(it -> asked.plus(it.remaining()).toEpochMilli())
                .orElse(Pair.EXPIRED);
    }

    private void send(Answer.Output output) throws IOException, InterruptedException {
        GuardedStore store = question.store();
        Visitor visitor = question.visitor();
        try (GuardedSnapshot snapshot = store.locally(() -> store.snapshot(View.at(at)))) {
            ExportSize size = visitor.longWork().take(() -> size(snapshot));
            BooleanSupplier mustEnd = () -> snapshot.isInTheWay() || !question.mayStillRead(List.of(range));
            long reserved = size.reserve(visitor.connectionBudget());
            try {
                if (format.isConfiguration()) {
                    try (HeldExport held = held(new BufferedOutputStream(new Body(output, mustEnd), PART_BYTES))) {
                        PairWriter writer = visitor.longWork().take(() -> held.read(snapshot, parts(), stripped));
                        Map<String, String> headers = new HashMap<>(headers(size));
                        headers.put("Longboat-Folder-Entries", String.valueOf(held.folderEntries()));
                        output.begin(type(), headers);
                        writer.finish();
                    }
                } else {
                    try (KeyCursor cursor = new PartsCursor(parts(), snapshot::range)) {
                        output.begin(type(), headers(size));
                        sendParts(cursor, size, output, mustEnd);
                    }
                }
            } finally {
                visitor.connectionBudget().give(reserved);
            }
        }
    }

    /// The body of a response as a stream. Confined to one thread.
    private static final class Body extends OutputStream {
        private final Answer.Output output;
        private final BooleanSupplier mustEnd;
        private boolean isWanted = true;

        Body(Answer.Output output, BooleanSupplier mustEnd) {
            this.output = output;
            this.mustEnd = mustEnd;
        }

        @Override
        public void write(int oneByte) {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            endIf(mustEnd);
            isWanted = isWanted && output.write(Arrays.copyOfRange(bytes, offset, offset + length), mustEnd);
        }
    }

    private void sendParts(KeyCursor cursor, ExportSize size, Answer.Output output, BooleanSupplier mustEnd)
            throws IOException, InterruptedException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        PairWriter writer =
                PairWriter.of(format, part, asText, false, size.leased() > 0 && !question.flag("without_ttl"));
        for (boolean hasMore = true; hasMore; ) {
            endIf(mustEnd);
            hasMore = question.visitor().reading().take(() -> fill(part, cursor, writer));
            byte[] bytes = part.toByteArray();
            part.reset();
            hasMore &= output.write(bytes, mustEnd);
        }
    }

    private static void endIf(BooleanSupplier mustEnd) {
        if (mustEnd.getAsBoolean()) {
            throw new CancellationException("the export may not go on");
        }
    }

    /// Writes pairs until there is enough for a part, and returns whether the export goes on.
    private boolean fill(ByteArrayOutputStream part, KeyCursor cursor, PairWriter writer) {
        try {
            while (part.size() < PART_BYTES) {
                if (!cursor.next()) {
                    writer.finish();
                    return false;
                }
                KeyValue pair = cursor.current();
                writer.write(
                        PairWriter.stripped(pair.key().bytes(), stripped),
                        pair.value().bytes(),
                        expiresMillis(pair.version()));
            }
            cursor.dropAhead(); // No budget counts it while the client is waited for.
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String type() {
        return switch (format) {
            case CSV -> "text/csv; charset=utf-8";
            case JSON, JSON_TREE -> Answers.JSON;
            case NDJSON -> "application/x-ndjson";
            case YAML -> "application/yaml";
            default -> "text/plain; charset=utf-8";
        };
    }

    private Map<String, String> headers(ExportSize size) {
        String file = "export-r" + size.revision() + "." + (format == Format.JSON_TREE ? Format.JSON : format);
        return Map.of(
                "Content-Disposition",
                "attachment; filename=" + file,
                Answers.REVISION,
                String.valueOf(size.revision()),
                "Longboat-Leased-Keys",
                String.valueOf(size.leased()));
    }
}
