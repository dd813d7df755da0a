package dev.longboat.access;

import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;

/// Receives callers by what the [Register] has now, however old that is. Safe for concurrent use.
final class LastKnown implements Authenticator {
    private final Register register;
    private final Tokens tokens;
    private final AuditTrail trail;
    private final Clock clock;

    /// The store as somebody may use it who has no right at all.
    private final GuardedStore nobodys;

    /// The store as everybody may use it while nobody needs to log in.
    private final GuardedStore everybodys;

    private volatile boolean needsUsers;

    LastKnown(Store store, Register register, Tokens tokens, AuditTrail trail, Clock clock) {
        this.register = register;
        this.tokens = tokens;
        this.trail = trail;
        this.clock = clock;
        this.nobodys = new GuardedStore(store, Principal.NOBODY);
        this.everybodys = new GuardedStore(store, Principal.EVERYBODY, register.filter(), (_, _) -> {});
    }

    /// Does what [Access#requireUsers] says.
    void requireUsers() {
        needsUsers = true;
    }

    /// Whether [#requireUsers] was called.
    boolean needsUsers() {
        return needsUsers;
    }

    /// Returns what [Access#needsNoLogin] says.
    boolean needsNoLogin() {
        return !needsUsers && !isOn();
    }

    @Override
    public boolean isOn() {
        return isOn(register.known().people());
    }

    /// Whether these users are enforced here. A server that requires users ignores the mark (A8).
    boolean isOn(People people) {
        return people.isAny() && (needsUsers || !people.isSuspended());
    }

    @Override
    public GuardedStore withoutCredentials() {
        UserStores known = register.known();
        if (isOn(known.people())) {
            return known.anonymous();
        }
        return needsUsers ? nobodys : everybodys;
    }

    @Override
    public GuardedStore by(Authorization shown) {
        return isOn() ? tokens.store(shown) : withoutCredentials();
    }

    @Override
    public GuardedStore by(CertifiedUser shown) {
        UserStores known = register.known();
        if (!isOn(known.people())) {
            return withoutCredentials();
        }
        if (known.people().quarantine().filter(mark -> !mark.admits(shown)).isPresent()) {
            throw refused(shown, UserQuarantine.REFUSAL);
        }
        if (clock.wallMillis() > shown.endMillis()) {
            throw refused(
                    shown, "the certificate of the user " + shown.name() + " has expired: connect with a new one");
        }
        if (shown.isIssuerDropped().getAsBoolean()) {
            throw refused(
                    shown,
                    "the certificate of the user " + shown.name()
                            + " is from a CA that has been replaced: connect with a new one");
        }
        if (!known.people().accepts(shown)) {
            throw refused(
                    shown,
                    "the certificates of the user " + shown.name()
                            + " were ended after this one was made: use a new one");
        }
        return known.store(shown.name())
                .orElseThrow(() -> refused(shown, "the certificate is good, but there is no user " + shown.name()));
    }

    private UnauthenticatedException refused(CertifiedUser shown, String why) {
        trail.noteRefusedCertificate(shown.name(), why);
        return new UnauthenticatedException(why);
    }
}
