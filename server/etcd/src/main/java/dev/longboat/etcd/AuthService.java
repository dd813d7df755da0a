package dev.longboat.etcd;

import com.google.protobuf.MessageLite;
import dev.longboat.access.AccountException;
import dev.longboat.access.Accounts;
import dev.longboat.access.Authorization;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.RefusedException;
import dev.longboat.etcdproto.AuthDisableRequest;
import dev.longboat.etcdproto.AuthDisableResponse;
import dev.longboat.etcdproto.AuthEnableRequest;
import dev.longboat.etcdproto.AuthEnableResponse;
import dev.longboat.etcdproto.AuthGrpc;
import dev.longboat.etcdproto.AuthRoleAddRequest;
import dev.longboat.etcdproto.AuthRoleAddResponse;
import dev.longboat.etcdproto.AuthRoleDeleteRequest;
import dev.longboat.etcdproto.AuthRoleDeleteResponse;
import dev.longboat.etcdproto.AuthRoleGetRequest;
import dev.longboat.etcdproto.AuthRoleGetResponse;
import dev.longboat.etcdproto.AuthRoleGrantPermissionRequest;
import dev.longboat.etcdproto.AuthRoleGrantPermissionResponse;
import dev.longboat.etcdproto.AuthRoleListRequest;
import dev.longboat.etcdproto.AuthRoleListResponse;
import dev.longboat.etcdproto.AuthRoleRevokePermissionRequest;
import dev.longboat.etcdproto.AuthRoleRevokePermissionResponse;
import dev.longboat.etcdproto.AuthStatusRequest;
import dev.longboat.etcdproto.AuthStatusResponse;
import dev.longboat.etcdproto.AuthUserAddRequest;
import dev.longboat.etcdproto.AuthUserAddResponse;
import dev.longboat.etcdproto.AuthUserChangePasswordRequest;
import dev.longboat.etcdproto.AuthUserChangePasswordResponse;
import dev.longboat.etcdproto.AuthUserDeleteRequest;
import dev.longboat.etcdproto.AuthUserDeleteResponse;
import dev.longboat.etcdproto.AuthUserGetRequest;
import dev.longboat.etcdproto.AuthUserGetResponse;
import dev.longboat.etcdproto.AuthUserGrantRoleRequest;
import dev.longboat.etcdproto.AuthUserGrantRoleResponse;
import dev.longboat.etcdproto.AuthUserListRequest;
import dev.longboat.etcdproto.AuthUserListResponse;
import dev.longboat.etcdproto.AuthUserRevokeRoleRequest;
import dev.longboat.etcdproto.AuthUserRevokeRoleResponse;
import dev.longboat.etcdproto.AuthenticateRequest;
import dev.longboat.etcdproto.AuthenticateResponse;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.grpc.method.AccessMethods;
import dev.longboat.grpc.method.LoginMethod;
import dev.longboat.grpc.method.ServiceAssembly;
import dev.longboat.grpc.method.UnaryMethod;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.BiFunction;

/// Implements the service `etcdserverpb.Auth` over the [Accounts] that all APIs share. Its handlers
/// never block, because their work runs on the reader pool. Safe for concurrent use.
final class AuthService implements BindableService {
    private final EtcdContext context;
    private final Accounts accounts;
    private final AccessMethods methods;

    AuthService(EtcdContext context) {
        this.context = context;
        this.accounts = context.resources().access().accounts();
        this.methods = new AccessMethods(context.resources());
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new ServiceAssembly(AuthGrpc.getServiceDescriptor())
                .method(
                        AuthGrpc.getAuthenticateMethod(),
                        context.requests(AuthenticateRequest.parser()),
                        new LoginMethod<>(context.resources(), this::authenticate))
                .method(
                        AuthGrpc.getAuthEnableMethod(),
                        context.requests(AuthEnableRequest.parser()),
                        change(this::enable))
                .method(
                        AuthGrpc.getAuthDisableMethod(),
                        context.requests(AuthDisableRequest.parser()),
                        change(this::disable))
                .method(
                        AuthGrpc.getAuthStatusMethod(),
                        context.requests(AuthStatusRequest.parser()),
                        read(this::status))
                .method(
                        AuthGrpc.getUserAddMethod(),
                        context.requests(AuthUserAddRequest.parser()),
                        change(this::addUser))
                .method(AuthGrpc.getUserGetMethod(), context.requests(AuthUserGetRequest.parser()), read(this::getUser))
                .method(
                        AuthGrpc.getUserListMethod(),
                        context.requests(AuthUserListRequest.parser()),
                        read(this::listUsers))
                .method(
                        AuthGrpc.getUserDeleteMethod(),
                        context.requests(AuthUserDeleteRequest.parser()),
                        change(this::deleteUser))
                .method(
                        AuthGrpc.getUserChangePasswordMethod(),
                        context.requests(AuthUserChangePasswordRequest.parser()),
                        change(this::changePassword))
                .method(
                        AuthGrpc.getUserGrantRoleMethod(),
                        context.requests(AuthUserGrantRoleRequest.parser()),
                        change(this::grantRole))
                .method(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        context.requests(AuthUserRevokeRoleRequest.parser()),
                        change(this::revokeRole))
                .method(
                        AuthGrpc.getRoleAddMethod(),
                        context.requests(AuthRoleAddRequest.parser()),
                        change(this::addRole))
                .method(AuthGrpc.getRoleGetMethod(), context.requests(AuthRoleGetRequest.parser()), read(this::getRole))
                .method(
                        AuthGrpc.getRoleListMethod(),
                        context.requests(AuthRoleListRequest.parser()),
                        read(this::listRoles))
                .method(
                        AuthGrpc.getRoleDeleteMethod(),
                        context.requests(AuthRoleDeleteRequest.parser()),
                        change(this::deleteRole))
                .method(
                        AuthGrpc.getRoleGrantPermissionMethod(),
                        context.requests(AuthRoleGrantPermissionRequest.parser()),
                        change(this::grantPermission))
                .method(
                        AuthGrpc.getRoleRevokePermissionMethod(),
                        context.requests(AuthRoleRevokePermissionRequest.parser()),
                        change(this::revokePermission))
                .build();
    }

    private AuthenticateResponse authenticate(
            AuthenticateRequest request, Origin from, Optional<Authorization> before) {
        try {
            String token = accounts.login(request.getName(), request.getPassword(), from, before)
                    .token();
            return AuthenticateResponse.newBuilder()
                    .setHeader(header())
                    .setToken(token)
                    .build();
        } catch (AccountException e) {
            throw refusal(e);
        } catch (UnauthenticatedException e) {
            if (e.waitMillis() == 0 && context.resources().access().quarantine().isActive()) {
                throw new RefusedException(EtcdFailures.verbatim(
                        Status.Code.INVALID_ARGUMENT,
                        EtcdError.AUTHENTICATION_FAILED.status().getDescription() + "; " + e.getMessage()));
            }
            throw e.waitMillis() > 0 ? e : EtcdError.AUTHENTICATION_FAILED.refusal();
        }
    }

    private AuthEnableResponse enable(Principal by, AuthEnableRequest request) {
        accounts.enforce(by);
        return AuthEnableResponse.newBuilder().setHeader(header()).build();
    }

    private AuthDisableResponse disable(Principal by, AuthDisableRequest request) {
        accounts.suspend(by);
        return AuthDisableResponse.newBuilder().setHeader(header()).build();
    }

    /// The revision of etcd's users begins at 1.
    private AuthStatusResponse status(Principal by, AuthStatusRequest request) {
        Accounts.Status status = accounts.status(by);
        return AuthStatusResponse.newBuilder()
                .setHeader(header())
                .setEnabled(status.isEnforced())
                .setAuthRevision(status.changeCount() + 1)
                .build();
    }

    private AuthUserAddResponse addUser(Principal by, AuthUserAddRequest request) {
        if (request.getName().isEmpty()) {
            throw EtcdError.USER_NAME_EMPTY.refusal();
        }
        requireNoHash(request.getHashedPassword());
        boolean hasPassword =
                !request.getOptions().getNoPassword() && !request.getPassword().isEmpty();
        accounts.addUser(by, request.getName(), hasPassword ? Optional.of(request.getPassword()) : Optional.empty());
        return AuthUserAddResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserGetResponse getUser(Principal by, AuthUserGetRequest request) {
        return AuthUserGetResponse.newBuilder()
                .addAllRoles(accounts.rolesOf(by, request.getName()))
                .setHeader(header())
                .build();
    }

    private AuthUserListResponse listUsers(Principal by, AuthUserListRequest request) {
        return AuthUserListResponse.newBuilder()
                .addAllUsers(accounts.userNames(by))
                .setHeader(header())
                .build();
    }

    private AuthUserDeleteResponse deleteUser(Principal by, AuthUserDeleteRequest request) {
        accounts.deleteUser(by, request.getName());
        return AuthUserDeleteResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserChangePasswordResponse changePassword(Principal by, AuthUserChangePasswordRequest request) {
        requireNoHash(request.getHashedPassword());
        accounts.changePassword(by, request.getName(), request.getPassword());
        return AuthUserChangePasswordResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserGrantRoleResponse grantRole(Principal by, AuthUserGrantRoleRequest request) {
        accounts.grantRole(by, request.getUser(), request.getRole());
        return AuthUserGrantRoleResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserRevokeRoleResponse revokeRole(Principal by, AuthUserRevokeRoleRequest request) {
        accounts.revokeRole(by, request.getName(), request.getRole());
        return AuthUserRevokeRoleResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleAddResponse addRole(Principal by, AuthRoleAddRequest request) {
        if (request.getName().isEmpty()) {
            throw EtcdError.ROLE_NAME_EMPTY.refusal();
        }
        accounts.addRole(by, request.getName());
        return AuthRoleAddResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleGetResponse getRole(Principal by, AuthRoleGetRequest request) {
        return AuthRoleGetResponse.newBuilder()
                .addAllPerm(accounts.permissionsOf(by, request.getRole()).stream()
                        .map(Permissions::message)
                        .toList())
                .setHeader(header())
                .build();
    }

    private AuthRoleListResponse listRoles(Principal by, AuthRoleListRequest request) {
        return AuthRoleListResponse.newBuilder()
                .addAllRoles(accounts.roleNames(by))
                .setHeader(header())
                .build();
    }

    private AuthRoleDeleteResponse deleteRole(Principal by, AuthRoleDeleteRequest request) {
        accounts.deleteRole(by, request.getRole());
        return AuthRoleDeleteResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleGrantPermissionResponse grantPermission(Principal by, AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw EtcdError.PERMISSION_NOT_GIVEN.refusal();
        }
        accounts.grantPermission(by, request.getName(), Permissions.of(request.getPerm()));
        return AuthRoleGrantPermissionResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleRevokePermissionResponse revokePermission(Principal by, AuthRoleRevokePermissionRequest request) {
        accounts.revokePermission(
                by,
                request.getRole(),
                Permissions.keys(request.getKey(), request.getRangeEnd())
                        .orElseThrow(EtcdError.PERMISSION_NOT_GRANTED::refusal));
        return AuthRoleRevokePermissionResponse.newBuilder().setHeader(header()).build();
    }

    private static void requireNoHash(String hashedPassword) {
        if (!hashedPassword.isEmpty()) {
            throw new RefusedException(EtcdFailures.verbatim(
                    Status.Code.INVALID_ARGUMENT,
                    "Longboat hashes passwords with Argon2id and takes no bcrypt hash: send the password itself"));
        }
    }

    /// Returns the header of a response. Its revision is the node's, because a user without any
    /// right may not ask the store.
    private ResponseHeader header() {
        return context.headers().at(context.resources().membership().here().getRevision());
    }

    private <Q> UnaryMethod<Q> read(BiFunction<Principal, Q, MessageLite> call) {
        return methods.read(withEtcdErrors(call));
    }

    private <Q> UnaryMethod<Q> change(BiFunction<Principal, Q, MessageLite> call) {
        return methods.change(withEtcdErrors(call));
    }

    private static <Q> BiFunction<Principal, Q, MessageLite> withEtcdErrors(
            BiFunction<Principal, Q, MessageLite> call) {
        return (by, request) -> {
            try {
                return call.apply(by, request);
            } catch (AccountException e) {
                throw refusal(e);
            }
        };
    }

    private static RefusedException refusal(AccountException broken) {
        EtcdError error = switch (broken.reason()) {
            case USER_EXISTS -> EtcdError.USER_EXISTS;
            case USER_NOT_FOUND -> EtcdError.USER_NOT_FOUND;
            case ROLE_EXISTS -> EtcdError.ROLE_EXISTS;
            case ROLE_NOT_FOUND -> EtcdError.ROLE_NOT_FOUND;
            case ROLE_NOT_GRANTED -> EtcdError.ROLE_NOT_GRANTED;
            case PERMISSION_NOT_GRANTED -> EtcdError.PERMISSION_NOT_GRANTED;
            case ROOT_NOT_FOUND -> EtcdError.ROOT_USER_MISSING;
            case ROOT_LACKS_ROLE -> EtcdError.ROOT_ROLE_MISSING;
            case ROOT_NEEDED -> EtcdError.INVALID_AUTH_MANAGEMENT;
            case NOT_ENFORCED -> EtcdError.AUTH_NOT_ENABLED;
        };
        return error.refusal();
    }
}
