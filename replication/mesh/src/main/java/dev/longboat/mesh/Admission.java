package dev.longboat.mesh;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Rank;
import dev.longboat.api.Update;
import dev.longboat.engine.SiteStore;
import dev.longboat.engine.UpdateScan;
import dev.longboat.rows.UpdateTags;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides which updates of another site are merged, and notes those that are refused (ME6). The
/// watermark passes them all the same, so they block no later ones. Confined to the thread `mesh`.
record Admission(SiteStore site, PeerState sender) {
    private static final int KEY_CHARS_SHOWN = 60;

    /// How many updates of a key are searched for one that is sent again.
    private static final int SEARCHED_MAX = 10_000;

    boolean admits(Update update) {
        Optional<SiteGrants> grants = sender.agreement().ours().grants();
        if (grants.isEmpty()) {
            return true;
        }
        if (UpdateTags.isSettlement(update)) {
            return maySettle(grants.get(), update);
        }
        boolean isAllowed = grants.get().allow(sender.name(), update);
        if (!isAllowed) {
            noteRefusal(update);
        }
        return isAllowed;
    }

    /// Whoever may write a key may replace its newest version. To settle a loser is to remove it.
    private boolean maySettle(SiteGrants grants, Update settlement) {
        Rank settled = settlement.rank();
        return grants.admin().contains(settlement.key())
                || (grants.write().contains(settlement.key())
                        && !settled.site().equals(sender.name())
                        && newest(settlement.key())
                                .filter(top -> top.site().equals(settled.site()) && top.stampMs() >= settled.stampMs())
                                .isPresent());
    }

    private Optional<Rank> newest(Key key) {
        try {
            return SiteStore.newest(site.store(), key).map(Update::rank);
        } catch (CorruptionException _) { // It must not hold up the updates of other keys.
            return Optional.empty();
        }
    }

    /// An earlier release sends back what it has got from here, which is not worth a word.
    private void noteRefusal(Update update) {
        Agreement agreement = sender.agreement();
        String text = update.key().toString().replaceAll("\\p{Cntrl}", "?");
        String shown = text.codePointCount(0, text.length()) > KEY_CHARS_SHOWN
                ? text.substring(0, text.offsetByCodePoints(0, KEY_CHARS_SHOWN)) + "..."
                : text;
        if (agreement.refused().size() < Agreement.REFUSED_MAX
                && !agreement.refused().contains(shown)
                && (agreement.theirs().level() != LinkTerms.Level.EARLIER || SiteGrants.isMadeAt(sender.name(), update))
                && !isHeld(update)) {
            sender.agree(agreement.refusing(Stream.concat(agreement.refused().stream(), Stream.of(shown))
                    .toList()));
        }
    }

    /// Whether this site has an update already, from a time when it was allowed.
    private boolean isHeld(Update update) {
        try (UpdateScan scan = site.scan(KeyRange.only(update.key()))) {
            return Stream.generate(scan::next)
                    .limit(SEARCHED_MAX)
                    .takeWhile(Optional::isPresent)
                    .map(held -> held.orElseThrow().update())
                    .anyMatch(
                            held -> held.kind() == update.kind() && held.rank().equals(update.rank()));
        }
    }
}
