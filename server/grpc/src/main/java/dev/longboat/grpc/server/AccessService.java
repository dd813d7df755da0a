package dev.longboat.grpc.server;

import static dev.longboat.grpc.method.ReceivedMarshaller.received;

import dev.longboat.access.Access;
import dev.longboat.access.Authorization;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Identity;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.AccessMethods;
import dev.longboat.grpc.method.LoginMethod;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AuditRequest;
import dev.longboat.proto.v1.AuditResponse;
import dev.longboat.proto.v1.ConfirmUsersRequest;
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
                .method(
                        AccessGrpc.getLoginMethod(),
                        received(LoginRequest.parser()),
                        new LoginMethod<>(resources, this::login))
                .method(
                        AccessGrpc.getWhoAmIMethod(),
                        received(WhoAmIRequest.parser()),
                        UnaryMethod.forAnybody(
                                resources,
                                (_, responder) -> responder.answer(
                                        Reply.of(whoAmI(responder.store().principal())))))
                .method(AccessGrpc.getPutUserMethod(), received(PutUserRequest.parser()), methods.change(this::putUser))
                .method(
                        AccessGrpc.getDeleteUserMethod(),
                        received(DeleteUserRequest.parser()),
                        methods.change(this::deleteUser))
                .method(
                        AccessGrpc.getListUsersMethod(),
                        received(ListUsersRequest.parser()),
                        methods.read(this::listUsers))
                .method(AccessGrpc.getPutRoleMethod(), received(PutRoleRequest.parser()), methods.change(this::putRole))
                .method(
                        AccessGrpc.getDeleteRoleMethod(),
                        received(DeleteRoleRequest.parser()),
                        methods.change(this::deleteRole))
                .method(
                        AccessGrpc.getListRolesMethod(),
                        received(ListRolesRequest.parser()),
                        methods.read(this::listRoles))
                .method(
                        AccessGrpc.getCreateTokenMethod(),
                        received(CreateTokenRequest.parser()),
                        methods.change(this::createToken))
                .method(
                        AccessGrpc.getRevokeTokenMethod(),
                        received(RevokeTokenRequest.parser()),
                        methods.change(this::revokeToken))
                .method(
                        AccessGrpc.getConfirmUsersMethod(),
                        received(ConfirmUsersRequest.parser()),
                        methods.change((by, _) -> confirmUsers(by)))
                .method(
                        AccessGrpc.getRevokeCertificatesMethod(),
                        received(RevokeCertificatesRequest.parser()),
                        methods.change(this::revokeCertificates))
                .method(
                        AccessGrpc.getListTokensMethod(),
                        received(ListTokensRequest.parser()),
                        methods.read(this::listTokens))
                .method(AccessGrpc.getSetAuthMethod(), received(SetAuthRequest.parser()), methods.change(this::setAuth))
                .method(AccessGrpc.getAuditMethod(), received(AuditRequest.parser()), methods.read(this::audit))
                .build();
    }

    private WhoAmIResponse whoAmI(Principal by) {
        Identity identity = access.identity(by);
        return WhoAmIResponse.newBuilder()
                .setUser(identity.user())
                .addAllRoles(identity.roles())
                .addAllGrants(
                        identity.grants().stream().map(AccessMessages::message).toList())
                .build();
    }

    private PutUserResponse putUser(Principal by, PutUserRequest request) {
        boolean created = access.putUser(
                by,
                request.getName(),
                given(request.getPassword()),
                request.getSetRoles() ? Optional.of(request.getRolesList()) : Optional.empty(),
                expected(
                        request.getOnlyNew(),
                        request.hasSeen() ? Optional.of(AccessMessages.user(request.getSeen())) : Optional.empty()));
        return PutUserResponse.newBuilder().setCreated(created).build();
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private DeleteUserResponse deleteUser(Principal by, DeleteUserRequest request) {
        return DeleteUserResponse.newBuilder()
                .setDeleted(access.deleteUser(by, request.getName()))
                .build();
    }

    private ListUsersResponse listUsers(Principal by, ListUsersRequest request) {
        var users = access.users(by).stream().map(AccessMessages::message).toList();
        var page = ListPage.of(users, user -> user.getName(), request.getFrom(), request.getLimit());
        return ListUsersResponse.newBuilder()
                .addAllUsers(page.items())
                .setNext(page.next())
                .build();
    }

    private PutRoleResponse putRole(Principal by, PutRoleRequest request) {
        var role = AccessMessages.role(request.getRole());
        boolean created = request.hasSeen()
                ? access.changeGrants(
                        by, role, expected(request.getOnlyNew(), Optional.of(AccessMessages.role(request.getSeen()))))
                : access.putRole(by, role, expected(request.getOnlyNew(), Optional.empty()));
        return PutRoleResponse.newBuilder().setCreated(created).build();
    }

    /// Returns the condition that a request sets for the present user or role.
    private static <T> Predicate<Optional<T>> expected(boolean onlyNew, Optional<T> seen) {
        return present -> (!onlyNew || present.isEmpty()) && (seen.isEmpty() || seen.equals(present));
    }

    private DeleteRoleResponse deleteRole(Principal by, DeleteRoleRequest request) {
        return DeleteRoleResponse.newBuilder()
                .setDeleted(access.deleteRole(by, request.getName()))
                .build();
    }

    private ListRolesResponse listRoles(Principal by, ListRolesRequest request) {
        var writeOnly = access.writeOnly(by);
        var roles = access.roles(by).stream()
                .map(role -> AccessMessages.message(role, writeOnly.getOrDefault(role.name(), List.of())))
                .toList();
        var page = ListPage.of(roles, role -> role.getName(), request.getFrom(), request.getLimit());
        return ListRolesResponse.newBuilder()
                .addAllRoles(page.items())
                .setNext(page.next())
                .build();
    }

    private CreateTokenResponse createToken(Principal by, CreateTokenRequest request) {
        CreatedToken created = access.createToken(by, given(request.getUser()), request.getNote(), request.getTtlMs());
        return CreateTokenResponse.newBuilder()
                .setToken(created.token())
                .setAbout(AccessMessages.message(created.about()))
                .build();
    }

    private RevokeTokenResponse revokeToken(Principal by, RevokeTokenRequest request) {
        return RevokeTokenResponse.newBuilder()
                .setRevoked(access.revokeToken(by, request.getId()))
                .build();
    }

    private SetAuthResponse setAuth(Principal by, SetAuthRequest request) {
        if (request.getDisabled()) {
            access.accounts().suspend(by);
        } else {
            access.accounts().resume(by);
        }
        return SetAuthResponse.getDefaultInstance();
    }

    private ConfirmUsersResponse confirmUsers(Principal by) {
        return ConfirmUsersResponse.newBuilder()
                .setConfirmed(access.quarantine().confirm(by))
                .build();
    }

    private RevokeCertificatesResponse revokeCertificates(Principal by, RevokeCertificatesRequest request) {
        return RevokeCertificatesResponse.newBuilder()
                .setRevoked(access.revokeCertificates(by, request.getUser()))
                .build();
    }

    private ListTokensResponse listTokens(Principal by, ListTokensRequest request) {
        var tokens = access.tokens(by, given(request.getUser())).stream()
                .map(AccessMessages::message)
                .toList();
        var page = ListPage.of(tokens, AccessService::position, request.getFrom(), request.getLimit());
        return ListTokensResponse.newBuilder()
                .addAllTokens(page.items())
                .setNext(page.next())
                .build();
    }

    /// Returns a text that sorts as tokens are listed: by their age, and then by their ids.
    private static String position(Token token) {
        return HexFormat.of().toHexDigits(token.getCreatedMs()) + token.getId();
    }

    private AuditResponse audit(Principal by, AuditRequest request) {
        long before = Numbers.notNegative("before_id", request.getBeforeId());
        long asked = Numbers.notNegative("limit", request.getLimit());
        int limit = (int) (asked == 0 ? EVENTS_DEFAULT : Math.min(asked, EVENTS_MAX));
        return AuditResponse.newBuilder()
                .addAllEvents(access.audit(by, before, limit).stream()
                        .map(AccessMessages::message)
                        .toList())
                .build();
    }

    private LoginResponse login(LoginRequest request, Origin from, Optional<Authorization> before) {
        CreatedToken created =
                resources.access().login(request.getUser(), request.getPassword(), request.getTtlMs(), from, before);
        return LoginResponse.newBuilder()
                .setToken(created.token())
                .setExpiresMs(created.about().expiresMillis())
                .setId(created.about().id())
                .build();
    }
}
