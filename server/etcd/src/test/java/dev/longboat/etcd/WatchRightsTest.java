package dev.longboat.etcd;

import static dev.longboat.etcd.WatchCall.prefix;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.access.Access;
import dev.longboat.access.CertifiedUser;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.etcdproto.WatchResponse;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A watcher reports only what its caller may read at that moment.
final class WatchRightsTest {
    private static final String DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    @AutoClose
    private final OpenEtcd etcd = new OpenEtcd();

    private final Access access = etcd.resources.access();

    @BeforeEach
    void addUsers() {
        access.putUser(Principal.EVERYBODY, "root", Optional.of("correct horse"), Optional.of(List.of(Role.ROOT)));
        allow("a", "b");
        access.putUser(root(), "ann", Optional.empty(), Optional.of(List.of("reader")));
    }

    private Principal root() {
        return access.by(new CertifiedUser("root", Long.MAX_VALUE)).principal();
    }

    private void allow(String... prefixes) {
        access.putRole(
                root(),
                new Role(
                        "reader",
                        Stream.of(prefixes)
                                .map(prefix -> new Grant(Right.READ, KeyRange.prefix(prefix)))
                                .toList()));
    }

    private CreatedToken login() {
        return access.createToken(root(), Optional.of("ann"), "", 0);
    }

    private WatchCall call(String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        return new WatchCall(etcd.channel, headers);
    }

    @Test
    @Tag("ci")
    void watcherWithoutTheRight_isRefused_andTheStreamGoesOn() {
        try (WatchCall call = call(login().token())) {
            assertThat(call.create(prefix('c')).getCancelReason()).isEqualTo(DENIED);
            assertThat(call.create(prefix('a')).getCanceled()).isFalse();
        }
    }

    @Test
    void callerWithoutGoodCredentials_isToldWhatToDo() {
        try (WatchCall wrong = call("wrong");
                WatchCall anonymous = new WatchCall(etcd.channel)) {
            assertThat(wrong.create(prefix('a')).getCancelReason())
                    .isEqualTo("rpc error: code = Unauthenticated desc = etcdserver: invalid auth token");
            assertThat(anonymous.create(prefix('a')).getCancelReason())
                    .isEqualTo("rpc error: code = InvalidArgument desc = etcdserver: user name is empty");
        }
    }

    @Test
    void rightThatIsTakenAway_cancelsOnlyItsWatcher_beforeAnotherEvent() {
        try (WatchCall call = call(login().token())) {
            call.create(prefix('a'));
            call.create(prefix('b'));
            allow("b");
            long revision = etcd.store
                    .commit(Transaction.of(Operation.put("a", "secret"), Operation.put("b", "open")))
                    .revision();

            List<WatchResponse> responses = List.of(call.next(), call.next());
            assertThat(responses)
                    .filteredOn(each -> each.getWatchId() == 0)
                    .singleElement()
                    .matches(
                            each -> each.getCanceled() && each.getCancelReason().equals(DENIED));
            assertThat(responses.stream().flatMap(each -> each.getEventsList().stream()))
                    .map(WatchCall::brief)
                    .containsExactly(revision + " PUT b=open");
        }
    }

    @Test
    @Tag("ci")
    void tokenThatEnds_endsTheStreamSoThatClientsLogInAndResume() {
        CreatedToken token = login();
        try (WatchCall call = call(token.token())) {
            call.create(prefix('a'));
            access.revokeToken(root(), token.about().id());
            etcd.store.commit(Transaction.of(Operation.put("a", "secret")));

            assertThat(call.status().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(etcd.resources.statistics().watchEvents().sum()).isZero();
        }
    }
}
