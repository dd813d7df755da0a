package dev.longboat.grpc.server;

import dev.longboat.access.Access;
import dev.longboat.access.Authorization;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Identity;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.grpc.method.AccessMethods;
import dev.longboat.grpc.method.LoginMethod;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AuditRequest;
import dev.longboat.proto.v1.AuditResponse;
import dev.longboat.proto.v1.ConfirmUsersResponse;
import dev.longboat.proto.v1.CreateTokenRequest;
import dev.longboat.proto.v1.CreateTokenResponse;
import dev.longboat.proto.v1.DeleteRoleRequest;
import dev.longboat.proto.v1.DeleteRoleResponse;
import dev.longboat.proto.v1.DeleteUserRequest;
import dev.longboat.proto.v1.DeleteUserResponse;
import dev.longboat.proto.v1.ListRolesRequest;
import dev.longboat.proto.v1.ListRolesResponse;
import dev.longboat.proto.v1.ListTokensRequest;
import dev.longboat.proto.v1.ListTokensResponse;
import dev.longboat.proto.v1.ListUsersRequest;
import dev.longboat.proto.v1.ListUsersResponse;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LoginResponse;
import dev.longboat.proto.v1.PutRoleRequest;
import dev.longboat.proto.v1.PutRoleResponse;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.proto.v1.PutUserResponse;
import dev.longboat.proto.v1.RevokeCertificatesRequest;
import dev.longboat.proto.v1.RevokeCertificatesResponse;
import dev.longboat.proto.v1.RevokeTokenRequest;
import dev.longboat.proto.v1.RevokeTokenResponse;
import dev.longboat.proto.v1.SetAuthRequest;
import dev.longboat.proto.v1.SetAuthResponse;
import dev.longboat.proto.v1.Token;
import dev.longboat.proto.v1.WhoAmIRequest;
import dev.longboat.proto.v1.WhoAmIResponse;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Implements the service `longboat.v1.Access`. Everything that may take long runs on the reader
/// pool, so its handlers never block. [Access] decides what the caller may do. Safe for concurrent
/// use.
public final class AccessService implements BindableService {
    private static final int EVENTS_DEFAULT = 100;
    private static final int EVENTS_MAX = 1000;

    private final CallResources resources;
    private final Access access;

    public AccessService(CallResources resources) {
        this.resources = resources;
        this.access = resources.access();
    }

    @Override
    public ServerServiceDefinition bindService() {
        AccessMethods methods = new AccessMethods(resources);
        return new ServiceAssembly(AccessGrpc.getServiceDescriptor())
                .method(AccessGrpc.getLoginMethod(), new LoginMethod<>(resources, this::login))
                .method(AccessGrpc.getWhoAmIMethod(), UnaryMethod.forAnybody(resources, this::whoAmI))
                .method(AccessGrpc.getPutUserMethod(), methods.change(this::putUser))
                .method(AccessGrpc.getDeleteUserMethod(), methods.change(this::deleteUser))
                .method(AccessGrpc.getListUsersMethod(), methods.read(this::listUsers))
                .method(AccessGrpc.getPutRoleMethod(), methods.change(this::putRole))
                .method(AccessGrpc.getDeleteRoleMethod(), methods.change(this::deleteRole))
                .method(AccessGrpc.getListRolesMethod(), methods.read(this::listRoles))
                .method(AccessGrpc.getCreateTokenMethod(), methods.change(this::createToken))
                .method(AccessGrpc.getRevokeTokenMethod(), methods.change(this::revokeToken))
                .method(AccessGrpc.getConfirmUsersMethod(), methods.change((by, _) -> confirmUsers(by)))
                .method(AccessGrpc.getRevokeCertificatesMethod(), methods.change(this::revokeCertificates))
                .method(AccessGrpc.getListTokensMethod(), methods.read(this::listTokens))
                .method(AccessGrpc.getSetAuthMethod(), methods.change(this::setAuth))
                .method(AccessGrpc.getAuditMethod(), methods.read(this::audit))
                .build();
    }

    private void whoAmI(WhoAmIRequest request, Responder responder) {
        Identity identity = access.identity(responder.store().principal());
        responder.answer(Reply.of(WhoAmIResponse.newBuilder()
                .setUser(identity.user())
                .addAllRoles(identity.roles())
                .addAllGrants(
                        identity.grants().stream().map(AccessMessages::message).toList())));
    }

    private Reply putUser(Principal by, PutUserRequest request) {
        Optional<List<String>> roles = request.getSetRoles() ? Optional.of(request.getRolesList()) : Optional.empty();
        var seen = Optional.of(request.getSeen()).filter(_ -> request.hasSeen()).map(AccessMessages::user);
        boolean created = access.putUser(
                by, request.getName(), given(request.getPassword()), roles, expected(request.getOnlyNew(), seen));
        return Reply.of(PutUserResponse.newBuilder().setCreated(created));
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private Reply deleteUser(Principal by, DeleteUserRequest request) {
        return Reply.of(DeleteUserResponse.newBuilder().setDeleted(access.deleteUser(by, request.getName())));
    }

    private Reply listUsers(Principal by, ListUsersRequest request) {
        var users = access.users(by).stream().map(AccessMessages::message).toList();
        var page = ListPage.of(users, user -> user.getName(), request.getFrom(), request.getLimit());
        return Reply.of(ListUsersResponse.newBuilder().addAllUsers(page.items()).setNext(page.next()));
    }

    private Reply putRole(Principal by, PutRoleRequest request) {
        var role = AccessMessages.role(request.getRole());
        boolean created = request.hasSeen()
                ? access.changeGrants(
                        by, role, expected(request.getOnlyNew(), Optional.of(AccessMessages.role(request.getSeen()))))
                : access.putRole(by, role, expected(request.getOnlyNew(), Optional.empty()));
        return Reply.of(PutRoleResponse.newBuilder().setCreated(created));
    }

    /// Returns the condition that a request sets for the present user or role.
    private static <T> Predicate<Optional<T>> expected(boolean onlyNew, Optional<T> seen) {
        return present -> (!onlyNew || present.isEmpty()) && (seen.isEmpty() || seen.equals(present));
    }

    private Reply deleteRole(Principal by, DeleteRoleRequest request) {
        return Reply.of(DeleteRoleResponse.newBuilder().setDeleted(access.deleteRole(by, request.getName())));
    }

    private Reply listRoles(Principal by, ListRolesRequest request) {
        var writeOnly = access.writeOnly(by);
        var roles = access.roles(by).stream()
                .map(role -> AccessMessages.message(role, writeOnly.getOrDefault(role.name(), List.of())))
                .toList();
        var page = ListPage.of(roles, role -> role.getName(), request.getFrom(), request.getLimit());
        return Reply.of(ListRolesResponse.newBuilder().addAllRoles(page.items()).setNext(page.next()));
    }

    private Reply createToken(Principal by, CreateTokenRequest request) {
        CreatedToken created = access.createToken(by, given(request.getUser()), request.getNote(), request.getTtlMs());
        return Reply.of(CreateTokenResponse.newBuilder()
                .setToken(created.token())
                .setAbout(AccessMessages.message(created.about())));
    }

    private Reply revokeToken(Principal by, RevokeTokenRequest request) {
        return Reply.of(RevokeTokenResponse.newBuilder().setRevoked(access.revokeToken(by, request.getId())));
    }

    private Reply setAuth(Principal by, SetAuthRequest request) {
        if (request.getDisabled()) {
            access.accounts().suspend(by);
        } else {
            access.accounts().resume(by);
        }
        return Reply.of(SetAuthResponse.getDefaultInstance());
    }

    private Reply confirmUsers(Principal by) {
        return Reply.of(ConfirmUsersResponse.newBuilder()
                .setConfirmed(access.quarantine().confirm(by)));
    }

    private Reply revokeCertificates(Principal by, RevokeCertificatesRequest request) {
        return Reply.of(
                RevokeCertificatesResponse.newBuilder().setRevoked(access.revokeCertificates(by, request.getUser())));
    }

    private Reply listTokens(Principal by, ListTokensRequest request) {
        var tokens = access.tokens(by, given(request.getUser())).stream()
                .map(AccessMessages::message)
                .toList();
        var page = ListPage.of(tokens, AccessService::position, request.getFrom(), request.getLimit());
        return Reply.of(
                ListTokensResponse.newBuilder().addAllTokens(page.items()).setNext(page.next()));
    }

    /// Returns a text that sorts as tokens are listed: by their age, and then by their ids.
    private static String position(Token token) {
        return HexFormat.of().toHexDigits(token.getCreatedMs()) + token.getId();
    }

    private Reply audit(Principal by, AuditRequest request) {
        long before = Numbers.notNegative("before_id", request.getBeforeId());
        int limit = Numbers.limit(request.getLimit(), EVENTS_DEFAULT, EVENTS_MAX);
        var events = access.audit(by, before, limit).stream().map(AccessMessages::message);
        return Reply.of(AuditResponse.newBuilder().addAllEvents(events.toList()));
    }

    private LoginResponse login(LoginRequest request, Origin from, Optional<Authorization> before) {
        CreatedToken created = access.login(request.getUser(), request.getPassword(), request.getTtlMs(), from, before);
        return LoginResponse.newBuilder()
                .setToken(created.token())
                .setExpiresMs(created.about().expiresMillis())
                .setId(created.about().id())
                .build();
    }
}
