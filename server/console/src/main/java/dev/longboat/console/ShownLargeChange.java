package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.internal.LargeChange;
import java.util.Optional;

/// A change of many keys, in a document. Immutable.
///
/// @param folder the innermost folder that has all the keys
/// @param keys how many there are
/// @param deleted how many of them were deleted
record ShownLargeChange(
        long revision,
        long stampMs,
        Optional<String> by,
        @JsonUnwrapped PrefixName folder,
        long keys,
        long deleted) {
    static ShownLargeChange of(LargeChange change) {
        return new ShownLargeChange(
                change.revision(),
                change.stampMs(),
                Json.ifText(change.author()),
                PrefixName.folderOf(change.keys().first()),
                change.puts() + change.deletes(),
                change.deletes());
    }
}
