package dev.longboat.api;

import dev.longboat.api.internal.Utf8;

/// What a write says about itself: why it is made, for whom, and to which change it belongs. A
/// *change* is one or several revisions, and has the number of the first. The [log][LogEntry] shows
/// the note for as long as the store has the history of the change. Immutable.
///
/// ```java
/// store.commit(Transaction.of(Operation.delete("flag/beta")).noting(Note.of("ends the trial")));
/// ```
///
/// @param message why the change is made, at most [#MESSAGE_BYTES_MAX] bytes; may be empty
/// @param onBehalfOf the person for whom a service acts, at most 255 bytes; may be empty. Nobody
///     checks this name, so the log shows it beside the authenticated author
/// @param change 0 for a revision that stands alone; see [#opening] and [#continuing]
public record Note(String message, String onBehalfOf, long change) {
    /// The longest message, in bytes of UTF-8.
    public static final int MESSAGE_BYTES_MAX = 1024;

    private static final long OPENS = -1;

    /// Says nothing, and takes no room.
    public static final Note NONE = new Note("", "", 0);

    public Note {
        requireShort("a message", message, MESSAGE_BYTES_MAX);
        requireShort("the name of a person", onBehalfOf, Transaction.AUTHOR_BYTES_MAX);
        if (change < OPENS) {
            throw InvalidRequestException.outOfRange("there is no change " + change);
        }
    }

    private static void requireShort(String what, String text, int bytesMax) {
        if (text.length() > bytesMax || Utf8.encode(text).length > bytesMax) {
            throw InvalidRequestException.outOfRange(what + " has at most " + bytesMax + " bytes");
        }
    }

    /// Returns a note with a message.
    public static Note of(String message) {
        return new Note(message, "", 0);
    }

    /// Returns this note with the name of the person for whom the change is made.
    public Note forPerson(String name) {
        return new Note(message, name, change);
    }

    /// Returns this note for the first revision of a change that others will continue.
    public Note opening() {
        return change == 0 ? new Note(message, onBehalfOf, OPENS) : this;
    }

    /// Returns this note for a later revision of a change. Only the author who has opened a change
    /// can continue it. If the store has no note of that change, the revision opens a new one.
    public Note continuing(long number) {
        return new Note(message, onBehalfOf, number);
    }

    /// Whether it has a message or a name.
    public boolean hasText() {
        return !message.isEmpty() || !onBehalfOf.isEmpty();
    }

    /// Whether it is [#NONE].
    public boolean isEmpty() {
        return change == 0 && !hasText();
    }
}
