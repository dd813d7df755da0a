package dev.longboat.cli.verbs.retention;

import dev.longboat.api.HistoryPage;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The other versions of a key that have the same value as one version. `ttl`, `undo` and `revert`
/// make such copies, so a secret can outlive the version that is erased. Confined to the main
/// thread.
final class ValueCopies {
    private static final int NAMED_MAX = 1000;

    private final Call call;
    private final Key key;
    private final List<Long> named = new ArrayList<>();
    private long count;
    private Optional<String> failure = Optional.empty();

    ValueCopies(Call call, Key key) {
        this.call = call;
        this.key = key;
    }

    /// Compares the key's history with the version of a revision. A value that cannot be read is
    /// only noted, because erasing is also the remedy for a damaged version.
    void search(long revision) {
        try {
            HistoryQuery last = new HistoryQuery(key, View.NEWEST, revision + 1, 1, false);
            for (KeyEvent event : call.source().history(last).events()) {
                if (event instanceof KeyEvent.Put(KeyValue original)) {
                    compareAll(original);
                }
            }
        } catch (LongboatException e) {
            failure = Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void compareAll(KeyValue original) {
        HistoryQuery query = HistoryQuery.of(key);
        while (true) {
            HistoryPage page = call.source().history(query);
            for (KeyEvent event : page.events()) {
                if (event instanceof KeyEvent.Put(KeyValue other) && isCopy(original, other) && ++count <= NAMED_MAX) {
                    named.add(event.revision());
                }
            }
            if (!page.more()) {
                return;
            }
            query = query.before(page.events().getLast());
        }
    }

    private static boolean isCopy(KeyValue original, KeyValue other) {
        return other.version().revision() != original.version().revision()
                && original.value().equals(other.value());
    }

    /// Warns of what was found, and adds it to a result.
    void report(Facts facts) {
        if (count > 0) {
            String revisions = named.reversed().stream().map(String::valueOf).collect(Collectors.joining(","));
            facts.text("same_value_revisions", revisions);
            call.say(
                    "warning: %s",
                    Phrase.of(
                            "other versions of this key have the same value: %d (revisions %s); erase each of them too",
                            count, revisions));
        }
        failure.ifPresent(reason -> call.say(
                "warning: %s",
                Phrase.of("not all versions could be compared, so others may have the same value: %s", reason)));
    }
}
