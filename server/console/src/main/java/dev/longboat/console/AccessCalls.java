package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.Access;
import dev.longboat.access.AuditEvent;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedSnapshot;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.api.KeyRange;
import dev.longboat.api.View;
import dev.longboat.api.internal.LargeChange;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Answers who may do what and who did what, to those who may do everything, and revokes tokens.
/// Everybody may revoke their own. Safe for concurrent use.
record AccessCalls(Access access) {
    private static final int EVENTS_MAX = 200;

    /// The actions that did not happen.
    private static final Set<String> REFUSED = Set.of("refused", "login-failed");

    /// Everything about who may do what.
    ///
    /// @param more true if there are more tokens than these, which are the oldest ones
    private record People(List<User> users, List<Role> roles, Rows tokens, Optional<Boolean> more) {}

    /// A user.
    private record User(String name, List<String> roles, boolean hasPassword) {
        static User of(dev.longboat.access.User user) {
            return new User(user.name(), user.roles(), user.hasPassword());
        }
    }

    /// A role.
    ///
    /// @param admin whether it allows everything
    /// @param writeOnly what it allows to write without reading, in the etcd API alone
    private record Role(String name, boolean admin, List<Range> ranges, Optional<List<Range>> writeOnly) {
        static Role of(dev.longboat.access.Role role, Map<String, List<KeyRange>> writeOnly) {
            List<Range> written = writeOnly.getOrDefault(role.name(), List.of()).stream()
                    .map(keys -> Range.of(new Grant(Right.WRITE, keys)))
                    .toList();
            return new Role(
                    role.name(),
                    Rights.of(role.grants()).allowOnAll(Right.ADMIN),
                    role.grants().stream().map(Range::of).toList(),
                    written.isEmpty() ? Optional.empty() : Optional.of(written));
        }
    }

    /// A right on some keys: one key, all with a prefix, or those between two places.
    ///
    /// @param may `read`, `write` or `admin`
    /// @param from the first key; empty for the first of all
    /// @param to the key before which it ends; empty for the end
    record Range(
            String may, Optional<String> key, Optional<String> prefix, Optional<String> from, Optional<String> to) {
        static Range of(Grant grant) {
            KeyRange keys = grant.keys();
            String may = grant.right().name().toLowerCase(Locale.ROOT);
            String first = text(keys.first());
            if (keys.single().isPresent()) {
                return new Range(may, Optional.of(first), Optional.empty(), Optional.empty(), Optional.empty());
            }
            if (keys.equals(KeyRange.prefix(keys.first()))) {
                return new Range(may, Optional.empty(), Optional.of(first), Optional.empty(), Optional.empty());
            }
            return new Range(
                    may,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(first),
                    keys.end().map(Range::text));
        }

        /// Returns a place among the keys as people may read it.
        private static String text(byte[] place) {
            return new String(place, StandardCharsets.UTF_8);
        }
    }

    /// A token, which is not the token itself.
    ///
    /// @param endsMs when it expires; empty for never
    private record Token(String id, String user, Optional<String> note, long madeMs, Optional<Long> endsMs) {
        static Token of(dev.longboat.access.Token token) {
            return new Token(
                    token.id(),
                    token.user(),
                    Json.ifText(token.note()),
                    token.createdMillis(),
                    token.expiresMillis() == 0 ? Optional.empty() : Optional.of(token.expiresMillis()));
        }
    }

    Object people(Question question) {
        Principal by = question.store().principal();
        Map<String, List<KeyRange>> writeOnly = access.writeOnly(by);
        Rows tokens = Rows.main();
        boolean isWhole =
                access.tokens(by, Optional.empty()).stream().map(Token::of).allMatch(tokens::add);
        return new People(
                access.users(by).stream().map(User::of).toList(),
                access.roles(by).stream().map(role -> Role.of(role, writeOnly)).toList(),
                tokens,
                Json.ifTrue(!isWhole));
    }

    /// Whether a token was revoked.
    private record Revoked(boolean revoked) {}

    Object revokeToken(Question question) {
        String id = question.text("id").orElseThrow(() -> Json.malformed("the id of the token is missing"));
        if (!access.revokeToken(question.store().principal(), id)) {
            throw new NotFoundException("there is no such token, or it has expired");
        }
        return new Revoked(true);
    }

    /// What somebody did, newest first.
    ///
    /// @param next where older events begin
    private record Trail(List<Event> events, Optional<String> next) {}

    /// Something that somebody did. A change of many keys has a folder and a number of keys, and
    /// the revision at which it happened.
    ///
    /// @param action `write` or `delete` for a change of keys; a word of the audit trail otherwise
    /// @param from the address from which somebody logged in
    /// @param detail more about it, for people to read
    /// @param refused true if it was not allowed
    private record Event(
            Optional<Long> revision,
            long stampMs,
            Optional<String> by,
            String action,
            @JsonUnwrapped PrefixName folder,
            Optional<Long> keys,
            Optional<String> from,
            Optional<String> detail,
            Optional<Boolean> refused) {}

    /// An event with its place in the trail, which is the revision at which the store got it.
    private record Placed(long revision, Event event) {
        static Placed of(AuditEvent event) {
            return new Placed(
                    event.id(),
                    new Event(
                            Optional.empty(),
                            event.timeMillis(),
                            Json.ifText(event.user()),
                            event.what(),
                            PrefixName.NONE,
                            Optional.empty(),
                            Json.ifText(event.address()),
                            Json.ifText(event.detail()),
                            Json.ifTrue(REFUSED.contains(event.what()))));
        }

        static Placed of(LargeChange change) {
            ShownLargeChange large = ShownLargeChange.of(change);
            return new Placed(
                    change.revision(),
                    new Event(
                            Optional.of(change.revision()),
                            change.stampMs(),
                            large.by(),
                            change.puts() == 0 ? "delete" : "write",
                            large.folder(),
                            Optional.of(large.keys()),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
        }
    }

    Object audit(Question question) {
        GuardedStore store = question.store();
        long at = question.at();
        long end = question.number("before", at == 0 ? Long.MAX_VALUE : at + 1, 1, Long.MAX_VALUE);
        List<Placed> found = new ArrayList<>();
        access.audit(store.principal(), end, EVENTS_MAX).forEach(event -> found.add(Placed.of(event)));
        largeChanges(store, end).forEach(change -> found.add(Placed.of(change)));
        found.sort(Comparator.comparingLong(Placed::revision).reversed());
        List<Placed> page = found.subList(0, Math.min(EVENTS_MAX, found.size()));
        return new Trail(
                page.stream().map(Placed::event).toList(),
                page.size() < EVENTS_MAX
                        ? Optional.empty()
                        : Optional.of(String.valueOf(page.getLast().revision())));
    }

    /// Returns the newest changes of many keys before a revision.
    private static List<LargeChange> largeChanges(GuardedStore store, long before) {
        if (before <= store.oldestRevision()) {
            return List.of();
        }
        try (GuardedSnapshot snapshot = store.snapshot(View.at(before > store.revision() ? 0 : before - 1))) {
            return snapshot.largeChanges(EVENTS_MAX);
        }
    }
}
