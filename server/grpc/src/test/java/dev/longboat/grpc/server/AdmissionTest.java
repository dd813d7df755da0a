package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.CertifiedUser;
import dev.longboat.access.CreatedToken;
import dev.longboat.access.Grant;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.ActiveCall;
import dev.longboat.calls.Reply;
import dev.longboat.grpc.method.Admission;
import dev.longboat.grpc.method.BatchPolicy;
import dev.longboat.grpc.method.BatchedMethod;
import dev.longboat.grpc.method.FailureReply;
import dev.longboat.grpc.method.Received;
import dev.longboat.grpc.method.ReplySource;
import dev.longboat.grpc.method.UnaryMethod;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: each call gets the store as its caller may use it, and a call that lasts does not outlive
/// the rights with which it began (G9). Method: a real server and real users. `StallTimeout` looks
/// when the test says so.
final class AdmissionTest {
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
        service.set("a/1", "one");
        service.set("b/1", "two");
    }

    @AfterEach
    void close() {
        service.close();
    }

    private Principal makeRoot() {
        service.access.putUser(
                Principal.EVERYBODY, "root", Optional.of("a long password"), Optional.of(List.of("root")));
        return service.access.by(new CertifiedUser("root", Long.MAX_VALUE)).principal();
    }

    /// Makes a user who may write `a/` and read `b/`, and returns the service as he calls it.
    private LongboatGrpc.LongboatBlockingStub user(Principal root, String name) {
        service.access.putRole(
                root,
                new Role(
                        "writer",
                        List.of(
                                new Grant(Right.WRITE, KeyRange.prefix("a/")),
                                new Grant(Right.READ, KeyRange.prefix("b/")))));
        service.access.putUser(root, name, Optional.empty(), Optional.of(List.of("writer")));
        return with("Bearer "
                + service.access.createToken(root, Optional.of(name), "", 0).token());
    }

    private LongboatGrpc.LongboatBlockingStub with(String authorization) {
        return service.stub().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers(authorization)));
    }

    private static Metadata headers(String authorization) {
        Metadata headers = new Metadata();
        headers.put(Admission.AUTHORIZATION, authorization);
        return headers;
    }

    private static GetRequest get(String key) {
        return GetRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static SetRequest set(String key) {
        return SetRequest.newBuilder().setKey(bytes(key)).build();
    }

    private static Iterator<WatchResponse> watch(LongboatGrpc.LongboatBlockingStub stub, String prefix) {
        Iterator<WatchResponse> watch =
                stub.watch(WatchRequest.newBuilder().setPrefix(bytes(prefix)).build());
        watch.next();
        return watch;
    }

    @Test
    void user_doesWhatHeMay_andSignsIt() {
        LongboatGrpc.LongboatBlockingStub ann = user(makeRoot(), "ann");
        assertThat(ann.set(set("a/2")).getWritten().getAuthor()).isEqualTo("ann");
        assertThat(ann.get(get("b/1")).getValue()).isEqualTo(bytes("two"));
        assertThat(refused(() -> ann.set(set("b/1")))).isEqualTo("PERMISSION_DENIED PERMISSION_DENIED {applied=no}");
        assertThat(refused(() -> ann.get(get("c")))).isEqualTo("PERMISSION_DENIED PERMISSION_DENIED {}");
    }

    @Test
    void wrongCredentials_areRefused_onlyWhenThereAreUsers() {
        for (String wrong : List.of("Bearer lbt_wrong", "Basic cm9vdDpyb290")) {
            assertThat(with(wrong).get(get("b/1")).getValue()).isEqualTo(bytes("two"));
            watch(with(wrong), "a/");
        }
        makeRoot();
        for (String wrong : List.of("Bearer lbt_wrong", "Basic cm9vdDpyb290", "")) {
            assertThat(refused(() -> with(wrong).get(get("b/1"))))
                    .isEqualTo("UNAUTHENTICATED UNAUTHENTICATED {applied=no}");
        }
    }

    /// The first user ends the time in which everybody may do everything.
    @Test
    void watchWithoutCredentials_ends_whenThereIsAUser() {
        Iterator<WatchResponse> watch = watch(service.stub(), "a/");
        service.stallTimeout().look();
        service.set("a/1", "still told");
        watch.next();
        makeRoot();
        service.stallTimeout().look();
        assertThat(refused(watch::next)).isEqualTo("UNAUTHENTICATED UNAUTHENTICATED {}");
    }

    @Test
    void watch_ends_whenItsCallerLosesARight_andNotWhenHeGetsOne() {
        Principal root = makeRoot();
        LongboatGrpc.LongboatBlockingStub ann = user(root, "ann");
        Iterator<WatchResponse> watch = watch(ann, "b/");
        service.access.putRole(root, new Role("more", List.of(new Grant(Right.READ, KeyRange.prefix("c/")))));
        service.access.putUser(root, "ann", Optional.empty(), Optional.of(List.of("writer", "more")));
        service.stallTimeout().look();
        with("Bearer "
                        + service.access
                                .createToken(root, Optional.of("root"), "", 0)
                                .token())
                .set(set("b/1"));
        assertThat(watch.next().getEventsCount()).isEqualTo(1);
        service.access.putUser(root, "ann", Optional.empty(), Optional.of(List.of("more")));
        service.stallTimeout().look();
        assertThat(refused(watch::next)).isEqualTo("PERMISSION_DENIED PERMISSION_DENIED {}");
    }

    @Test
    void watch_ends_whenItsTokenIsRevoked() {
        Principal root = makeRoot();
        Iterator<WatchResponse> watch = watch(user(root, "ann"), "b/");
        String id = service.access.tokens(root, Optional.of("ann")).getFirst().id();
        service.access.revokeToken(root, id);
        service.stallTimeout().look();
        assertThat(refused(watch::next)).isEqualTo("UNAUTHENTICATED UNAUTHENTICATED {}");
    }

    /// A caller who sends his request slowly does not keep the rights that he had when he began.
    @Test
    void requestThatArrivesSlowly_isRefused_whenItsTokenWasRevokedMeanwhile() {
        Principal root = makeRoot();
        CreatedToken token = service.access.createToken(root, Optional.empty(), "", 0);
        RecordedCall<String> call =
                new RecordedCall<>(service.resources.budget().open());
        ServerCall.Listener<Received<String>> listener = begin(call, headers("Bearer " + token.token()));
        listener.onMessage(new Received.Message<>("make me a root", 1));
        service.access.revokeToken(root, token.about().id());
        listener.onHalfClose();
        assertThat(call.events).containsExactly("UNAUTHENTICATED UNAUTHENTICATED {applied=no}");
    }

    private ServerCall.Listener<Received<String>> begin(RecordedCall<String> call, Metadata headers) {
        return UnaryMethod.<String>forAnybody(
                        service.resources,
                        (_, responder) -> call.events.add(
                                "handled for " + responder.store().principal().name()))
                .startCall(call, headers);
    }

    /// G3. Headers can be long, and the request may never come.
    @Test
    void openCall_keepsItsToken_andNotItsHeaders() {
        CreatedToken token = service.access.createToken(makeRoot(), Optional.empty(), "", 0);
        Metadata headers = headers("Bearer " + token.token());
        RecordedCall<String> call =
                new RecordedCall<>(service.resources.budget().open());
        ServerCall.Listener<Received<String>> listener = begin(call, headers);
        headers.discardAll(Admission.AUTHORIZATION);
        listener.onMessage(new Received.Message<>("a request", 1));
        listener.onHalfClose();
        assertThat(call.events).containsExactly("handled for root");
    }

    /// The answers of a batch are read from the store when the caller takes them, however late.
    @Test
    void batchThatIsReadSlowly_ends_whenItsCallerLosesARight() {
        Principal root = makeRoot();
        user(root, "ann");
        CreatedToken token = service.access.createToken(root, Optional.of("ann"), "", 0);
        RecordedCall<String> call =
                new RecordedCall<>(service.resources.budget().open());
        call.ready = false;
        Iterator<Reply> answers = List.of(Reply.of(get("b/1"))).iterator();
        ServerCall.Listener<Received<String>> listener = new BatchedMethod<String>(
                        service.resources,
                        BatchPolicy.asTheyCome(1),
                        (_, _, _) -> CompletableFuture.completedFuture(ReplySource.of(answers, () -> {})),
                        FailureReply.NONE)
                .startCall(call, headers("Bearer " + token.token()));
        ActiveCall activeCall = (ActiveCall) listener;
        listener.onMessage(new Received.Message<>("b/1", 3));
        await().until(() -> activeCall.position() == ActiveCall.UNREAD);

        service.access.putRole(root, new Role("writer", List.of(new Grant(Right.WRITE, KeyRange.prefix("a/")))));
        activeCall.reasonToEnd().ifPresent(activeCall::cutOff);
        call.ready = true;
        listener.onReady();

        await().until(() -> !call.events.isEmpty());
        assertThat(call.events).containsExactly("PERMISSION_DENIED PERMISSION_DENIED {}");
    }
}
