package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import java.util.Collection;

/// A token as the store keeps it: without the token itself, but with its hash. Safe for
/// concurrent use.
///
/// @param key the key under which it is stored
/// @param revision the revision at which it was stored
/// @param hash the hash of the token; see [Secrets#hash]
/// @param userRevision the revision at which its user was made
/// @param login whether the user got it for their password
/// @param use when this node has seen it
record StoredToken(
        Key key, long revision, String hash, long userRevision, boolean login, Token about, TokenUses.Use use) {
    private static final int ID_CHARACTERS = 16;

    static StoredToken of(KeyValue stored) {
        Fields fields = Fields.decode(stored.value().text());
        String hash = fields.text("hash");
        boolean isLogin = fields.first("login").isPresent();
        long created = fields.number("created");
        Token about =
                new Token(idOf(hash), fields.text("user"), fields.text("note"), created, fields.number("expires"));
        TokenUses.Use use = new TokenUses.Use(isLogin ? created : 0);
        return new StoredToken(
                stored.key(), stored.version().revision(), hash, fields.number("user-revision"), isLogin, about, use);
    }

    /// The id of a token is the beginning of its hash.
    static String idOf(String hash) {
        return hash.substring(0, Math.min(ID_CHARACTERS, hash.length()));
    }

    static byte[] encode(String hash, StoredUser user, boolean login, Token about) {
        Fields fields = Fields.NONE
                .with("hash", hash)
                .with("user", about.user())
                .with("user-revision", user.createRevision())
                .with("created", about.createdMillis())
                .with("expires", about.expiresMillis())
                .with("note", about.note());
        return (login ? fields.with("login", "yes") : fields).encode();
    }

    boolean isExpired(long nowMillis) {
        return about.expiresMillis() != 0 && nowMillis >= about.expiresMillis();
    }

    /// Returns the first slot of a user that is not taken.
    static Key freeSlot(String user, Collection<Key> taken) {
        int slot = 0;
        while (taken.contains(AccessKeys.token(user, slot))) {
            slot++;
        }
        return AccessKeys.token(user, slot);
    }
}
