package dev.longboat.access;

import dev.longboat.api.Commit;
import dev.longboat.api.Condition;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.Transaction;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Users, roles and tokens of a store, in memory and in its keyspace `ACCESS`. APIs ask it for the
/// store of each caller.
///
/// While there are no users, or [Accounts] has marked them as not enforced, everybody may do
/// everything, unless [#requireUsers] was called. A change counts for every call that begins after
/// its answer. Methods that take a [Principal] check what it may do. Without the right `ADMIN` on
/// all keys, a user who has logged in can change their own password, end their certificates, and
/// see, make and revoke their own tokens.
///
/// A node of a cluster admits nobody before it has caught up with a leader, nor when it has not
/// been able to confirm what it knows for ten seconds. It then throws an [OutOfTouchException]
/// instead of giving out a store.
///
/// Safe for concurrent use. Lifetime: must be closed before the store.
public final class Access implements Authenticator, AutoCloseable {
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@-]{1,64}");

    /// How many changes somebody may make at once to their own credentials. After that they may
    /// make one a minute, because nobody who may not write should be able to fill the disk.
    static final int OWN_CHANGES = 100;

    private final Store store;
    private final Clock clock;
    private final Register register;
    private final AuditTrail trail;
    private final Tokens tokens;
    private final PasswordChecks passwords;
    private final RateLimiter ownChanges;
    private final LastKnown lastKnown;
    private final Logins logins;
    private final Accounts accounts;

    /// @param reading reads all users and roles
    Access(Store store, Clock clock, Secrets secrets, Passwords.Cost cost, Function<Snapshot, People> reading) {
        this.store = store;
        this.clock = clock;
        this.trail = new AuditTrail(store, clock);
        this.passwords = new PasswordChecks(new Passwords(secrets, cost), clock);
        this.ownChanges = new RateLimiter(clock, OWN_CHANGES, Duration.ofMinutes(1));
        this.register = new Register(store, trail, clock, reading);
        this.tokens = new Tokens(store, register, clock, secrets);
        this.lastKnown = new LastKnown(store, register, tokens, trail, clock);
        this.logins = new Logins(this, register, passwords, tokens, trail, new SharedLogins(register, clock, secrets));
        this.accounts = new Accounts(this, register, lastKnown, passwords, logins, clock);
    }

    /// Reads everything that a store knows about users, and follows its changes from then on.
    /// This does not wait for other nodes.
    public static Access open(Store store, Clock clock) {
        return open(store, clock, Randomness.system(), Passwords.RECOMMENDED);
    }

    static Access open(Store store, Clock clock, Randomness randomness, Passwords.Cost cost) {
        return new Access(store, clock, new Secrets(randomness), cost, People::read);
    }

    @Override
    public boolean isOn() {
        return lastKnown.isOn();
    }

    /// Whether there are users who are not enforced, so that everybody may do everything.
    public boolean isSuspended() {
        People people = register.known().people();
        return people.isAny() && !lastKnown.isOn(people);
    }

    /// Returns the same users and roles, to be changed by etcd's rules.
    public Accounts accounts() {
        return accounts;
    }

    /// Returns what tells who may have got in while a key was in the wrong hands.
    public CredentialReview review() {
        return new CredentialReview(this, store, register, clock);
    }

    /// Returns what shuts out the users of a salvaged store.
    public UserQuarantine quarantine() {
        return new UserQuarantine(this, register, passwords);
    }

    /// Returns the filter that the writes of all callers pass.
    public WriteFilter writeFilter() {
        return register.filter();
    }

    /// Returns the alarms that administrators raise.
    public Alarms alarms() {
        return new Alarms(this, store, register);
    }

    /// Gives nobody any right from now on while there are no users, and enforces those that there
    /// are. For servers that others can reach: no change of users must open them to everybody.
    public void requireUsers() {
        lastKnown.requireUsers();
    }

    /// Whether everybody may do everything, because no users are enforced or required.
    public boolean needsNoLogin() {
        return lastKnown.needsNoLogin();
    }

    @Override
    public GuardedStore withoutCredentials() {
        requireCurrent();
        return lastKnown.withoutCredentials();
    }

    @Override
    public GuardedStore by(Authorization shown) {
        requireCurrent();
        return lastKnown.by(shown);
    }

    @Override
    public GuardedStore by(CertifiedUser shown) {
        requireCurrent();
        return lastKnown.by(shown);
    }

    /// Makes sure that this node admits callers. Never blocks.
    ///
    /// @throws OutOfTouchException when it does not
    public void requireCurrent() {
        Optional<String> trouble = trouble();
        if (trouble.isPresent()) {
            throw new OutOfTouchException(trouble.get());
        }
    }

    /// Returns why this node admits nobody, in a sentence; empty when it admits callers, as a
    /// single server always does. Never blocks.
    public Optional<String> trouble() {
        return register.recency().trouble();
    }

    /// Returns a future that completes as soon as this node admits callers, or fails when this
    /// object is closed before. Until then, [#isOn] may be wrong. What depends on the future must
    /// not block.
    public CompletableFuture<Void> whenCurrent() {
        return register.recency().whenCurrent();
    }

    /// Returns a reception that goes by the users last known, even while this node admits nobody.
    /// It is only for calls that tell how the node is, and never what the store holds.
    public Authenticator lastKnown() {
        return lastKnown;
    }

    /// Notes in the audit trail that the store was given settings, if there are users.
    public void noteSettings(String detail) {
        noteSettings(Principal.EVERYBODY, detail);
    }

    /// Notes in the audit trail that somebody has changed settings, if there are users.
    public void noteSettings(Principal by, String detail) {
        noteIfOn(by, "settings", detail);
    }

    /// Notes in the audit trail that the members or the leader were changed, if there are users.
    public void noteClusterChange(Principal by, String detail) {
        noteIfOn(by, "cluster", detail);
    }

    /// Notes in the audit trail that somebody writes to the etcd that the server follows.
    public void noteEtcdWrite(Principal by, Origin from, String detail) {
        trail.note(by, from.address(), "etcd-write", detail);
    }

    /// Notes in the audit trail that a site is trusted from now on, or no longer.
    public void noteSiteChange(Principal by, String detail) {
        noteIfOn(by, "site", detail);
    }

    private void noteIfOn(Principal by, String what, String detail) {
        if (isOn()) {
            trail.note(by, what, detail);
        }
    }

    /// Tells a caller who they are and what they may do. Never blocks.
    public Identity identity(Principal by) {
        People people = register.known().people();
        if (by.rights() == Rights.ALL && by.name().isEmpty()) {
            return new Identity("", List.of(), people.grants(List.of(Role.ROOT)));
        }
        List<String> roles = people.user(by.name()).map(StoredUser::roles).orElse(List.of());
        return new Identity(by.name(), roles, people.grants(roles));
    }

    /// Exchanges a password for a token. Takes long on purpose, whether or not there is such a
    /// user.
    ///
    /// @param ttlMillis how long the token is good for; 0 stands for 30 days
    /// @param before the token of an earlier login, if the caller still has one. It may have
    ///     expired. Strangers cannot hold up whoever shows it
    /// @throws UnauthenticatedException when the name or the password is wrong, or when the
    ///     password was not looked at because there were too many attempts. It then tells how long
    ///     to wait
    public CreatedToken login(
            String user, String password, long ttlMillis, Origin from, Optional<Authorization> before) {
        register.catchUp();
        requireOn("to log in");
        return logins.login(user, password, ttlMillis, from, before);
    }

    private void requireOn(String needless) {
        if (!isOn()) {
            throw RefusedChangeException.invalid((isSuspended() ? "users are not enforced" : "there are no users yet")
                    + ", so nobody needs " + needless);
        }
    }

    /// Ends a login: revokes the token that somebody shows, if it is their own.
    public void logout(Principal by, Authorization shown) {
        register.catchUp();
        register.token(shown.hash())
                .filter(token -> by.is(token.about().user()))
                .ifPresent(token -> revokeToken(by, token.about().id()));
    }

    /// Makes a user, or changes what is given of one. The first user must get the role `root` and a
    /// password. A new password ends the user's logins; the tokens of programs stay valid.
    ///
    /// @return whether the user is new
    public boolean putUser(Principal by, String name, Optional<String> password, Optional<List<String>> roles) {
        return putUser(by, name, password, roles, _ -> true);
    }

    /// Like [#putUser(Principal, String, Optional, Optional)], but the change is refused unless
    /// the present user, or their absence, is what the caller expects.
    public boolean putUser(
            Principal by,
            String name,
            Optional<String> password,
            Optional<List<String>> roles,
            Predicate<Optional<User>> expected) {
        boolean isOwn = roles.isEmpty() && by.is(name);
        requireOwnOrAdmin(by, isOwn, "change users");
        checkName("user", name);
        quarantine().requireNew(name, password);
        Optional<String> hash = password.map(text -> isOwn ? passwords.hashOwn(name, text) : passwords.hash(text));
        Committed<Boolean> created = change(by, people -> {
            if (isOwn && people.user(name).isEmpty()) {
                throw RefusedChangeException.notFound("there is no user " + name + " any more");
            }
            if (!expected.test(people.user(name).map(StoredUser::shown))) {
                throw RefusedChangeException.changed("user", name);
            }
            return PeopleChange.putUser(people, name, hash, roles);
        });
        String what = (created.result() ? "made " : "changed ")
                + name
                + password.map(_ -> ", with a new password").orElse("")
                + roles.map(names -> ", with the roles " + names).orElse("");
        trail.note(by, "user", what);
        return register.await(created);
    }

    /// Deletes a user with their tokens, and ends their certificates. The last administrator stays
    /// while users are enforced.
    ///
    /// @return whether there was such a user
    public boolean deleteUser(Principal by, String name) {
        requireAdmin(by, "change users");
        Committed<Boolean> deleted = change(by, people -> PeopleChange.deleteUser(people, name, clock.wallMillis()));
        return noted(by, "user", "deleted " + name, deleted);
    }

    /// Deletes the user with which a start that then failed has closed the store, and so opens it
    /// again. If there are other users, they were not enforced before, and are not afterwards.
    /// In a quarantine, `root` only loses its password.
    public void takeBackFirstUser(String name) {
        register.await(change(name, people -> {
            if (people.isQuarantined()) {
                return PeopleChange.resetRoot(Optional.empty());
            }
            PeopleChange deletion = PeopleChange.deleteAnyUser(people, name, clock.wallMillis());
            return deletion.suspending(people.users().size() > 1);
        }));
    }

    /// Ends all certificates of a user that were made until now. Later ones are valid.
    ///
    /// @return whether there is such a user
    public boolean revokeCertificates(Principal by, String user) {
        requireOwnOrAdmin(by, by.is(user), "change users");
        Committed<Boolean> ended =
                change(by, people -> PeopleChange.revokeCertificates(people, user, clock.wallMillis()));
        return noted(by, "user", "ended the certificates of " + user, ended);
    }

    /// Returns all users in the order of their names.
    public List<User> users(Principal by) {
        return people(by, "see all users").users().values().stream()
                .map(StoredUser::shown)
                .toList();
    }

    /// Makes a role, or replaces all that it allows, even what only writes.
    ///
    /// @return whether the role is new
    public boolean putRole(Principal by, Role role) {
        return putRole(by, role, _ -> true);
    }

    /// Like [#putRole(Principal, Role)], but the change is refused unless the present role, or its
    /// absence, is what the caller expects.
    public boolean putRole(Principal by, Role role, Predicate<Optional<Role>> expected) {
        return changeRole(by, role, expected, PeopleChange::putRole);
    }

    /// Like [#putRole(Principal, Role, Predicate)], for grants that were worked out from those
    /// before. A [Role] does not show what only writes, so that stays.
    public boolean changeGrants(Principal by, Role role, Predicate<Optional<Role>> expected) {
        return changeRole(by, role, expected, PeopleChange::changeGrants);
    }

    private boolean changeRole(
            Principal by, Role role, Predicate<Optional<Role>> expected, BiFunction<People, Role, PeopleChange> how) {
        requireAdmin(by, "change roles");
        checkName("role", role.name());
        role.grants().forEach(grant -> checkGrantable(grant.keys()));
        Committed<Boolean> created = change(by, people -> {
            if (!expected.test(Optional.ofNullable(people.roles().get(role.name())))) {
                throw RefusedChangeException.changed("role", role.name());
            }
            return how.apply(people, role);
        });
        List<String> grants = role.grants().stream()
                .map(grant -> grant.right().verb() + " " + grant.keys())
                .toList();
        trail.note(by, "role", (created.result() ? "made " : "changed ") + role.name() + ", which may " + grants);
        return register.await(created);
    }

    /// Deletes a role, and takes it from all who have it.
    ///
    /// @return whether there was such a role
    public boolean deleteRole(Principal by, String name) {
        requireAdmin(by, "change roles");
        return noted(by, "role", "deleted " + name, change(by, people -> PeopleChange.deleteRole(people, name)));
    }

    /// Returns all roles in the order of their names, among them `root`.
    public List<Role> roles(Principal by) {
        return List.copyOf(people(by, "see all roles").roles().values());
    }

    /// Returns the keys that each role allows to write without reading them, by its name.
    public Map<String, List<KeyRange>> writeOnly(Principal by) {
        return people(by, "see all roles").storedRoles().values().stream()
                .collect(Collectors.toUnmodifiableMap(StoredRole::name, StoredRole::writeOnly));
    }

    /// Makes a token for a program.
    ///
    /// @param user for whom; empty for the caller
    /// @param ttlMillis how long it is good for; 0 for ever
    public CreatedToken createToken(Principal by, Optional<String> user, String note, long ttlMillis) {
        String name = user.orElse(by.name());
        requireOwnOrAdmin(by, by.is(name), "make this token");
        register.catchUp();
        requireOn("a token");
        StoredUser owner = tokens.owner(name);
        Committed<CreatedToken> created = tokens.create(by.name(), owner, note, tokens.expires(ttlMillis), false);
        trail.note(by, "token", "made " + created.result().about().id() + " for " + name);
        return register.await(created);
    }

    /// Revokes a token.
    ///
    /// @return whether there was such a token that the caller may revoke
    public boolean revokeToken(Principal by, String id) {
        boolean isAdmin = by.rights().allowOnAll(Right.ADMIN);
        if (!isAdmin && !by.is(by.name())) {
            throw denied(by, "revoke tokens");
        }
        register.catchUp();
        return noted(by, "token", "revoked " + id, tokens.revoke(by.name(), id, user -> isAdmin || by.is(user)));
    }

    /// Returns tokens that have not expired, oldest first.
    ///
    /// @param user whose tokens; empty for all that the caller may see
    public List<Token> tokens(Principal by, Optional<String> user) {
        boolean isAdmin = by.rights().allowOnAll(Right.ADMIN);
        String name = user.orElse(by.name());
        if (!isAdmin && !by.is(name)) {
            throw denied(by, "see these tokens");
        }
        return tokens.list(isAdmin ? user : Optional.of(name));
    }

    /// Returns when tokens were last used, by their ids, in milliseconds since 1970. A use at
    /// another node, or before a restart, is known to within an hour. May block on disk.
    public Map<String, Long> lastUses() {
        return tokens.lastUses();
    }

    /// Returns what has happened, newest first.
    ///
    /// @param beforeId only events with a lower id are returned; 0 for the newest
    /// @param limit the most events to return
    public List<AuditEvent> audit(Principal by, long beforeId, int limit) {
        requireAdmin(by, "see what others have done");
        return trail.read(beforeId == 0 ? Long.MAX_VALUE : beforeId, limit);
    }

    /// Notes a change if it has happened, and waits until everybody here knows it.
    boolean noted(Principal by, String what, String detail, Committed<Boolean> happened) {
        if (happened.result()) {
            trail.note(by, what, detail);
        }
        return register.await(happened);
    }

    /// Counts a change of the caller's own credentials. Any other one needs an administrator.
    private void requireOwnOrAdmin(Principal by, boolean isOwn, String what) {
        if (!isOwn) {
            requireAdmin(by, what);
        } else if (!by.rights().allowOnAll(Right.ADMIN) && !ownChanges.tryUse(by.name())) {
            throw new ResourceExhaustedException(
                    ResourceExhaustedException.Reason.OVERLOADED,
                    "the user " + by.name()
                            + " has changed their password and tokens too often: try again in a minute");
        }
    }

    /// Notes a refusal, and returns it.
    private DeniedException denied(Principal by, String what) {
        DeniedException refusal = DeniedException.to(by, what);
        if (by.hasCredentials()) {
            trail.note(by, "refused", String.valueOf(refusal.getMessage()));
        }
        return refusal;
    }

    /// Makes sure that a caller has the right `ADMIN` on all keys.
    ///
    /// @param what what they want to do, for the refusal
    public void requireAdmin(Principal by, String what) {
        if (!by.rights().allowOnAll(Right.ADMIN)) {
            throw denied(by, what);
        }
    }

    /// Returns all users and roles as they are now, to an administrator.
    People people(Principal by, String what) {
        requireAdmin(by, what);
        return register.current();
    }

    static void checkGrantable(KeyRange keys) {
        if (keys.isEmpty() || keys.storedFrom()[0] != Keyspace.DATA.id()) {
            throw RefusedChangeException.invalid("a grant needs keys, and the range " + keys + " has none");
        }
    }

    static void checkName(String kind, String name) {
        if (!NAME.matcher(name).matches()) {
            throw RefusedChangeException.invalid(
                    "the name of a " + kind + " has 1 to 64 letters, digits, '.', '-', '_' or '@'");
        }
    }

    /// Changes users or roles in a way that needs a feature, because an earlier release would not
    /// see that users are not enforced, nor the rights that only write.
    Committed<Boolean> changeByEtcdRules(Principal by, Function<People, PeopleChange> plan) {
        return change(by, people -> {
            PeopleChange planned = plan.apply(people);
            if (!planned.isEmpty()) {
                store.core().useEtcdSetup();
            }
            return planned;
        });
    }

    /// Changes users or roles.
    private Committed<Boolean> change(Principal by, Function<People, PeopleChange> plan) {
        return change(by.name(), people -> {
            if (by.name().isEmpty() && lastKnown.isOn(people)) { // Users were enforced meanwhile.
                throw DeniedException.to(Principal.NOBODY, "change users");
            }
            return plan.apply(people);
        });
    }

    /// Plans a change from what the store has now, and commits it unless somebody else was quicker.
    /// Then it is planned again.
    Committed<Boolean> change(String author, Function<People, PeopleChange> plan) {
        while (true) {
            PeopleChange planned;
            List<Condition> unchanged = new ArrayList<>();
            List<Operation> operations = new ArrayList<>();
            try (Snapshot snapshot = store.snapshot()) {
                People people = People.read(snapshot);
                planned = plan.apply(people);
                if (planned.isEmpty()) {
                    return Committed.nothing(planned.result());
                }
                long changed = snapshot.get(AccessKeys.CHANGES)
                        .map(found -> found.version().revision())
                        .orElse(0L);
                unchanged.add(Condition.on(AccessKeys.CHANGES).revision(Condition.Is.EQUAL, changed));
                operations.addAll(planned.operations());
                boolean suspends = planned.suspends().orElse(people.isSuspended());
                operations.add(new Operation.Put(AccessKeys.CHANGES, NewValue.of(LastChange.encode(suspends))));
                planned.loggedOut().ifPresent(user -> Tokens.endLogins(snapshot, user, unchanged, operations));
            }
            Commit commit = store.commit(new Transaction(unchanged, operations, List.of()).by(author));
            if (commit.succeeded()) {
                return new Committed<>(planned.result(), commit.storeRevision());
            }
        }
    }

    @Override
    public void close() {
        register.close();
    }
}
