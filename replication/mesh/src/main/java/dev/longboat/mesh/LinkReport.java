package dev.longboat.mesh;

import java.util.List;

/// What each message says about the link on which it travels. Immutable.
///
/// @param refused some keys whose updates the sender has refused from the receiver
/// @param storeAheadMillis how far the sender's last commit is ahead of its clock
/// @param asks whether the sender wants a heartbeat soon
/// @param isQuarantined whether the sender sends no updates; see [SiteQuarantine]
record LinkReport(LinkTerms terms, List<String> refused, long storeAheadMillis, boolean asks, boolean isQuarantined) {
    static final LinkReport NONE = new LinkReport(LinkTerms.NONE, List.of(), 0, false, false);
}
