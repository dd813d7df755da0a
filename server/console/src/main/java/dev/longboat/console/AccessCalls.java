package dev.longboat.console;

import com.fasterxml.jackson.annotation.JsonIgnore;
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
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Answers who may do what and who did what, to those who may do everything. Other users
/// see their own tokens. Safe for concurrent use.
record AccessCalls(Access access) {
    private static final int EVENTS_MAX = 200;

    /// The actions that did not happen.
    private static final Set<String> REFUSED = Set.of("refused", "login-failed", "token-refused");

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
    private record Role(String name, boolean admin, List<ShownGrant> ranges, Optional<List<ShownGrant>> writeOnly) {
        static Role of(dev.longboat.access.Role role, Map<String, List<KeyRange>> writeOnly) {
            Stream<ShownGrant> written = writeOnly.getOrDefault(role.name(), List.of()).stream()
                    .map(keys -> ShownGrant.of(new Grant(Right.WRITE, keys)));
            return new Role(
                    role.name(),
                    Rights.of(role.grants()).allowOnAll(Right.ADMIN),
                    ShownGrant.all(role.grants()),
                    Json.ifAny(written));
        }
    }

    /// A token, which is not the token itself.
    ///
    /// @param endsMs when it expires; empty for never
    /// @param usedMs when it was last used; empty if no use is known
    private record Token(
            String id, String user, Optional<String> note, long madeMs, Optional<Long> endsMs, Optional<Long> usedMs) {
        static Token of(dev.longboat.access.Token token, Map<String, Long> uses) {
            return new Token(
                    token.id(),
                    token.user(),
                    Json.ifText(token.note()),
                    token.createdMillis(),
                    Json.ifNotZero(token.expiresMillis()),
                    Optional.ofNullable(uses.get(token.id())));
        }
    }

    /// The tokens that the caller may see.
    ///
    /// @param more true if there are more tokens than these, which are the oldest ones
    record Tokens(Rows tokens, Optional<Boolean> more) {}

    Object people(Question question) {
        Principal by = question.store().principal();
        Map<String, List<KeyRange>> writeOnly = access.writeOnly(by);
        Tokens tokens = tokens(question);
        return new People(
                access.users(by).stream().map(User::of).toList(),
                access.roles(by).stream().map(role -> Role.of(role, writeOnly)).toList(),
                tokens.tokens(),
                tokens.more());
    }

    Tokens tokens(Question question) {
        List<dev.longboat.access.Token> all = access.tokens(question.store().principal(), Optional.empty());
        Map<String, Long> uses = access.lastUses();
        Rows tokens = Rows.main(all.stream().map(token -> Token.of(token, uses)));
        return new Tokens(tokens, Json.ifTrue(tokens.size() < all.size()));
    }

    /// What somebody did, newest first.
    ///
    /// @param next where older events begin
    private record Trail(List<Event> events, Optional<String> next) {}

    /// Something that somebody did. A change of many keys has a folder and a number of keys, and
    /// the revision at which it happened.
    ///
    /// @param place the revision at which the store got it, which orders the trail
    /// @param action `write` or `delete` for a change of keys; a word of the audit trail otherwise
    /// @param from the address from which somebody logged in
    /// @param detail more about it, for people to read
    /// @param refused true if it was not allowed
    private record Event(
            @JsonIgnore long place,
            Optional<Long> revision,
            long stampMs,
            Optional<String> by,
            String action,
            @JsonUnwrapped PrefixName folder,
            Optional<Long> keys,
            Optional<String> from,
            Optional<String> detail,
            Optional<Boolean> refused) {
        boolean mentions(String lowerCase) {
            return Stream.of(by, from, detail, folder.prefix())
                    .flatMap(Optional::stream)
                    .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(lowerCase));
        }

        static Event of(AuditEvent event) {
            return new Event(
                    event.id(),
                    Optional.empty(),
                    event.timeMillis(),
                    Json.ifText(event.user()),
                    event.what(),
                    PrefixName.NONE,
                    Optional.empty(),
                    Json.ifText(event.address()),
                    Json.ifText(event.detail()),
                    Json.ifTrue(REFUSED.contains(event.what())));
        }

        static Event of(LargeChange change) {
            ShownLargeChange large = ShownLargeChange.of(change);
            return new Event(
                    change.revision(),
                    Optional.of(change.revision()),
                    change.stampMs(),
                    large.by(),
                    change.puts() == 0 ? "delete" : "write",
                    large.folder(),
                    Optional.of(large.keys()),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    Object audit(Question question) {
        GuardedStore store = question.store();
        long at = question.at();
        long end = question.number("before", at == 0 ? Long.MAX_VALUE : at + 1, 1, Long.MAX_VALUE);
        Optional<String> by = question.text("by");
        Optional<String> action = question.text("action");
        Optional<String> search = question.text("search").map(words -> words.toLowerCase(Locale.ROOT));
        int count = by.isPresent() || action.isPresent() || search.isPresent() ? Integer.MAX_VALUE : EVENTS_MAX;
        List<AuditEvent> events = access.audit(store.principal(), end, count);
        List<LargeChange> large = largeChanges(store, end);
        // Below the oldest large change that was read, the page would lack others.
        long floor = large.size() < EVENTS_MAX ? 0 : large.getLast().revision();
        List<Event> page = Stream.concat(
                        events.stream().map(Event::of), large.stream().map(Event::of))
                .filter(event -> event.place() >= floor)
                .filter(event -> by.isEmpty() || by.equals(event.by()))
                .filter(event -> action.stream().allMatch(event.action()::equals))
                .filter(event -> search.stream().allMatch(event::mentions))
                .sorted(Comparator.comparingLong(Event::place).reversed())
                .limit(EVENTS_MAX)
                .toList();
        long next = page.size() < EVENTS_MAX ? floor : page.getLast().place();
        return new Trail(page, Json.ifNotZero(next).map(String::valueOf));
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
