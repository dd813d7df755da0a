package dev.longboat.mesh;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.api.View;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.Snapshot;
import java.util.Map;
import java.util.function.Consumer;

/// Gets back from confined sites what a restored hub has lost (ME3). Updates carry no signature of
/// their origin, so a shop could forge them. An operator must therefore vouch for each shop, which
/// puts the key `m/recover/NAME`. The [Admission] then believes that shop for one comparison, after
/// which the key is deleted. Confined to the thread `mesh`.
record LostWrites(MeshContext context) {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.mesh");

    static Key keyOf(String site) {
        return Key.of(Keyspace.SITES, "m/recover/" + site);
    }

    /// Begins and ends the comparisons that have been asked for.
    ///
    /// @param compare lets a link begin anew
    void step(Consumer<PeerState> compare) {
        for (PeerState shop : context.peerStates().all()) {
            if (shop.isVouchedFor() && shop.has().isPresent()) {
                end(shop, compare);
            } else if (!shop.isVouchedFor() && isAskedFor(shop)) {
                compare.accept(shop);
                shop.vouchFor(true);
            }
        }
    }

    private boolean isAskedFor(PeerState shop) {
        try (Snapshot now = context.site().store().localSnapshot(View.NEWEST)) {
            return now.get(keyOf(shop.name())).isPresent();
        }
    }

    /// Other shops may have held the same writes, so their refusals are found anew.
    private void end(PeerState shop, Consumer<PeerState> compare) {
        context.peerStates().all().stream()
                .filter(other ->
                        !other.isVouchedFor() && !other.agreement().refused().isEmpty())
                .forEach(compare);
        context.peerStates().saveWith(Transaction.of(Operation.delete(keyOf(shop.name()))), Map.of());
        shop.vouchFor(false);
        LOGGER.log(System.Logger.Level.INFO, "this site has recovered what {0} held of its lost writes", shop.name());
    }
}
