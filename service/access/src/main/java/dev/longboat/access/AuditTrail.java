package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.Operation;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// The newest events that are not changes of keys, in the store itself and in the log. What
/// administrators do is kept apart from what others can bring about as often as they like, so
/// nobody else can push it out.
///
/// Nobody waits for the disk: if events come faster than they can be stored, some are only counted.
/// So are most of those that somebody can cause without end. Safe for concurrent use.
final class AuditTrail {
    static final Duration PAUSE = Duration.ofSeconds(10);

    private static final int LOGINS_AT_ONCE = 20;
    private static final int UNDER_WAY_MAX = 100;
    private static final int TEXT_MAX = 300;
    private static final System.Logger LOGGER = System.getLogger(AuditTrail.class.getName());

    private final Store store;
    private final Clock clock;
    private final AuditRing ofAdministrators;
    private final AuditRing ofOthers;
    private final AuditRing ofTokens;

    /// How often events are stored that somebody can cause without end.
    private final Map<String, RateLimiter> limits;

    private final Semaphore free = new Semaphore(UNDER_WAY_MAX);

    /// How many events were not stored since the last one that was.
    private final AtomicLong leftOut = new AtomicLong();

    AuditTrail(Store store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.ofAdministrators = new AuditRing(store, "admin");
        this.ofOthers = new AuditRing(store, "other");
        this.ofTokens = new AuditRing(store, "token");
        RateLimiter one = new RateLimiter(clock, 1, PAUSE);
        RateLimiter logins = new RateLimiter(clock, LOGINS_AT_ONCE, PAUSE);
        this.limits = Map.of("login", logins, "login-failed", one, "token-refused", one, "refused", one, "sweep", one);
    }

    /// Notes what somebody did who is logged in.
    void note(Principal by, String what, String detail) {
        note(by, "", what, detail);
    }

    /// Notes that somebody has logged in.
    void noteLogin(Principal by, Origin from, String token) {
        note(by, from.address(), "login", "token " + token);
    }

    /// Notes what somebody did, and from which address.
    void note(Principal by, String address, String what, String detail) {
        AuditRing ring = by.rights().allowOnAll(Right.ADMIN) ? ofAdministrators : ofOthers;
        note(ring, what + " " + by.name(), by.name(), address, what, detail);
    }

    /// Notes that somebody has tried to log in.
    void noteFailedLogin(String user, Origin from) {
        String what = "login-failed";
        note(ofOthers, what, user, from.address(), what, "the name or the password is wrong");
    }

    /// Notes that somebody has shown a certificate that logs nobody in any more.
    void noteRefusedCertificate(String user, String why) {
        note(ofOthers, "certificate", user, "", "login-failed", why);
    }

    /// Notes that somebody has shown a token that admits nobody.
    void noteRefusedToken(String user, String why) {
        String what = "token-refused";
        note(ofOthers, what, user, "", what, why);
    }

    /// Notes that a token is in use. [TokenUses] limits how often.
    ///
    /// @param along what is committed together with the event
    CompletableFuture<Commit> noteTokenUse(Token token, Operation along) {
        return ofTokens.add(logged(token.user(), "", "token-used", "token " + token.id()), along);
    }

    /// @param cause who or what can bring this about without end
    private void note(AuditRing ring, String cause, String user, String address, String what, String detail) {
        RateLimiter limit = limits.get(what);
        if ((limit != null && !limit.tryUse(cause)) || !free.tryAcquire()) {
            leftOut.incrementAndGet();
            return;
        }
        long lost = leftOut.getAndSet(0);
        String more = lost == 0 ? detail : detail + " (" + lost + " events before this one were not stored)";
        var _ = ring.add(logged(user, address, what, more)).whenComplete((_, failure) -> {
            free.release();
            if (failure != null) {
                leftOut.addAndGet(lost + 1);
            }
        });
    }

    /// Writes an event to the log, and returns it as it is stored.
    private Fields logged(String user, String address, String what, String detail) {
        LOGGER.log(
                System.Logger.Level.INFO,
                () -> "audit: " + shown(what) + " by '" + shown(user) + "' from '" + shown(address) + "': "
                        + shown(detail));
        return Fields.NONE
                .with("time", clock.wallMillis())
                .with("user", shown(user))
                .with("address", shown(address))
                .with("what", shown(what))
                .with("detail", shown(detail));
    }

    /// Returns a text without what could confuse a log, and not too long.
    private static String shown(String text) {
        String line = text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
        return line.replaceAll("\\p{Cntrl}", " ");
    }

    /// Returns events, newest first. May block on disk.
    ///
    /// @param before only events with a lower id are returned
    List<AuditEvent> read(long before, int limit) {
        try (Snapshot snapshot = store.snapshot()) {
            return Stream.of(ofAdministrators, ofOthers, ofTokens)
                    .flatMap(ring -> ring.read(snapshot, before, limit).stream())
                    .sorted(Comparator.comparingLong(AuditEvent::id).reversed())
                    .limit(limit)
                    .toList();
        }
    }
}
