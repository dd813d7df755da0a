package dev.longboat.access;

import dev.longboat.api.KeyRange;
import java.nio.charset.StandardCharsets;

/// Thrown when a caller may not do what they ask for. Nothing was done. The message does not tell
/// whether any key exists.
public final class DeniedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean anonymous;

    private DeniedException(Principal principal, String what) {
        super(
                principal.name().isEmpty()
                        ? (principal.equals(UserQuarantine.STRANGER)
                                ? UserQuarantine.REFUSAL
                                : "this needs credentials: log in, or send a token")
                        : "the user " + principal.name() + " may not " + what,
                null,
                false,
                false);
        this.anonymous = principal.name().isEmpty();
    }

    /// Makes the refusal of what nobody may do, so that a login would not help.
    DeniedException(String why) {
        super(why, null, false, false);
        this.anonymous = false;
    }

    /// Returns the exception for a right that is missing on some keys.
    static DeniedException on(Principal principal, Right right, KeyRange keys) {
        return new DeniedException(principal, right.verb() + " " + named(keys));
    }

    private static String named(KeyRange keys) {
        if (keys.equals(KeyRange.all())) {
            return "all keys";
        }
        if (keys.equals(KeyRange.prefix(keys.first()))) {
            return "all keys that begin with " + new String(keys.first(), StandardCharsets.UTF_8);
        }
        return keys.single().map(key -> "the key " + key).orElseGet(() -> "all keys in " + keys);
    }

    /// Returns the exception for something that needs a right on all keys.
    static DeniedException to(Principal principal, String what) {
        return new DeniedException(principal, what);
    }

    /// Whether the caller has shown no credentials at all.
    public boolean isAnonymous() {
        return anonymous;
    }
}
