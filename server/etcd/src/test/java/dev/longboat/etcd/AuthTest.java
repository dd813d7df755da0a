package dev.longboat.etcd;

import static dev.longboat.etcd.OpenEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.etcdproto.AlarmRequest;
import dev.longboat.etcdproto.AlarmType;
import dev.longboat.etcdproto.AuthDisableRequest;
import dev.longboat.etcdproto.AuthEnableRequest;
import dev.longboat.etcdproto.AuthGrpc;
import dev.longboat.etcdproto.AuthRoleAddRequest;
import dev.longboat.etcdproto.AuthRoleGetRequest;
import dev.longboat.etcdproto.AuthRoleGrantPermissionRequest;
import dev.longboat.etcdproto.AuthRoleRevokePermissionRequest;
import dev.longboat.etcdproto.AuthUserAddRequest;
import dev.longboat.etcdproto.AuthUserDeleteRequest;
import dev.longboat.etcdproto.AuthUserGetRequest;
import dev.longboat.etcdproto.AuthUserGrantRoleRequest;
import dev.longboat.etcdproto.AuthUserListRequest;
import dev.longboat.etcdproto.AuthUserRevokeRoleRequest;
import dev.longboat.etcdproto.AuthenticateRequest;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseKeepAliveRequest;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.LeaseTimeToLiveRequest;
import dev.longboat.etcdproto.MaintenanceGrpc;
import dev.longboat.etcdproto.Permission;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the service `Auth`, and the rights that the other services ask for.
@Tag("ci")
final class AuthTest {
    private final OpenEtcd etcd = new OpenEtcd();

    /// Whoever calls it needs no login until [#enable] has given it that of `root`.
    private AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(etcd.channel);

    @AfterEach
    void close() {
        etcd.close();
    }

    private static void assertRefused(EtcdError expected, Runnable call) {
        Status status =
                catchThrowableOfType(StatusRuntimeException.class, call::run).getStatus();
        assertThat(status.getDescription()).isEqualTo(expected.text());
        assertThat(status.getCode()).isEqualTo(expected.status().getCode());
    }

    private static ClientInterceptor header(String name, String value) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    private String token(String user, String password) {
        return auth.authenticate(AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build())
                .getToken();
    }

    private ClientInterceptor as(String user) {
        return header("token", token(user, "pw"));
    }

    private void addUser(String name) {
        auth.userAdd(
                AuthUserAddRequest.newBuilder().setName(name).setPassword("pw").build());
    }

    private void addRole(String name) {
        auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
    }

    private void grantRole(String user, String role) {
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser(user)
                .setRole(role)
                .build());
    }

    private static Permission permission(Permission.Type type, String key, String end) {
        return Permission.newBuilder()
                .setPermType(type)
                .setKey(bytes(key))
                .setRangeEnd(bytes(end))
                .build();
    }

    private void grant(Permission permission) {
        auth.roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                .setName("app")
                .setPerm(permission)
                .build());
    }

    private void revoke(String key, String end) {
        auth.roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                .setRole("app")
                .setKey(bytes(key))
                .setRangeEnd(bytes(end))
                .build());
    }

    private void enable() {
        addUser("root");
        grantRole("root", "root");
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        auth = auth.withInterceptors(as("root"));
    }

    /// Makes the user `ada`, who has these permissions by the role `app`, and logs her in.
    private ClientInterceptor ada(Permission... permissions) {
        addUser("ada");
        addRole("app");
        grantRole("ada", "app");
        for (Permission permission : permissions) {
            grant(permission);
        }
        enable();
        return as("ada");
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("value"));
    }

    private static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static TxnRequest otherwise(RequestOp.Builder operation) {
        return TxnRequest.newBuilder().addFailure(operation).build();
    }

    private static ByteSequence sequence(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    @Test
    void jetcd_setsUpUsers_logsIn_andOpensTheStoreAgain() throws Exception {
        ByteSequence root = sequence("root");
        try (Client anybody = etcd.jetcd().build();
                Client administrator = etcd.jetcd().user(root).password(root).build()) {
            anybody.getAuthClient().userAdd(root, root).get();
            anybody.getAuthClient().userGrantRole(root, root).get();
            anybody.getKVClient().put(sequence("key"), sequence("before")).get();
            anybody.getAuthClient().authEnable().get();

            assertThatThrownBy(() -> anybody.getKVClient().get(sequence("key")).get())
                    .hasMessageContaining("user name is empty");
            administrator.getKVClient().put(sequence("key"), sequence("after")).get();
            assertThat(etcd.store.get("key").orElseThrow().version().author()).isEqualTo("root");

            administrator.getAuthClient().authDisable().get();
            assertThat(anybody.getKVClient().get(sequence("key")).get().getCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void token_isTakenFromEitherHeader_andIsSharedByRepeatedLogins() {
        assertRefused(EtcdError.AUTH_NOT_ENABLED, () -> token("root", "pw"));
        enable();
        String token = token("root", "pw");

        assertThat(token("root", "pw")).isEqualTo(token);
        etcd.kv.withInterceptors(header("authorization", token)).put(put("a").build());
        etcd.kv.withInterceptors(header("authorization", "Bearer " + token)).put(put("a").build());
        assertThat(etcd.kv
                        .withInterceptors(header("token", token))
                        .range(get("a"))
                        .getKvs(0)
                        .getVersion())
                .isEqualTo(2);
        assertRefused(EtcdError.USER_NAME_EMPTY, () -> etcd.kv.range(get("a")));
        assertRefused(
                EtcdError.INVALID_AUTH_TOKEN,
                () -> etcd.kv.withInterceptors(header("token", "x")).range(get("a")));
        assertRefused(EtcdError.AUTHENTICATION_FAILED, () -> token("root", "wrong"));
        assertRefused(EtcdError.AUTHENTICATION_FAILED, () -> token("nobody", "pw"));
    }

    @Test
    void changesThatBreakARule_getEtcdsErrors() {
        assertRefused(EtcdError.ROOT_USER_MISSING, () -> auth.authEnable(AuthEnableRequest.getDefaultInstance()));
        addRole("root");
        ada();

        assertRefused(EtcdError.USER_NAME_EMPTY, () -> addUser(""));
        assertRefused(EtcdError.USER_EXISTS, () -> addUser("ada"));
        assertRefused(EtcdError.ROLE_NAME_EMPTY, () -> addRole(""));
        assertRefused(EtcdError.ROLE_EXISTS, () -> addRole("root"));
        assertRefused(EtcdError.USER_NOT_FOUND, () -> grantRole("bob", "app"));
        assertRefused(EtcdError.ROLE_NOT_FOUND, () -> grantRole("ada", "none"));
        assertRefused(EtcdError.PERMISSION_NOT_GRANTED, () -> revoke("a", ""));
        assertRefused(EtcdError.INVALID_AUTH_MANAGEMENT, () -> grant(permission(Permission.Type.READ, "b", "a")));
        assertRefused(
                EtcdError.INVALID_AUTH_MANAGEMENT,
                () -> auth.userDelete(
                        AuthUserDeleteRequest.newBuilder().setName("root").build()));
        assertRefused(
                EtcdError.ROLE_NOT_GRANTED,
                () -> auth.userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                        .setName("ada")
                        .setRole("root")
                        .build()));
        assertThatThrownBy(() -> auth.userAdd(AuthUserAddRequest.newBuilder()
                        .setName("bob")
                        .setHashedPassword("x")
                        .build()))
                .hasMessageContaining("bcrypt");
    }

    @Test
    void permissions_areReplacedAndRevokedByTheirKeys_andUsersSeeOnlyTheirOwn() {
        Permission everything = permission(Permission.Type.READ, "\0", "\0");
        Permission key = permission(Permission.Type.WRITE, "k", "");
        AuthGrpc.AuthBlockingStub ada = AuthGrpc.newBlockingStub(etcd.channel)
                .withInterceptors(ada(permission(Permission.Type.READWRITE, "k", ""), key, everything));
        AuthRoleGetRequest app = AuthRoleGetRequest.newBuilder().setRole("app").build();

        assertThat(ada.roleGet(app).getPermList()).containsExactly(everything, key);
        revoke("", "\0");
        revoke("k", "");
        assertThat(ada.roleGet(app).getPermList()).isEmpty();
        assertThat(ada.userGet(AuthUserGetRequest.newBuilder().setName("ada").build())
                        .getRolesList())
                .containsExactly("app");
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> ada.userGet(
                        AuthUserGetRequest.newBuilder().setName("root").build()));
        assertRefused(EtcdError.PERMISSION_DENIED, () -> ada.userList(AuthUserListRequest.getDefaultInstance()));
        assertRefused(EtcdError.PERMISSION_DENIED, () -> ada.authDisable(AuthDisableRequest.getDefaultInstance()));
    }

    @Test
    void writeOnly_putsAndDeletes_butSeesNoValue() {
        KVGrpc.KVBlockingStub kv = etcd.kv.withInterceptors(ada(permission(Permission.Type.WRITE, "a", "c")));
        DeleteRangeRequest.Builder delete =
                DeleteRangeRequest.newBuilder().setKey(bytes("a")).setRangeEnd(bytes("c"));
        kv.put(put("b").build());

        assertThat(kv.put(put("b").build()).hasPrevKv()).isFalse();
        assertRefused(EtcdError.PERMISSION_DENIED, () -> kv.put(put("c").build()));
        assertRefused(EtcdError.PERMISSION_DENIED, () -> kv.range(get("b")));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.put(put("b").setPrevKv(true).build()));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.deleteRange(delete.clone().setPrevKv(true).build()));
        TxnRequest peek = otherwise(RequestOp.newBuilder().setRequestPut(put("b").setPrevKv(true)));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.txn(otherwise(RequestOp.newBuilder().setRequestTxn(peek))));
        assertThat(kv.deleteRange(delete.build()).getDeleted()).isEqualTo(1);
    }

    @Test
    void writeOnly_grantsAndRevokesLeases_butNotThoseOfOthers() {
        ClientInterceptor ada = ada(permission(Permission.Type.WRITE, "a", ""));
        LeaseGrpc.LeaseBlockingStub leases = LeaseGrpc.newBlockingStub(etcd.channel);
        LeaseGrantRequest minute = LeaseGrantRequest.newBuilder().setTTL(60).build();
        long own = leases.withInterceptors(ada).leaseGrant(minute).getID();
        long foreign = leases.withInterceptors(as("root")).leaseGrant(minute).getID();
        etcd.kv.withInterceptors(ada).put(put("a").setLease(own).build());

        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> etcd.kv
                        .withInterceptors(ada)
                        .put(put("a").setLease(foreign).build()));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> leases.withInterceptors(ada)
                        .leaseRevoke(
                                LeaseRevokeRequest.newBuilder().setID(foreign).build()));
        leases.withInterceptors(ada)
                .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(own).build());
        assertThat(etcd.store.get("a")).isEmpty();
    }

    @Test
    void txn_needsTheRightsOfTheBranchThatIsNotTaken_andCompactThoseOfRoot() {
        KVGrpc.KVBlockingStub kv = etcd.kv.withInterceptors(ada(permission(Permission.Type.READWRITE, "a", "")));

        assertThat(kv.txn(otherwise(RequestOp.newBuilder().setRequestRange(get("a"))))
                        .getSucceeded())
                .isTrue();
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.txn(otherwise(RequestOp.newBuilder().setRequestRange(get("b")))));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.txn(otherwise(RequestOp.newBuilder().setRequestPut(put("b")))));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.txn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder().setKey(bytes("b")))
                        .build()));
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> kv.compact(CompactionRequest.newBuilder().setRevision(2).build()));
    }

    private long leaseWith(String... keys) {
        long id = LeaseGrpc.newBlockingStub(etcd.channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build())
                .getID();
        for (String key : keys) {
            etcd.kv.put(put(key).setLease(id).build());
        }
        return id;
    }

    private long renew(ClientInterceptor user, long id) {
        var channel = ClientInterceptors.intercept(etcd.channel, user);
        return ClientCalls.blockingUnaryCall(
                        channel.newCall(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT),
                        LeaseKeepAliveRequest.newBuilder().setID(id).build())
                .getTTL();
    }

    @Test
    void leaseOfAnother_followsTheRightsToAllItsKeys() {
        long writable = leaseWith("a1", "a2");
        long readable = leaseWith("a3", "b");
        long hidden = leaseWith("a4", "c");
        long empty = leaseWith();
        ClientInterceptor ada =
                ada(permission(Permission.Type.READWRITE, "a", "b"), permission(Permission.Type.READ, "b", ""));
        var leases = LeaseGrpc.newBlockingStub(etcd.channel).withInterceptors(ada);
        var ask = LeaseTimeToLiveRequest.newBuilder().setKeys(true);

        for (long id : new long[] {readable, hidden, empty}) {
            assertRefused(EtcdError.PERMISSION_DENIED, () -> renew(ada, id));
            assertRefused(
                    EtcdError.PERMISSION_DENIED,
                    () -> etcd.kv
                            .withInterceptors(ada)
                            .put(put("a5").setLease(id).build()));
            assertRefused(
                    EtcdError.PERMISSION_DENIED,
                    () -> leases.leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(id).build()));
        }
        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> leases.leaseTimeToLive(ask.setID(hidden).build()));
        assertThat(leases.leaseTimeToLive(ask.setID(readable).build()).getKeysList())
                .containsExactly(bytes("a3"), bytes("b"));
        assertThat(renew(ada, writable)).isEqualTo(60);
        etcd.kv.withInterceptors(ada).put(put("a5").setLease(writable).build());
        leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(writable).build());
        assertThat(renew(ada, writable)).isZero();
        assertThat(etcd.store.statistics().keys()).isEqualTo(4);

        etcd.store.put("c", "without a lease");
        assertThat(renew(ada, hidden)).isEqualTo(60);
        etcd.kv.withInterceptors(ada).put(put("a5").setLease(hidden).build());
    }

    @Test
    void alarms_areOnlyForAdministrators() {
        ClientInterceptor ada = ada(permission(Permission.Type.READWRITE, "a", "b"));
        AlarmRequest raise = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setAlarm(AlarmType.NOSPACE)
                .build();

        assertRefused(
                EtcdError.PERMISSION_DENIED,
                () -> MaintenanceGrpc.newBlockingStub(etcd.channel)
                        .withInterceptors(ada)
                        .alarm(raise));
    }
}
