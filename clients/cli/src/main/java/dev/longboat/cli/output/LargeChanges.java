package dev.longboat.cli.output;

import dev.longboat.api.Value;
import dev.longboat.api.internal.LargeChange;
import java.time.Instant;
import java.util.List;

/// The table of revisions that changed many keys. Immutable; holds nothing.
public final class LargeChanges {
    private LargeChanges() {}

    public static Records rows(List<LargeChange> changes) {
        Records rows = new Records("changes", "time", "revision", "author", "prefix", "puts", "deletes");
        for (LargeChange change : changes) {
            rows.row(
                    Instant.ofEpochMilli(change.stampMs()),
                    change.revision(),
                    change.author(),
                    Value.wrap(change.keys().first()),
                    change.puts(),
                    change.deletes());
        }
        return rows;
    }
}
