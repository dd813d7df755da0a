package dev.longboat.engine.internal.read;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;

/// A [KeyCursor] that can also stop at keys of which it shows nothing, so that its user can limit
/// the work of one call. Confined to one thread at a time.
public interface SteppingCursor extends KeyCursor {
    /// Moves to the next key that has to be looked at, whether or not a version of it is shown.
    ///
    /// @return false when no key is left
    boolean look();

    /// Whether a version of the key at the cursor is shown.
    boolean isShown();

    /// The key at the cursor.
    Key key();

    /// The length of the value at the cursor, which must show one.
    long valueBytes();

    @Override
    default boolean next() {
        while (look()) {
            if (isShown()) {
                return true;
            }
        }
        return false;
    }
}
