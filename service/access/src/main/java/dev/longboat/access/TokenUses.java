package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.shared.Caller;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Knows when each token was last used, and tells the audit trail of uses and refusals. A node
/// stores one use and one refusal of a token an hour, so that calls do not become writes. Safe for
/// concurrent use.
final class TokenUses {
    static final Duration PAUSE = Duration.ofHours(1);
    private static final long PAUSE_MILLIS = PAUSE.toMillis();
    private static final long PRECISION_MILLIS = 1000;

    private final Store store;
    private final AuditTrail trail;
    private final RateLimiter refusals;
    private final Caller caller = Caller.accounted();

    /// What this node knows of the use of one token, in milliseconds since 1970. Safe for
    /// concurrent use.
    static final class Use {
        private final AtomicLong stored;
        private volatile long last;

        /// @param loginMillis the time of the login that has made the token, which is its first
        ///     use and is in the trail already; 0 for the token of a program
        Use(long loginMillis) {
            this.stored = new AtomicLong(loginMillis);
            this.last = loginMillis;
        }

        long lastMillis() {
            return last;
        }
    }

    TokenUses(Store store, AuditTrail trail, Clock clock) {
        this.store = store;
        this.trail = trail;
        this.refusals = new RateLimiter(clock, 1, PAUSE);
    }

    /// Notes that a token has admitted a call. Most calls only read two fields here. Never blocks.
    void used(StoredToken token, long nowMillis) {
        Use use = token.use();
        if (Math.abs(nowMillis - use.last) < PRECISION_MILLIS) {
            return;
        }
        use.last = nowMillis;
        long stored = use.stored.get();
        if (Math.abs(nowMillis - stored) >= PAUSE_MILLIS && mayStore() && use.stored.compareAndSet(stored, nowMillis)) {
            Key key = AccessKeys.use(token.key());
            byte[] row = Fields.NONE
                    .with("id", token.about().id())
                    .with("time", nowMillis)
                    .encode();
            Transaction dropOlder = Transaction.of(new Operation.Trim(KeyRange.only(key), 1));
            var _ = trail.noteTokenUse(token.about(), new Operation.Put(key, NewValue.of(row)))
                    .thenCompose(_ -> store.core().commitAsync(dropOlder, caller));
        }
    }

    /// Notes that a token has admitted nobody. Never blocks.
    ///
    /// @param user whose token it is; empty if that is not known
    void refused(Authorization shown, String user, String why) {
        String name = shown.tokenId().map(id -> "the token " + id).orElse("the token");
        if (mayStore() && refusals.tryUse(name)) {
            trail.noteRefusedToken(user, name + " " + why);
        }
    }

    /// Whether every node knows these rows, which share the feature of notes.
    private boolean mayStore() {
        return store.core().parts().keepsNotes();
    }

    /// Returns the last use that any node has stored, by the id of the token. May block on disk.
    Map<String, Long> stored() {
        Map<String, Long> uses = new HashMap<>();
        try (Snapshot snapshot = store.snapshot()) {
            Found.of(snapshot, AccessKeys.USES, row -> Fields.decode(row.value().text()))
                    .all()
                    .forEach(fields -> uses.put(fields.text("id"), fields.number("time")));
        }
        return uses;
    }
}
