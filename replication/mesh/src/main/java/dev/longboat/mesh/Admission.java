package dev.longboat.mesh;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.engine.internal.site.UpdateScan;
import dev.longboat.rows.UpdateTags;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides which updates of another site are merged, and notes those that are refused (ME6). The
/// watermark passes them all the same, so they block no later ones. Confined to the thread `mesh`.
record Admission(SiteStore site, PeerState sender) {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");
    private static final int KEY_CHARS_SHOWN = 60;

    /// How many refusals of one link are logged, so that no site can fill the log.
    private static final int LOGGED_MAX = 1000;

    /// How many updates of a key are searched for one that is sent again.
    private static final int SEARCHED_MAX = 10_000;

    /// Returns the parts that may be merged. A refused removal takes its settlements with it.
    List<UpdatePart> admitted(List<UpdatePart> parts) {
        if (sender.grants().isEmpty()) {
            return parts;
        }
        record Change(Key key, long revision) {}
        Function<UpdatePart, Change> change = part -> new Change(part.update().key(), part.revision());
        Map<Boolean, List<UpdatePart>> byVerdict =
                parts.stream().collect(Collectors.partitioningBy(it -> admits(it.update())));
        Set<Change> refused = byVerdict.getOrDefault(false, List.of()).stream()
                .filter(it -> !UpdateTags.isNote(it.update()))
                .map(change)
                .collect(Collectors.toSet());
        return byVerdict.getOrDefault(true, List.of()).stream()
                .filter(it -> !UpdateTags.isSettlement(it.update()) || !refused.contains(change.apply(it)))
                .toList();
    }

    private boolean admits(Update update) {
        SiteGrants grants = sender.grants().orElseThrow();
        boolean isBelieved = sender.isVouchedFor() && sender.has().isEmpty() && isReadable(update);
        if (UpdateTags.isSettlement(update)) {
            return isBelieved || maySettle(grants, update);
        }
        boolean isAllowed =
                grants.allow(sender.name(), update) || (isBelieved && !SiteGrants.isMadeAt(sender.name(), update));
        if (!isAllowed) {
            noteRefusal(update);
        }
        return isAllowed;
    }

    private boolean isReadable(Update update) {
        return sender.grants().orElseThrow().read().contains(update.key());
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

    private void noteRefusal(Update update) {
        if (!sender.agreement().holdsLostWrites()
                && SiteGrants.isMadeAt(site.name(), update)
                && isReadable(update)
                && isNews(update)) {
            sender.agree(sender.agreement().refusing(sender.agreement().refused(), true));
        }
        Agreement agreement = sender.agreement();
        String text = update.key().toString().replaceAll("\\p{Cntrl}", "?");
        String shown = text.codePointCount(0, text.length()) > KEY_CHARS_SHOWN
                ? text.substring(0, text.offsetByCodePoints(0, KEY_CHARS_SHOWN)) + "..."
                : text;
        String kind = update.kind() == Update.Kind.TRIM
                ? "trim or purge"
                : update.kind().name().toLowerCase(Locale.ROOT);
        String what = kind + " of " + shown;
        if (sender.loggedRefusals().size() == LOGGED_MAX
                || sender.loggedRefusals().contains(what)
                || !isNews(update)) {
            return;
        }
        sender.loggedRefusals().add(what);
        LOGGER.log(System.Logger.Level.WARNING, "refused from {0}, as beyond its grants: {1}", sender.name(), what);
        if (agreement.refused().size() < Agreement.REFUSED_MAX
                && !agreement.refused().contains(shown)) {
            List<String> keys = Stream.concat(agreement.refused().stream(), Stream.of(shown))
                    .toList();
            sender.agree(agreement.refusing(keys, agreement.holdsLostWrites()));
        }
    }

    /// A comparison also brings what was allowed earlier, and what the sender has got from here.
    /// The latter matters if this site has lost it by a restore, because it then wins at the
    /// sender.
    private boolean isNews(Update update) {
        Key key = update.key();
        Rank rank = update.rank();
        if (SiteGrants.isMadeAt(sender.name(), update)) {
            return !holds(
                    key, held -> held.kind() == update.kind() && held.rank().equals(rank));
        }
        if (update.kind() == Update.Kind.ERASE && newest(key).equals(Optional.of(rank))) {
            return true;
        }
        boolean isReprise = update.author().startsWith("version ");
        return !isReprise
                && newest(key).stream().allMatch(rank::beats)
                && !holds(key, held -> !UpdateTags.isSettlement(held) && !rank.beats(held.rank()));
    }

    private boolean holds(Key key, Predicate<Update> test) {
        try (UpdateScan scan = site.scan(KeyRange.only(key))) {
            return Stream.generate(scan::next)
                    .limit(SEARCHED_MAX)
                    .takeWhile(Optional::isPresent)
                    .map(held -> held.orElseThrow().update())
                    .anyMatch(test);
        }
    }
}
