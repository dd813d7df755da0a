package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.LogPage;
import dev.longboat.api.LogQuery;
import dev.longboat.api.Note;
import dev.longboat.cli.source.KeySource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the notes of the versions of a key, while these are listed newest first. Confined to the
/// main thread.
///
/// The log has one entry for a change, with the last revision that wrote the key. For an earlier
/// write of the same change, it is read again as of that write.
final class KeyNotes {
    private final KeySource source;
    private final KeyRange key;
    private final Map<Long, Note> known = new HashMap<>();
    private boolean isAtEnd;

    KeyNotes(KeySource source, Key key) {
        this.source = source;
        this.key = KeyRange.only(key);
    }

    Note at(long revision) {
        if (!known.containsKey(revision) && !isAtEnd) {
            known.clear();
            Optional<LogQuery> next = Optional.of(new LogQuery(key, 0, revision, LogQuery.LIMIT_MAX));
            while (next.isPresent() && !known.containsKey(revision)) {
                Optional<LogPage> page = source.log(next.get());
                page.ifPresent(it -> it.entries()
                        .forEach(entry -> known.put(
                                entry.revision(), Note.of(entry.message()).forPerson(entry.onBehalfOf()))));
                next = page.flatMap(LogPage::next);
            }
            isAtEnd = !known.containsKey(revision);
        }
        return known.getOrDefault(revision, Note.NONE);
    }
}
