package dev.longboat.classic;

import dev.longboat.calls.Failure;

/// A command as a [TextFraming] cuts it out of the bytes of a connection. Immutable.
sealed interface TextFrame {
    /// The bytes of one command, without its line end.
    record Command(byte[] bytes) implements TextFrame {}

    /// A command that was dropped while it arrived, because it is too long or there is no memory
    /// for it.
    ///
    /// @param failure what the client is told
    record Dropped(Failure failure) implements TextFrame {}
}
