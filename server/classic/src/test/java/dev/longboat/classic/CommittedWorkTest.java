package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.access.Access;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.access.Role;
import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.kvs.ChaveValor;
import dev.longboat.proto.kvs.ChaveVersao;
import dev.longboat.proto.kvs.KVSGrpc;
import dev.longboat.proto.kvs.Versao;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: a committed write is never told as one that was not done, whatever fails afterwards (C9).
/// Method: the caller may use only some of the keys that he names, or the store closes right after
/// the commit.
final class CommittedWorkTest {
    private final ClassicServer server = new ClassicServer();

    @AfterEach
    void close() {
        server.close();
    }

    /// Lets callers without credentials do everything to the keys with this prefix, and nothing to
    /// others.
    private void letGuestsUse(String prefix) {
        Access access = server.resources.access();
        access.putUser(Principal.EVERYBODY, "root", Optional.of("a long password"), Optional.of(List.of(Role.ROOT)));
        Principal root = new Principal("root", Rights.ALL, false);
        access.putRole(root, new Role("guests", List.of(new Grant(Right.ADMIN, KeyRange.prefix(prefix)))));
        access.putUser(root, "guest", Optional.empty(), Optional.of(List.of("guests")));
    }

    private static <Q> void send(StreamObserver<Q> call, Stream<Q> requests) {
        requests.forEach(call::onNext);
        call.onCompleted();
    }

    private static void assertEndsWithADenial(Gathered<?> answers) {
        assertThat(answers.failure().map(Status::fromThrowable).map(Status::getCode))
                .contains(Status.Code.PERMISSION_DENIED);
    }

    /// The second removal of `aaa` needs another transaction, which is refused because of `bbb`.
    @Test
    void removalsBeforeOneThatIsRefused_areAnsweredAsDone() {
        server.store.put("aaa", "value");
        server.store.put("bbb", "value");
        letGuestsUse("aaa");
        Gathered<Versao> answers = new Gathered<>();
        send(
                KVSGrpc.newStub(server.channel).removeVarias(answers),
                Stream.of("aaa", "aaa", "bbb")
                        .map(key -> ChaveVersao.newBuilder().setChave(key).build()));
        assertThat(answers.await()).extracting(Versao::getVersao).containsExactly(CounterReplies.ALL);
        assertEndsWithADenial(answers);
        assertThat(server.store.get("aaa")).isEmpty();
        assertThat(server.store.get("bbb")).isPresent();
    }

    /// Nobody could tell the caller what became of them.
    @Test
    @Tag("ci")
    void insertsBehindOneThatIsRefused_areNotDone() {
        letGuestsUse("aaa");
        Gathered<Versao> answers = new Gathered<>();
        send(
                KVSGrpc.newStub(server.channel).insereVarias(answers),
                Stream.of("aaa", "bbb", "aaa")
                        .map(key -> ChaveValor.newBuilder()
                                .setChave(key)
                                .setValor("value")
                                .build()));
        assertThat(answers.await()).extracting(Versao::getVersao).containsExactly(1);
        assertEndsWithADenial(answers);
        assertThat(server.store.get("aaa").orElseThrow().version().ordinal()).isEqualTo(1);
    }

    @Test
    void removedValueThatCannotBeReadAnyMore_isToldAsRemoved() {
        server.store.put("key", "v".repeat(1_000)); // A shorter value would stay in memory.
        GuardedStore store = server.resources.access().withoutCredentials();
        CompletableFuture<Runnable> step = new CompletableFuture<>();
        CompletableFuture<Boolean> purged = new CompletableFuture<>();
        Removals removals = new Removals(
                () -> store, step::complete, server.resources.budget().open());
        try (PurgedRange range = new PurgedRange(
                store, removals, "key".getBytes(UTF_8), "kez".getBytes(UTF_8), () -> {}, () -> purged.complete(true))) {
            assertThat(range.next()).isEmpty();
            step.join().run();
            purged.join();
            server.store.close();
            assertToldAsDone(range::next);
        }
    }

    @Test
    void insertWhoseVersionDoesNotFit_isToldAsDone_whenItCannotBeErased() {
        KeyVersion written = new KeyVersion(Key.of("key"), 2, 0, 2, 1, 1L << 31, 0, 0, "", 5);
        Commit put = new Commit(2, true, true, List.of(new OperationResult.Put(written, Optional.empty())));
        GuardedStore nobodys = new GuardedStore(server.store, Principal.NOBODY);
        assertToldAsDone(new CounterInserts(nobodys, new Caller()).answer(put).join());
    }

    private static void assertToldAsDone(Supplier<?> answer) {
        Failure failure = catchThrowableOfType(RefusedException.class, () -> {
                    var _ = answer.get();
                })
                .failure();
        assertThat(failure.metadata()).containsEntry("applied", "yes");
        assertThat(TimestampReplies.isUnreachable(failure)).isFalse();
    }

    /// His writes may be done, and he has only left the answers unread.
    @Test
    void callerWhoIsCutOff_isNotToldThatTheStoreCannotBeReached() {
        Failure cutOff = Failure.of(ErrorReason.CALLER_SILENT, "the caller read nothing for too long");
        assertThat(CounterReplies.versionInPlaceOf(cutOff)).isEmpty();
        assertThat(TimestampReplies.inPlaceOf(cutOff)).isEmpty();
    }
}
