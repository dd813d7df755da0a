package dev.longboat.cli.verbs.history;

import dev.longboat.api.DiffPage;
import dev.longboat.api.DiffQuery;
import dev.longboat.api.Difference;
import dev.longboat.api.KeyValue;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Records;
import dev.longboat.cli.run.Call;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Lists the keys that were added, changed and deleted, page by page. Confined to the main thread.
record FolderDiff(Call call, boolean keysOnly) {
    /// @param parts are in the order of their keys
    void list(List<DiffQuery> parts) throws IOException {
        for (DiffQuery part : parts) {
            for (Optional<DiffQuery> next = Optional.of(part); next.isPresent(); ) {
                DiffPage page = call.client().diff(next.get());
                call.report().page(rows(page.differences()), false);
                next = page.next();
            }
        }
        call.report().page(rows(List.of()), true);
    }

    private Records rows(List<Difference> differences) {
        Records rows = keysOnly
                ? new Records("differences", "change", "key")
                : new Records("differences", "change", "key", "before", "after");
        for (Difference it : differences) {
            rows.rowOfFirst(kind(it), it.key(), value(it.before()), value(it.after()));
        }
        return rows.withBytesIn("key", "before", "after");
    }

    private static Phrase kind(Difference it) {
        if (it.before().isEmpty()) {
            return Phrase.of("added");
        }
        return it.after().isEmpty() ? Phrase.of("deleted") : Phrase.of("changed");
    }

    private Object value(Optional<KeyValue> side) {
        if (side.isEmpty()) {
            return "";
        }
        return side.get().version().valueBytes() > call.report().valueBytesMax()
                ? Phrase.of("(too long to show)")
                : side.get().value();
    }
}
