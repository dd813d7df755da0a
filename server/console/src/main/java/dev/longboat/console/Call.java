package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.web.Answer;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// Answers one call of the API. May block. Safe for concurrent use.
@FunctionalInterface
interface Call {
    /// The headers of a request on which its answer depends.
    String VARYING = "Accept-Encoding, Authorization, Cookie";

    Answer answer(Question question);

    /// Returns a call whose answer changes at any time, or that changes something itself.
    ///
    /// @param document returns what is told
    static Call live(Function<Question, Object> document) {
        return question -> Answers.document(document.apply(question));
    }

    /// Returns a call whose answer depends on the store alone, on this start of the server, and on
    /// who asks. As long as nothing is written, a client that asks again is told to use what it
    /// has, and nothing is read.
    ///
    /// An answer about the past changes too, because it says what is different now, and because the
    /// past can be forgotten. So clients must always ask again.
    ///
    /// @param startMillis when the server started
    /// @param document returns what is told
    static Call stored(long startMillis, Function<Question, Object> document) {
        // What is written from now on may be in the answer, and makes the tag an old one.
        return question -> tagged(startMillis, question, question.store().revision(), () -> document.apply(question));
    }

    /// Answers like a call that is [#stored], with a document that has at least this revision.
    static Answer.Bytes tagged(long startMillis, Question question, long revision, Supplier<Object> document) {
        GuardedStore store = question.store();
        String tag = "\"" + startMillis + "-" + revision + "-" + store.oldestRevision() + "-"
                + store.prefixHorizons().hashCode() + "-" + store.principal().name() + "\"";
        Map<String, String> headers = Map.of("ETag", tag, "Cache-Control", "private, no-cache", "Vary", VARYING);
        return Answers.isHeld(question.request(), tag)
                ? new Answer.Bytes(Answers.NOT_MODIFIED, Answers.JSON, new byte[0], headers)
                : Answers.document(document.get(), headers);
    }
}
