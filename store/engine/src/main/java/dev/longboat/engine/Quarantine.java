package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Order;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.engine.internal.base.Failures;
import dev.longboat.engine.internal.core.SiteEpochs;
import dev.longboat.engine.internal.read.SiteKeyHistory;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.engine.internal.shared.Features;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Marks a salvaged store, whose rows about users or sites may be missing, outdated or back from a
/// deletion. The marks are ordinary keys, so they reach every backup and every node. The modules
/// `access` and `mesh` obey and remove them; see `docs/formats/access.md` and `sites.md`.
/// Immutable.
final class Quarantine {
    /// What the operator must do about the users.
    static final String USERS_ADVICE = """
            Users and roles may be lost or outdated. All tokens have ended, and only root can log in, with a new
            password: the server makes one at its next start, or takes that of --root-password-file. Then run:
              lbclient login root
              lbclient user list
              lbclient role list
              lbclient user confirm        # lets the others in, once you have corrected them
            If the store never had users, open it to everybody again, at a server without --root-password-file:
              lbclient auth disable && lbclient user remove root && lbclient logout""";

    /// What the operator must do about the site.
    static final String SITE_ADVICE = """
            If this store is a site's, start it with --site as before. It fetches what the other sites have, and
            publishes nothing until you tell it to:
              lbclient site status         # says if a site must be introduced again
              lbclient site list           # check the trusted sites and their grants
              lbclient site publish""";

    private static final Key USERS_MARK = Key.of(Keyspace.ACCESS, "who/quarantine");
    private static final Key LAST_CHANGE = Key.of(Keyspace.ACCESS, "who/changes");
    private static final Key ROOT = Key.of(Keyspace.ACCESS, "who/user/root");
    private static final KeyRange TOKENS = KeyRange.prefix(Keyspace.ACCESS, "who/token/");

    private Quarantine() {}

    /// Marks a store that nobody else uses yet. Earlier releases refuse it afterwards.
    ///
    /// @param users whether the loss could touch users, roles or tokens
    /// @param site whether anything was lost, and the store is or may be that of a site
    static void impose(Store store, boolean users, boolean site) {
        if (users || site) {
            try {
                store.parts.manifest().require(Features.QUARANTINE.bits());
            } catch (IOException e) {
                throw Failures.ofOpen(e);
            }
        }
        if (users) {
            imposeOnUsers(store);
        }
        if (site) {
            imposeOnSite(store);
        }
    }

    /// The mark takes over the hash of root's password, so that it is not accepted as a new one.
    private static void imposeOnUsers(Store store) {
        String formerPasswords = Stream.of(USERS_MARK, ROOT)
                .flatMap(key -> store.get(key).stream())
                .flatMap(pair -> pair.value().text().lines())
                .filter(line -> line.startsWith("password "))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        store.sweep(TOKENS, new Sweep.Purge());
        store.commit(Transaction.of(put(USERS_MARK, formerPasswords), put(ROOT, "role root\n"), put(LAST_CHANGE, "")));
    }

    /// No watermark of this site or at this site is true any more, so its epochs are disowned. The
    /// row of the present epoch may be lost or outdated, and a new epoch replaces it.
    private static void imposeOnSite(Store store) {
        store.commit(Transaction.of(put(SiteKeys.QUARANTINE, ""), put(SiteKeys.DISOWNED, "")));
        SiteEpochs.nameOf(store)
                .or(() -> nameInEpochs(store))
                .ifPresent(name -> SiteEpochs.begin(store, store.core(), name));
    }

    private static Optional<String> nameInEpochs(Store store) {
        try (Snapshot now = store.snapshot();
                KeyCursor epochs = now.keys(SiteKeys.EPOCHS, Order.ASCENDING)) {
            return epochs.next()
                    ? Optional.of(SiteKeyHistory.Epoch.of(epochs.current()).site())
                    : Optional.empty();
        }
    }

    private static Operation put(Key key, String text) {
        return new Operation.Put(key, NewValue.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
