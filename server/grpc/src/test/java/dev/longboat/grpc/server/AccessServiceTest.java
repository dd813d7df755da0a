package dev.longboat.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.proto.v1.AccessGrpc;
import dev.longboat.proto.v1.AuditEvent;
import dev.longboat.proto.v1.AuditRequest;
import dev.longboat.proto.v1.CreateTokenRequest;
import dev.longboat.proto.v1.CreateTokenResponse;
import dev.longboat.proto.v1.DeleteRoleRequest;
import dev.longboat.proto.v1.DeleteUserRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.Grant;
import dev.longboat.proto.v1.KeyRange;
import dev.longboat.proto.v1.ListRolesRequest;
import dev.longboat.proto.v1.ListTokensRequest;
import dev.longboat.proto.v1.ListUsersRequest;
import dev.longboat.proto.v1.LoginRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.PutRoleRequest;
import dev.longboat.proto.v1.PutUserRequest;
import dev.longboat.proto.v1.RevokeTokenRequest;
import dev.longboat.proto.v1.Right;
import dev.longboat.proto.v1.Role;
import dev.longboat.proto.v1.User;
import dev.longboat.proto.v1.WhoAmIRequest;
import dev.longboat.proto.v1.WhoAmIResponse;
import io.grpc.Metadata;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses the service `longboat.v1.Access` as a client does.
final class AccessServiceTest {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir
    private Path directory;

    private OpenService service;
    private AccessGrpc.AccessBlockingStub stranger;

    @BeforeEach
    void open() {
        service = OpenService.at(directory);
        stranger = AccessGrpc.newBlockingStub(service.channel);
    }

    @AfterEach
    void close() {
        service.close();
    }

    private static <S extends AbstractStub<S>> S with(String token, S stub) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// Makes the user root, and logs him in.
    private AccessGrpc.AccessBlockingStub root() {
        assertThat(stranger.putUser(PutUserRequest.newBuilder()
                                .setName("root")
                                .setPassword("correct horse")
                                .setSetRoles(true)
                                .addRoles("root")
                                .build())
                        .getCreated())
                .isTrue();
        return with(login("root", "correct horse"), stranger);
    }

    private String login(String user, String password) {
        return stranger.login(LoginRequest.newBuilder()
                        .setUser(user)
                        .setPassword(password)
                        .build())
                .getToken();
    }

    private static Grant.Builder grant(Right right) {
        return Grant.newBuilder().setRight(right);
    }

    @Test
    @Tag("ci")
    void theLifeOfAUser_fromTheFirstLoginToTheLastRefusal() {
        AccessGrpc.AccessBlockingStub root = root();
        Role role = Role.newBuilder()
                .setName("dev")
                .addGrants(grant(Right.READ).setKey(OpenService.bytes("one")))
                .addGrants(grant(Right.WRITE).setPrefix(OpenService.bytes("dev/")))
                .addGrants(grant(Right.ADMIN)
                        .setRange(KeyRange.newBuilder()
                                .setFrom(OpenService.bytes("a"))
                                .setTo(OpenService.bytes("ab"))))
                .addGrants(grant(Right.READ).setRange(KeyRange.newBuilder().setFrom(OpenService.bytes("x"))))
                .build();
        assertThat(root.putRole(PutRoleRequest.newBuilder().setRole(role).build())
                        .getCreated())
                .isTrue();
        assertThat(root.listRoles(ListRolesRequest.getDefaultInstance()).getRolesList())
                .contains(role)
                .extracting(Role::getName)
                .containsExactly("dev", "root");
        root.putUser(PutUserRequest.newBuilder()
                .setName("eva")
                .setPassword("password of eva")
                .setSetRoles(true)
                .addRoles("dev")
                .build());
        assertThat(root.listUsers(ListUsersRequest.getDefaultInstance()).getUsersList())
                .containsExactly(
                        User.newBuilder()
                                .setName("eva")
                                .addRoles("dev")
                                .setHasPassword(true)
                                .build(),
                        User.newBuilder()
                                .setName("root")
                                .addRoles("root")
                                .setHasPassword(true)
                                .build());

        String token = login("eva", "password of eva");
        AccessGrpc.AccessBlockingStub eva = with(token, stranger);
        assertThat(eva.whoAmI(WhoAmIRequest.getDefaultInstance()))
                .isEqualTo(WhoAmIResponse.newBuilder()
                        .setUser("eva")
                        .addRoles("dev")
                        .addAllGrants(role.getGrantsList())
                        .build());
        LongboatGrpc.LongboatBlockingStub store = with(token, service.stub());
        assertThat(store.get(get("dev/1")).hasVersion()).isFalse();
        assertThat(OpenService.refused(() -> store.get(get("prod/1"))))
                .startsWith("PERMISSION_DENIED PERMISSION_DENIED");
        assertThat(OpenService.refused(() -> service.get("dev/1"))).startsWith("UNAUTHENTICATED UNAUTHENTICATED");
        assertThat(OpenService.refused(() -> eva.listUsers(ListUsersRequest.getDefaultInstance())))
                .startsWith("PERMISSION_DENIED PERMISSION_DENIED");

        assertThat(root.deleteRole(DeleteRoleRequest.newBuilder().setName("dev").build())
                        .getDeleted())
                .isTrue();
        assertThat(OpenService.refused(() -> store.get(get("dev/1"))))
                .startsWith("PERMISSION_DENIED PERMISSION_DENIED");
        assertThat(root.deleteUser(DeleteUserRequest.newBuilder().setName("eva").build())
                        .getDeleted())
                .isTrue();
        assertThat(OpenService.refused(() -> store.get(get("dev/1")))).startsWith("UNAUTHENTICATED UNAUTHENTICATED");
    }

    private static GetRequest get(String key) {
        return GetRequest.newBuilder().setKey(OpenService.bytes(key)).build();
    }

    @Test
    void aToken_isMadeShownAndRevoked() {
        AccessGrpc.AccessBlockingStub root = root();
        CreateTokenResponse created = root.createToken(
                CreateTokenRequest.newBuilder().setNote("for a job").build());
        AccessGrpc.AccessBlockingStub job = with(created.getToken(), stranger);
        assertThat(job.listTokens(ListTokensRequest.newBuilder().setUser("root").build())
                        .getTokensList())
                .hasSize(2)
                .contains(created.getAbout());
        RevokeTokenRequest revocation = RevokeTokenRequest.newBuilder()
                .setId(created.getAbout().getId())
                .build();
        assertThat(root.revokeToken(revocation).getRevoked()).isTrue();
        assertThat(OpenService.refused(() -> job.whoAmI(WhoAmIRequest.getDefaultInstance())))
                .startsWith("UNAUTHENTICATED UNAUTHENTICATED");
    }

    @Test
    @Tag("ci")
    void aLoginAfterFailures_waitsAndThenSucceeds() {
        AccessGrpc.AccessBlockingStub root = root();
        for (int i = 0; i < 3; i++) {
            assertThat(OpenService.refused(() -> login("root", "wrong"))).startsWith("UNAUTHENTICATED UNAUTHENTICATED");
        }
        assertThat(login("root", "correct horse")).startsWith("lbt_");
        AuditRequest newest = AuditRequest.newBuilder().setLimit(2).build();
        await().until(() -> root.audit(newest).getEvents(0).getWhat().equals("login"));
        List<AuditEvent> events = root.audit(newest).getEventsList();
        assertThat(events).extracting(AuditEvent::getWhat).containsExactly("login", "login-failed");
        assertThat(events.getFirst().getDetail()).endsWith("(2 events before this one were not stored)");
        assertThat(events).extracting(AuditEvent::getAddress).containsOnly("127.0.0.1");
    }

    /// The timer is kept busy, so that no wait ends by itself.
    @Test
    @Tag("ci")
    void loginsThatAreGivenUp_waitNoLonger() {
        var _ = root();
        CountDownLatch busy = new CountDownLatch(1);
        service.timer.execute(() -> OpenService.hold(busy));
        await().until(service.timer.getQueue()::isEmpty);
        try {
            LoginRequest wrong =
                    LoginRequest.newBuilder().setUser("root").setPassword("no").build();
            List<? extends Future<?>> logins = IntStream.range(0, 8)
                    .mapToObj(_ -> AccessGrpc.newFutureStub(service.channel).login(wrong))
                    .toList();
            await().until(() -> !service.timer.getQueue().isEmpty());

            logins.forEach(login -> login.cancel(true));

            service.awaitNothingHeld();
            await().until(service.timer.getQueue()::isEmpty);
        } finally {
            busy.countDown();
        }
    }

    @Test
    void whatMakesNoSense_isRefusedWithItsReason() {
        AccessGrpc.AccessBlockingStub root = root();
        Role.Builder role = Role.newBuilder().setName("dev");
        List<Grant.Builder> wrong = List.of(
                Grant.newBuilder().setPrefix(OpenService.bytes("a")),
                grant(Right.READ),
                grant(Right.READ)
                        .setRange(KeyRange.newBuilder()
                                .setFrom(OpenService.bytes("b"))
                                .setTo(OpenService.bytes("a"))));
        assertThat(wrong)
                .allSatisfy(grant -> assertThat(OpenService.refused(() -> root.putRole(PutRoleRequest.newBuilder()
                                .setRole(role.clone().addGrants(grant))
                                .build())))
                        .isEqualTo("INVALID_ARGUMENT ACCESS_INVALID {applied=no}"));
        assertThat(OpenService.refused(() -> root.createToken(
                        CreateTokenRequest.newBuilder().setUser("nobody").build())))
                .isEqualTo("NOT_FOUND ACCESS_NOT_FOUND {applied=no}");
    }
}
