package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/// Makes, finds and revokes tokens. A user has at most [#OF_A_USER_MAX] of them, and one login more
/// if all are for programs. One that has expired is removed only when its place is needed, because
/// the clock may be wrong. If none has expired, a login takes the place of the oldest login, so
/// that the user can always log in. Safe for concurrent use.
final class Tokens {
    static final int OF_A_USER_MAX = 200;
    static final String WRONG_PASSWORD = "the name or the password is wrong";
    private static final int NOTE_BYTES_MAX = 200;
    private static final long LOGIN_MILLIS = Duration.ofDays(30).toMillis();
    private static final long TTL_MILLIS_MAX = Duration.ofDays(36_500).toMillis();

    private final Store store;
    private final Register register;
    private final Clock clock;
    private final Secrets secrets;
    private final TokenUses uses;

    Tokens(Store store, Register register, Clock clock, Secrets secrets) {
        this.store = store;
        this.register = register;
        this.clock = clock;
        this.secrets = secrets;
        this.uses = new TokenUses(store, register.trail(), clock);
    }

    /// Returns the store for the owner of a token. Never blocks.
    GuardedStore store(Authorization shown) {
        long now = clock.wallMillis();
        Optional<StoredToken> token = register.token(shown.hash());
        Optional<GuardedStore> admitted =
                token.filter(found -> !found.isExpired(now)).flatMap(register.known()::store);
        if (token.isPresent() && admitted.isPresent()) {
            uses.used(token.get(), now);
            return admitted.get();
        }
        uses.refused(
                shown,
                token.map(found -> found.about().user()).orElse(""),
                token.map(found -> found.isExpired(now) ? "has expired" : "is of a user who is not admitted")
                        .orElse("is wrong or was revoked"));
        throw register.known().people().refusal("the token is wrong, has expired or was revoked");
    }

    /// Does what [Access#lastUses] says.
    Map<String, Long> lastUses() {
        Map<String, Long> known = uses.stored();
        register.tokens().stream()
                .filter(token -> token.use().lastMillis() > 0)
                .forEach(token -> known.merge(token.about().id(), token.use().lastMillis(), Math::max));
        return known;
    }

    /// Returns when a token expires that is good for some time; 0 for never.
    long expires(long ttlMillis) {
        if (ttlMillis < 0 || ttlMillis > TTL_MILLIS_MAX) {
            throw RefusedChangeException.invalid(
                    "a token is good for up to " + TTL_MILLIS_MAX + " ms, not " + ttlMillis);
        }
        return ttlMillis == 0 ? 0 : clock.wallMillis() + ttlMillis;
    }

    /// Returns when the token of a login expires.
    long loginExpires(long ttlMillis) {
        return expires(ttlMillis == 0 ? LOGIN_MILLIS : ttlMillis);
    }

    /// Returns a user who is to get a token.
    StoredUser owner(String name) {
        return register.known().people().user(name).orElseThrow(() -> noUser(name));
    }

    private static RefusedChangeException noUser(String name) {
        return RefusedChangeException.notFound("there is no user '" + name + "'");
    }

    Committed<CreatedToken> create(String author, StoredUser owner, String note, long expiresMillis, boolean login) {
        if (note.getBytes(StandardCharsets.UTF_8).length > NOTE_BYTES_MAX) {
            throw RefusedChangeException.invalid("the note of a token has at most " + NOTE_BYTES_MAX + " bytes");
        }
        String name = owner.name();
        String token = secrets.token();
        String hash = Secrets.hash(token);
        Token about = new Token(StoredToken.idOf(hash), name, note, clock.wallMillis(), expiresMillis);
        Set<Key> unusable = new HashSet<>();
        while (true) {
            List<StoredToken> held = read(AccessKeys.tokens(name));
            Optional<StoredToken> leaving = leaving(held, login);
            if (leaving.isPresent()) {
                register.await(remove(author, leaving.get()).storeRevision());
                continue;
            }
            held.stream().map(StoredToken::key).forEach(unusable::add);
            Key key = StoredToken.freeSlot(name, unusable);
            unusable.add(key); // If this fails, somebody else has taken the slot, or what it had is damaged.
            Condition isSame = login ? hasSamePassword(owner) : exists(owner);
            OptionalLong revision = put(author, name, isSame, key, StoredToken.encode(hash, owner, login, about));
            if (revision.isPresent()) {
                return new Committed<>(new CreatedToken(token, about), revision.getAsLong());
            }
            if (owner(name).createRevision() != owner.createRevision()) {
                throw noUser(name); // This one was deleted, and there is another of the same name.
            }
        }
    }

    private static Condition exists(StoredUser owner) {
        return Condition.on(AccessKeys.user(owner.name())).createRevision(Is.EQUAL, owner.createRevision());
    }

    /// Checking a password takes long. A login must not outlive a change of it in that time.
    private Condition hasSamePassword(StoredUser checked) {
        Key key = AccessKeys.user(checked.name());
        try (Snapshot snapshot = store.snapshot()) {
            return snapshot.get(key)
                    .filter(now -> StoredUser.of(now).password().equals(checked.password()))
                    .map(now ->
                            Condition.on(key).revision(Is.EQUAL, now.version().revision()))
                    .orElseThrow(() -> new UnauthenticatedException(WRONG_PASSWORD));
        }
    }

    /// Puts a token into a slot if that is free and the condition on its user holds.
    ///
    /// @return the revision of the commit; empty if the token was not put
    private OptionalLong put(String author, String user, Condition isSame, Key slot, byte[] token) {
        try {
            Commit commit =
                    store.commit(Transaction.when(isSame, Condition.on(slot).isAbsent())
                            .then(new Operation.Put(slot, NewValue.of(token)))
                            .by(author));
            if (commit.succeeded()) {
                return OptionalLong.of(commit.revision());
            }
            register.await(commit.storeRevision());
        } catch (CorruptionException e) {
            if (slot.equals(AccessKeys.token(user, 2 * OF_A_USER_MAX))) {
                throw e;
            }
        }
        return OptionalLong.empty();
    }

    /// Returns the token that must leave before a user gets another one, if any must.
    private Optional<StoredToken> leaving(List<StoredToken> held, boolean login) {
        if (held.size() < OF_A_USER_MAX) {
            return Optional.empty();
        }
        long now = clock.wallMillis();
        Optional<StoredToken> expired = held.stream()
                .filter(token -> token.isExpired(now))
                .min(Comparator.comparingLong(token -> token.about().expiresMillis()));
        if (expired.isEmpty() && !login) {
            throw RefusedChangeException.invalid(
                    "a user has at most " + OF_A_USER_MAX + " tokens: revoke some of them");
        }
        return expired.or(() -> held.stream()
                .filter(StoredToken::login)
                .min(Comparator.comparingLong(token -> token.about().createdMillis())));
    }

    /// Removes a token, unless it has changed meanwhile.
    private Commit remove(String author, StoredToken token) {
        return store.commit(Transaction.when(Condition.on(token.key()).revision(Is.EQUAL, token.revision()))
                .then(new Operation.Purge(KeyRange.only(token.key())))
                .by(author));
    }

    /// Revokes a token if there is one with this id, and its user is a certain one.
    Committed<Boolean> revoke(String author, String id, Predicate<String> user) {
        Optional<StoredToken> token =
                register.tokenWithId(id).filter(found -> user.test(found.about().user()));
        if (token.isPresent()) {
            Commit commit = remove(author, token.get());
            if (commit.succeeded()) {
                return new Committed<>(true, commit.storeRevision());
            }
            register.await(commit.storeRevision());
        }
        return Committed.nothing(false);
    }

    /// Adds to a transaction what revokes the tokens that a user got for a password, and what makes
    /// it fail if they have got another one since the snapshot.
    static void endLogins(Snapshot snapshot, String user, List<Condition> conditions, List<Operation> operations) {
        KeyRange slots = AccessKeys.tokens(user);
        conditions.add(new Condition.Numeric(slots, Condition.Field.REVISION, Is.LESS, snapshot.revision() + 1));
        Found.of(snapshot, slots, StoredToken::of).all().stream()
                .filter(StoredToken::login)
                .forEach(token -> operations.add(new Operation.Purge(KeyRange.only(token.key()))));
    }

    /// Returns the tokens of a user, or of all users, oldest first. May block on disk.
    List<Token> list(Optional<String> user) {
        long now = clock.wallMillis();
        return read(user.map(AccessKeys::tokens).orElse(AccessKeys.TOKENS)).stream()
                .filter(token -> !token.isExpired(now))
                .map(StoredToken::about)
                .sorted(Comparator.comparingLong(Token::createdMillis).thenComparing(Token::id))
                .toList();
    }

    private List<StoredToken> read(KeyRange keys) {
        try (Snapshot snapshot = store.snapshot()) {
            return Found.of(snapshot, keys, StoredToken::of).all();
        }
    }
}
