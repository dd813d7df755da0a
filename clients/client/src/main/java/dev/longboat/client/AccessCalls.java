package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Lifetime;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AuditRequest;
import dev.longboat.proto.v1.ConfirmUsersRequest;
import dev.longboat.proto.v1.CreateTokenRequest;
import dev.longboat.proto.v1.CreateTokenResponse;
import dev.longboat.proto.v1.DeleteRoleRequest;
import dev.longboat.proto.v1.DeleteUserRequest;
import dev.longboat.proto.v1.ListRolesRequest;
import dev.longboat.proto.v1.ListTokensRequest;
import dev.longboat.proto.v1.ListUsersRequest;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LoginResponse;
import dev.longboat.proto.v1.PutRoleRequest;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.proto.v1.RevokeCertificatesRequest;
import dev.longboat.proto.v1.RevokeTokenRequest;
import dev.longboat.proto.v1.Right;
import dev.longboat.proto.v1.SetAuthRequest;
import dev.longboat.proto.v1.WhoAmIRequest;
import dev.longboat.proto.v1.WhoAmIResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The calls about users, roles and tokens. While a server has no users, everybody may do
/// everything. A refused call throws [LongboatException.NotPermitted]. Safe for concurrent use.
///
/// ```java
/// Login login = client.access().login("ada", password, Duration.ofHours(8));
/// ClientOptions options = ClientOptions.DEFAULTS.withToken(login.token());
/// LongboatClient ada = LongboatClient.connect("localhost:50051", options);
/// ```
public final class AccessCalls {
    private final CallDriver calls;

    AccessCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Exchanges a password for a token. If this client has the token of an earlier login, even one
    /// that has expired, then strangers who try passwords cannot hold it up. If the answer is lost,
    /// the client may ask again; the first token then expires unused.
    ///
    /// @param ttl how long the token is good for; [Duration#ZERO] means 30 days
    public Login login(String user, String password, Duration ttl) {
        var request =
                LoginRequest.newBuilder().setUser(user).setPassword(password).setTtlMs(millis(ttl));
        LoginResponse wire = calls.read(AccessGrpc.getLoginMethod(), request.build());
        return new Login(wire.getToken(), wire.getId(), wire.getExpiresMs());
    }

    private static long millis(Duration ttl) {
        return ttl.isZero() ? 0 : Lifetime.of(ttl).ttlMs();
    }

    /// Returns who the server takes this client for, and what it may do.
    public WhoAmI whoAmI() {
        WhoAmIResponse wire = calls.read(AccessGrpc.getWhoAmIMethod(), WhoAmIRequest.getDefaultInstance());
        return new WhoAmI(wire.getUser(), wire.getRolesList(), grants(wire.getGrantsList()));
    }

    /// Makes a user, or changes one. The first user of a server must have the role `root` and a
    /// password.
    ///
    /// @param password a password of 8 to 1,024 bytes, which ends the user's logins; without one,
    ///     the present one stays
    /// @param roles    the names of all roles that the user has from now on; if this is empty, they
    ///     stay as they are
    /// @return whether the user is new
    /// @throws IllegalArgumentException if the password is an empty text
    public boolean putUser(String name, Optional<String> password, Optional<List<String>> roles) {
        return put(request(name, password, roles));
    }

    /// Like [#putUser], but only makes a new user.
    ///
    /// @throws LongboatException.Conflict if there is such a user already
    public void addUser(String name, Optional<String> password, List<String> roles) {
        put(request(name, password, Optional.of(roles)).setOnlyNew(true));
    }

    /// Like [#putUser], but only changes a user whom [#users] has shown.
    ///
    /// @throws LongboatException.Conflict if the user has got other roles or been deleted since
    public void changeUser(User seen, Optional<String> password, Optional<List<String>> roles) {
        put(request(seen.name(), password, roles).setSeen(user(seen)));
    }

    private static PutUserRequest.Builder request(
            String name, Optional<String> password, Optional<List<String>> roles) {
        PutUserRequest.Builder request =
                PutUserRequest.newBuilder().setName(name).setPassword(wire("password", password));
        roles.ifPresent(names -> request.setSetRoles(true).addAllRoles(names));
        return request;
    }

    private boolean put(PutUserRequest.Builder request) {
        return calls.write(AccessGrpc.getPutUserMethod(), request.build()).getCreated();
    }

    /// Returns a text as it is sent. The server takes an empty one for none.
    private static String wire(String what, Optional<String> text) {
        if (text.filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException("the " + what + " is an empty text");
        }
        return text.orElse("");
    }

    /// Deletes a user with their tokens. What they have written still names them. Returns false if
    /// there was no such user.
    public boolean deleteUser(String name) {
        var request = DeleteUserRequest.newBuilder().setName(name).build();
        return calls.write(AccessGrpc.getDeleteUserMethod(), request).getDeleted();
    }

    /// Returns all users in the order of their names.
    public List<User> users() {
        var request = ListUsersRequest.getDefaultInstance();
        return WireDecoder.each(
                calls.read(AccessGrpc.getListUsersMethod(), request).getUsersList(), AccessCalls::user);
    }

    /// Makes a role, or replaces its grants. Returns whether the role is new.
    public boolean putRole(Role role) {
        return put(role, PutRoleRequest.newBuilder());
    }

    /// Like [#putRole], but only makes a new role.
    ///
    /// @throws LongboatException.Conflict if there is such a role already
    public void addRole(Role role) {
        put(role, PutRoleRequest.newBuilder().setOnlyNew(true));
    }

    /// Gives other grants to a role that [#roles] has shown.
    ///
    /// @throws LongboatException.Conflict if the role has been changed or deleted since
    public void changeGrants(Role seen, List<Grant> grants) {
        put(new Role(seen.name(), grants), PutRoleRequest.newBuilder().setSeen(role(seen)));
    }

    private boolean put(Role role, PutRoleRequest.Builder request) {
        request.setRole(role(role));
        return calls.write(AccessGrpc.getPutRoleMethod(), request.build()).getCreated();
    }

    /// Deletes a role. Users who had it lose its grants. Returns false if there was no such role.
    public boolean deleteRole(String name) {
        var request = DeleteRoleRequest.newBuilder().setName(name).build();
        return calls.write(AccessGrpc.getDeleteRoleMethod(), request).getDeleted();
    }

    /// Returns all roles in the order of their names.
    public List<Role> roles() {
        return WireDecoder.each(listRoles(), wire -> new Role(wire.getName(), grants(wire.getGrantsList())));
    }

    /// Returns the keys that each role may write without reading, by its name. Only the etcd API
    /// gives and honours this permission.
    public Map<String, List<KeyRange>> writeOnly() {
        return listRoles().stream()
                .collect(Collectors.toUnmodifiableMap(
                        role -> role.getName(),
                        role -> WireDecoder.each(grants(role.getWriteOnlyList()), Grant::keys)));
    }

    private List<dev.longboat.proto.v1.Role> listRoles() {
        return calls.read(AccessGrpc.getListRolesMethod(), ListRolesRequest.getDefaultInstance())
                .getRolesList();
    }

    /// Makes a token for a program.
    ///
    /// @param user the user whose token it is; empty for the caller's own
    /// @param note what the token is for, at most 200 bytes
    /// @param ttl  how long the token is good for; [Duration#ZERO] means for ever
    /// @throws IllegalArgumentException if the user is an empty text
    public CreatedToken createToken(Optional<String> user, String note, Duration ttl) {
        var request = CreateTokenRequest.newBuilder()
                .setUser(wire("user", user))
                .setNote(note)
                .setTtlMs(millis(ttl));
        CreateTokenResponse wire = calls.write(AccessGrpc.getCreateTokenMethod(), request.build());
        return new CreatedToken(wire.getToken(), token(wire.getAbout()));
    }

    /// Revokes a token. Returns false if there was no such token.
    ///
    /// @param id the id of the token, see [Token#id]
    public boolean revokeToken(String id) {
        var request = RevokeTokenRequest.newBuilder().setId(id).build();
        return calls.write(AccessGrpc.getRevokeTokenMethod(), request).getRevoked();
    }

    /// Lets the users of a store in again that was recovered from damage. Check them and their
    /// roles first. Returns false if they were not waiting for this.
    public boolean confirmUsers() {
        return calls.write(AccessGrpc.getConfirmUsersMethod(), ConfirmUsersRequest.getDefaultInstance())
                .getConfirmed();
    }

    /// Turns authentication off, so that everybody may do everything, or on again. The users stay.
    /// A server that requires users refuses to turn it off.
    public void setAuthEnabled(boolean enabled) {
        var request = SetAuthRequest.newBuilder().setDisabled(!enabled).build();
        calls.write(AccessGrpc.getSetAuthMethod(), request);
    }

    /// Ends all certificates of a user that were made until now. Later ones are valid. Returns
    /// false if there is no such user.
    public boolean revokeCertificates(String user) {
        var request = RevokeCertificatesRequest.newBuilder().setUser(user).build();
        return calls.write(AccessGrpc.getRevokeCertificatesMethod(), request).getRevoked();
    }

    /// Returns the tokens of a user, oldest first.
    ///
    /// @param user the user; empty for all whose tokens the caller may see
    /// @throws IllegalArgumentException if the user is an empty text
    public List<Token> tokens(Optional<String> user) {
        var request = ListTokensRequest.newBuilder().setUser(wire("user", user)).build();
        return WireDecoder.each(
                calls.read(AccessGrpc.getListTokensMethod(), request).getTokensList(), AccessCalls::token);
    }

    /// Returns what has happened apart from changes of keys, newest first.
    ///
    /// @param beforeId only events with a lower id are returned; 0 starts at the newest
    /// @param limit    the most events to return, up to 1,000; 0 means 100
    public List<AuditEvent> audit(long beforeId, int limit) {
        var request = AuditRequest.newBuilder().setBeforeId(beforeId).setLimit(limit);
        return WireDecoder.each(
                calls.read(AccessGrpc.getAuditMethod(), request.build()).getEventsList(), AccessCalls::event);
    }

    private static User user(dev.longboat.proto.v1.User wire) {
        return new User(wire.getName(), wire.getRolesList(), wire.getHasPassword());
    }

    private static dev.longboat.proto.v1.User user(User user) {
        return dev.longboat.proto.v1.User.newBuilder()
                .setName(user.name())
                .addAllRoles(user.roles())
                .setHasPassword(user.hasPassword())
                .build();
    }

    private static dev.longboat.proto.v1.Role role(Role role) {
        var wire = dev.longboat.proto.v1.Role.newBuilder().setName(role.name());
        role.grants().forEach(grant -> wire.addGrants(grant(grant)));
        return wire.build();
    }

    private static Token token(dev.longboat.proto.v1.Token wire) {
        return new Token(wire.getId(), wire.getUser(), wire.getNote(), wire.getCreatedMs(), wire.getExpiresMs());
    }

    private static AuditEvent event(dev.longboat.proto.v1.AuditEvent wire) {
        return new AuditEvent(
                wire.getId(), wire.getTimeMs(), wire.getUser(), wire.getAddress(), wire.getWhat(), wire.getDetail());
    }

    static List<Grant> grants(List<dev.longboat.proto.v1.Grant> wire) {
        return wire.stream().map(AccessCalls::grant).toList();
    }

    private static Grant grant(dev.longboat.proto.v1.Grant wire) {
        Grant.Right right = WireDecoder.named(wire.getRight(), Grant.Right.values(), "a right");
        KeyRange keys = switch (wire.getKeysCase()) {
            case KEY -> KeyRange.only(WireDecoder.key(wire.getKey()));
            case PREFIX -> KeyRange.prefix(wire.getPrefix().toByteArray());
            case RANGE -> {
                byte[] from = wire.getRange().getFrom().toByteArray();
                byte[] to = wire.getRange().getTo().toByteArray();
                yield to.length == 0 ? KeyRange.from(from) : KeyRange.between(from, to);
            }
            case KEYS_NOT_SET -> throw WireDecoder.notUnderstood("the keys of a grant");
        };
        return new Grant(right, keys);
    }

    static dev.longboat.proto.v1.Grant grant(Grant grant) {
        var wire = dev.longboat.proto.v1.Grant.newBuilder();
        wire.setRight(Right.valueOf(grant.right().name()));
        grant.keys()
                .single()
                .ifPresentOrElse(
                        key -> wire.setKey(WireEncoder.key(key)),
                        () -> WireEncoder.select(grant.keys(), wire::setPrefix, wire::setRange));
        return wire.build();
    }

    /// Something that has happened on the server and is not a change of a key, such as a login.
    /// Immutable.
    ///
    /// @param id         the id; a later event has a higher one
    /// @param timeMillis when it happened, in milliseconds since 1970
    /// @param user       who did it; empty if it is not known
    /// @param address    the address from which somebody logged in, or tried to; empty for other
    ///     events
    /// @param what       what happened, such as `login`, `refused` or `trim`
    /// @param detail     more about it, for people to read
    public record AuditEvent(long id, long timeMillis, String user, String address, String what, String detail) {}

    /// A new token. The server cannot tell it a second time, because it keeps only its hash.
    /// Immutable.
    ///
    /// @param token the token for [ClientOptions#withToken]
    /// @param about what the server knows about it
    public record CreatedToken(String token, Token about) {
        /// Returns what is known about the token as text, without the token itself.
        @Override
        public String toString() {
            return "CreatedToken[about=" + about + "]";
        }
    }

    /// The answer to a login. Immutable.
    ///
    /// @param token         the token for [ClientOptions#withToken]
    /// @param id            the id by which the token can be revoked
    /// @param expiresMillis when the token expires, in milliseconds since 1970
    public record Login(String token, String id, long expiresMillis) {
        /// Returns the login as text, without the token itself.
        @Override
        public String toString() {
            return "Login[expiresMillis=" + expiresMillis + "]";
        }
    }

    /// What the server knows about a token. The token itself is only in [CreatedToken]. Immutable.
    ///
    /// @param id            the id, by which the token can be revoked
    /// @param user          the user whose token it is
    /// @param note          what it was made for
    /// @param createdMillis when it was made, in milliseconds since 1970
    /// @param expiresMillis when it expires, in milliseconds since 1970; 0 for never
    public record Token(String id, String user, String note, long createdMillis, long expiresMillis) {}

    /// A user of the server. Immutable.
    ///
    /// @param name        the name, which is also the author of every version that the user writes
    /// @param roles       the names of the user's roles
    /// @param hasPassword whether the user can log in with a password
    public record User(String name, List<String> roles, boolean hasPassword) {
        /// Copies the list.
        public User {
            roles = List.copyOf(roles);
        }
    }

    /// Who the server takes this client for, and what it may do. Immutable.
    ///
    /// @param user   the name of the user; empty if the server has no users, or the client no token
    /// @param roles  the names of the user's roles
    /// @param grants everything that these roles allow
    public record WhoAmI(String user, List<String> roles, List<Grant> grants) {
        /// Copies the lists.
        public WhoAmI {
            roles = List.copyOf(roles);
            grants = List.copyOf(grants);
        }
    }
}
