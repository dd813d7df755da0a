package dev.longboat.mesh;

import dev.longboat.disk.Clock;
import dev.longboat.engine.StoreClock;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// What all parts of a [Mesh] work with. Confined to the thread `mesh`.
///
/// @param envelopes how many have been sent
/// @param isQuarantined whether this epoch has a [SiteQuarantine]
record MeshContext(
        SiteStore site,
        Share share,
        PeerStates peerStates,
        MessageSender sender,
        Clock clock,
        MessageLimits limits,
        AtomicLong envelopes,
        boolean isQuarantined) {
    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
    }

    /// Sends a message with the present watermark. So its updates must have been read before this
    /// call.
    void send(Optional<String> to, Message message) {
        send(to, site.store().revision(), message, false);
    }

    /// @param revision one at which the store held all updates in the message
    /// @param asks whether the receiver is to send a heartbeat soon
    void send(Optional<String> to, long revision, Message message, boolean asks) {
        LinkReport link = new LinkReport(
                peerStates.termsFor(to),
                to.flatMap(peerStates::find).map(it -> it.agreement().refused()).orElse(List.of()),
                StoreClock.of(site.store()).ahead().toMillis(),
                asks,
                isQuarantined);
        Watermark at = new Watermark(site.epoch(), revision);
        sender.send(new Envelope(
                site.name(), to, at, envelopes.incrementAndGet(), clock.wallMillis(), share, link, message));
    }
}
