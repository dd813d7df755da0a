package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.api.LeftAlone;
import dev.longboat.api.LeftKey;
import java.util.Optional;

/// The keys that an undo or a revert does not bring back, in a document: how many there are for
/// each [LeftKey.Reason], and the first of them. Immutable.
record ShownLeftAlone(long changed, long lost, long leased, long expired, Rows keys) {
    /// @param revision that of the later change
    /// @param by who has made it
    private record Named(@JsonUnwrapped KeyName name, String reason, Optional<Long> revision, Optional<String> by) {
        static Named of(LeftKey left) {
            return new Named(
                    KeyName.of(left.key()),
                    Json.word(left.reason()),
                    Json.ifNotZero(left.revision()),
                    Json.ifText(left.author()));
        }
    }

    /// Returns the field `left_alone`, which is missing if every key returns.
    static Optional<ShownLeftAlone> of(LeftAlone left) {
        Rows keys = Rows.few(left.named().stream().map(Named::of));
        return Optional.of(new ShownLeftAlone(left.changed(), left.lost(), left.leased(), left.expired(), keys))
                .filter(_ -> left.total() > 0);
    }
}
