package dev.longboat.calls;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.internal.Conflict;
import dev.longboat.api.internal.Rank;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.BroughtBack;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resolves conflicts between sites for a caller of any protocol. Immutable; holds no state.
public final class ConflictResolution {
    private ConflictResolution() {}

    /// Puts the value of a version that is in a conflict again. Blocks until that is durable.
    ///
    /// @param stampMs tells apart the versions that one site has in a conflict, as after restores
    public static BroughtBack bringBack(GuardedStore store, BringBackRequest request, OptionalLong stampMs) {
        long ordinal = Numbers.notNegative("ordinal", request.getOrdinal());
        Key key = Keys.of(request.getKey());
        Predicate<Rank> fits = rank -> rank.site().equals(request.getSite())
                && (ordinal == 0 || rank.ordinal() == ordinal)
                && stampMs.orElse(rank.stampMs()) == rank.stampMs();
        KeyVersion made = store.bringBack(key, fits)
                .orElseThrow(() -> new RefusedException(ErrorReason.SITE_REFUSED, whyNone(store, key)));
        return BroughtBack.newBuilder()
                .setRevision(made.revision())
                .setOrdinal(made.ordinal())
                .build();
    }

    private static String whyNone(GuardedStore store, Key key) {
        List<Conflict> newest = new ArrayList<>();
        store.conflicts(KeyRange.only(key), conflict -> {
            newest.add(conflict);
            return false;
        });
        if (newest.isEmpty()) {
            return "the key has no conflict";
        }
        Conflict conflict = newest.getFirst();
        Stream<String> sites =
                conflict.rivals().stream().map(rival -> rival.rank().site());
        return "the key has no such version in a conflict; its newest conflict has the ordinal " + conflict.ordinal()
                + ", and versions of " + sites.distinct().collect(Collectors.joining(" and "));
    }
}
