package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.internal.Keyspace;

/// The keys under which a store keeps what is known about its users. All of them lie in the
/// keyspace `ACCESS`. They are part of the format in `docs/formats/access.md`. Immutable.
///
/// | key | what it has |
/// |---|---|
/// | `who/changes` | the [LastChange] of users or roles |
/// | `who/quarantine` | the [QuarantineMark] of a salvaged store |
/// | `who/user/NAME` | a user |
/// | `who/role/NAME` | a role |
/// | `who/token/USER/SLOT` | a token of a user |
/// | `who/certificates/NAME` | when the certificates of a user were ended |
/// | `who/alarm/NAME` | nothing; one of the [Alarms] is raised |
/// | `audit/KIND/SLOT` | an event |
/// | `used/USER/SLOT` | when the token in that slot was last used |
///
/// Tokens and events come and go, and a store remembers for ever that a key has existed. So they
/// take numbered slots, which are used again.
final class AccessKeys {
    static final KeyRange WHO = range("who/");
    static final KeyRange USERS = range("who/user/");
    static final KeyRange ROLES = range("who/role/");
    static final KeyRange TOKENS = range("who/token/");
    static final KeyRange CERTIFICATES = range("who/certificates/");
    static final KeyRange ALARMS = range("who/alarm/");
    static final KeyRange USES = range("used/");
    static final Key QUARANTINE = key("who/quarantine");
    static final Key CHANGES = key("who/changes");

    private AccessKeys() {}

    static Key user(String name) {
        return key("who/user/" + name);
    }

    static Key role(String name) {
        return key("who/role/" + name);
    }

    static KeyRange tokens(String user) {
        return range("who/token/" + user + "/");
    }

    static Key token(String user, int slot) {
        return key("who/token/" + user + "/" + slot);
    }

    /// Returns the key for the last use of the token that has this key.
    static Key use(Key token) {
        return key("used/" + token.text().substring("who/token/".length()));
    }

    static Key certificates(String user) {
        return key("who/certificates/" + user);
    }

    static Key alarm(String name) {
        return key("who/alarm/" + name);
    }

    static KeyRange events(String kind) {
        return range("audit/" + kind + "/");
    }

    static Key event(String kind, int slot) {
        return key("audit/" + kind + "/" + slot);
    }

    /// Returns what follows the last slash of a key.
    static String name(Key key) {
        String text = key.text();
        return text.substring(text.lastIndexOf('/') + 1);
    }

    private static KeyRange range(String prefix) {
        return KeyRange.prefix(Keyspace.ACCESS, prefix);
    }

    private static Key key(String text) {
        return Key.of(Keyspace.ACCESS, text);
    }
}
