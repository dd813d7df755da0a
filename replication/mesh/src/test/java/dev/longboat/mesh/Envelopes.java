package dev.longboat.mesh;

import java.util.List;
import java.util.Optional;

/// Makes the envelopes of a site with the usual terms. Holds no state.
final class Envelopes {
    private static final LinkReport USUAL = new LinkReport(
            new LinkTerms(true, false, UpdatePublisher.HEARTBEAT_MILLIS, Optional.empty()), List.of(), 0, false, false);

    private Envelopes() {}

    static Envelope of(
            String from,
            Optional<String> to,
            Watermark at,
            long number,
            long wallMillis,
            Share share,
            Message message) {
        return new Envelope(from, to, at, number, wallMillis, share, USUAL, message);
    }
}
