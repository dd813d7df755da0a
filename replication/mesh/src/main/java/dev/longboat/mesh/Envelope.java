package dev.longboat.mesh;

import java.util.Optional;

/// A [Message] from one site to another, or to all of them, with its sender. Immutable.
///
/// @param to empty for all
/// @param at where the sender was when it read what it sends
/// @param number counts the sender's messages within its epoch, from 1
/// @param wallMillis what its clock said
record Envelope(
        String from,
        Optional<String> to,
        Watermark at,
        long number,
        long wallMillis,
        Share share,
        LinkReport link,
        Message message) {
    /// Whether it only says that a direct site exists.
    boolean isHello() {
        return to.isEmpty() && link.terms().isDirect();
    }
}
