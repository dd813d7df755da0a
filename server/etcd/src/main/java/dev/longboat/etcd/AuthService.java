package dev.longboat.etcd;

import com.google.protobuf.MessageLite;
import dev.longboat.access.AccountException;
import dev.longboat.access.Accounts;
import dev.longboat.access.Authorization;
import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.calls.RefusedException;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.AuthGrpc;
import dev.longboat.etcdproto.AuthRoleAddRequest;
import dev.longboat.etcdproto.AuthRoleGetRequest;
import dev.longboat.etcdproto.AuthRoleGetResponse;
import dev.longboat.etcdproto.AuthRoleGrantPermissionRequest;
import dev.longboat.etcdproto.AuthRoleListResponse;
import dev.longboat.etcdproto.AuthRoleRevokePermissionRequest;
import dev.longboat.etcdproto.AuthStatusResponse;
import dev.longboat.etcdproto.AuthUserAddRequest;
import dev.longboat.etcdproto.AuthUserChangePasswordRequest;
import dev.longboat.etcdproto.AuthUserGetRequest;
import dev.longboat.etcdproto.AuthUserGetResponse;
import dev.longboat.etcdproto.AuthUserListResponse;
import dev.longboat.etcdproto.AuthenticateRequest;
import dev.longboat.etcdproto.AuthenticateResponse;
import dev.longboat.grpc.method.AccessMethods;
import dev.longboat.grpc.method.LoginMethod;
import dev.longboat.grpc.method.UnaryMethod;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.BiConsumer;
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
        return context.service(AuthGrpc.getServiceDescriptor())
                .method(AuthGrpc.getAuthenticateMethod(), new LoginMethod<>(context.resources(), this::authenticate))
                .method(AuthGrpc.getAuthEnableMethod(), change((by, _) -> accounts.enforce(by)))
                .method(AuthGrpc.getAuthDisableMethod(), change((by, _) -> accounts.suspend(by)))
                .method(AuthGrpc.getAuthStatusMethod(), read((by, _) -> status(by)))
                .method(AuthGrpc.getUserAddMethod(), change(this::addUser))
                .method(AuthGrpc.getUserGetMethod(), read(this::getUser))
                .method(
                        AuthGrpc.getUserListMethod(),
                        read((by, _) -> AuthUserListResponse.newBuilder().addAllUsers(accounts.userNames(by))))
                .method(
                        AuthGrpc.getUserDeleteMethod(),
                        change((by, request) -> accounts.deleteUser(by, request.getName())))
                .method(AuthGrpc.getUserChangePasswordMethod(), change(this::changePassword))
                .method(
                        AuthGrpc.getUserGrantRoleMethod(),
                        change((by, request) -> accounts.grantRole(by, request.getUser(), request.getRole())))
                .method(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        change((by, request) -> accounts.revokeRole(by, request.getName(), request.getRole())))
                .method(AuthGrpc.getRoleAddMethod(), change(this::addRole))
                .method(AuthGrpc.getRoleGetMethod(), read(this::getRole))
                .method(
                        AuthGrpc.getRoleListMethod(),
                        read((by, _) -> AuthRoleListResponse.newBuilder().addAllRoles(accounts.roleNames(by))))
                .method(
                        AuthGrpc.getRoleDeleteMethod(),
                        change((by, request) -> accounts.deleteRole(by, request.getRole())))
                .method(AuthGrpc.getRoleGrantPermissionMethod(), change(this::grantPermission))
                .method(AuthGrpc.getRoleRevokePermissionMethod(), change(this::revokePermission))
                .build();
    }

    private AuthenticateResponse authenticate(
            AuthenticateRequest request, Origin from, Optional<Authorization> before) {
        try {
            String token = accounts.login(request.getName(), request.getPassword(), from, before)
                    .token();
            return AuthenticateResponse.newBuilder()
                    .setHeader(context.headers().at(revision()))
                    .setToken(token)
                    .build();
        } catch (AccountException e) {
            throw refusal(e);
        } catch (UnauthenticatedException e) {
            if (e.waitMillis() == 0 && context.resources().access().quarantine().isActive()) {
                throw EtcdFailures.refusal(
                        Status.Code.INVALID_ARGUMENT,
                        EtcdError.AUTHENTICATION_FAILED.status().getDescription() + "; " + e.getMessage());
            }
            throw e.waitMillis() > 0 ? e : EtcdError.AUTHENTICATION_FAILED.refusal();
        }
    }

    /// The revision of etcd's users begins at 1.
    private AuthStatusResponse.Builder status(Principal by) {
        Accounts.Status status = accounts.status(by);
        return AuthStatusResponse.newBuilder()
                .setEnabled(status.isEnforced())
                .setAuthRevision(status.changeCount() + 1);
    }

    private void addUser(Principal by, AuthUserAddRequest request) {
        EtcdError.USER_NAME_EMPTY.throwIf(request.getName().isEmpty());
        requireNoHash(request.getHashedPassword());
        boolean hasPassword =
                !request.getOptions().getNoPassword() && !request.getPassword().isEmpty();
        accounts.addUser(by, request.getName(), hasPassword ? Optional.of(request.getPassword()) : Optional.empty());
    }

    private AuthUserGetResponse.Builder getUser(Principal by, AuthUserGetRequest request) {
        return AuthUserGetResponse.newBuilder().addAllRoles(accounts.rolesOf(by, request.getName()));
    }

    private void changePassword(Principal by, AuthUserChangePasswordRequest request) {
        requireNoHash(request.getHashedPassword());
        accounts.changePassword(by, request.getName(), request.getPassword());
    }

    private void addRole(Principal by, AuthRoleAddRequest request) {
        EtcdError.ROLE_NAME_EMPTY.throwIf(request.getName().isEmpty());
        accounts.addRole(by, request.getName());
    }

    private AuthRoleGetResponse.Builder getRole(Principal by, AuthRoleGetRequest request) {
        return AuthRoleGetResponse.newBuilder()
                .addAllPerm(accounts.permissionsOf(by, request.getRole()).stream()
                        .map(Permissions::message)
                        .toList());
    }

    private void grantPermission(Principal by, AuthRoleGrantPermissionRequest request) {
        EtcdError.PERMISSION_NOT_GIVEN.throwIf(!request.hasPerm());
        accounts.grantPermission(by, request.getName(), Permissions.of(request.getPerm()));
    }

    private void revokePermission(Principal by, AuthRoleRevokePermissionRequest request) {
        accounts.revokePermission(
                by,
                request.getRole(),
                Permissions.keys(request.getKey(), request.getRangeEnd())
                        .orElseThrow(EtcdError.PERMISSION_NOT_GRANTED::refusal));
    }

    private static void requireNoHash(String hashedPassword) {
        if (!hashedPassword.isEmpty()) {
            throw EtcdFailures.refusal(
                    Status.Code.INVALID_ARGUMENT,
                    "Longboat hashes passwords with Argon2id and takes no bcrypt hash: send the password itself");
        }
    }

    /// Returns the revision for the header of a response. It is the node's, because a user without
    /// any right may not ask the store.
    private long revision() {
        return context.resources().membership().here().getRevision();
    }

    /// @param call returns the response without its header
    private <Q> UnaryMethod<Q> read(BiFunction<Principal, Q, MessageLite.Builder> call) {
        return methods.read(withEtcdErrors((by, request) -> {
            Reply.Part fields = new Reply.Fields(call.apply(by, request));
            return Reply.of(context.headers().part(revision()), fields);
        }));
    }

    /// The response to a change is only a header.
    private <Q> UnaryMethod<Q> change(BiConsumer<Principal, Q> call) {
        return methods.change(withEtcdErrors((by, request) -> {
            call.accept(by, request);
            return Reply.of(context.headers().part(revision()));
        }));
    }

    private static <Q> BiFunction<Principal, Q, Reply> withEtcdErrors(BiFunction<Principal, Q, Reply> call) {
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
