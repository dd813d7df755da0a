package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.proto.v1.DeleteRangeRequest;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.FolderEntry;
import dev.longboat.proto.v1.FoldersRequest;
import dev.longboat.proto.v1.FoldersResponse;
import dev.longboat.proto.v1.KeyRange;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.RevertItem;
import dev.longboat.proto.v1.RevertRequest;
import dev.longboat.proto.v1.RevertResponse;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.TimelineRequest;
import dev.longboat.proto.v1.TimelineResponse;
import dev.longboat.proto.v1.UndoRequest;
import dev.longboat.proto.v1.UndoResponse;
import dev.longboat.testkit.HangTimeout;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: many keys are looked at and brought back as `longboat.proto` says. Method: generated stubs
/// against a real store.
final class RevertTest {
    private OpenService service;

    /// The revision to which the tests go back. Since then, `conf/a` was deleted, `conf/b` got
    /// another value, and `conf/c` is new.
    private long then;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
        service.set("conf/a", "1");
        then = service.set("conf/b", "2").getWritten().getRevision();
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("conf/a")).build());
        service.set("conf/b", "3");
        service.set("conf/c", "4");
    }

    @AfterEach
    void close() {
        service.close();
    }

    private RevertRequest.Builder revert() {
        return RevertRequest.newBuilder().setPrefix(bytes("conf/")).setRevision(then);
    }

    @Test
    void dryRun_listsWhatWouldHappen_andChangesNothing() {
        long before = service.store.revision();
        RevertResponse foreseen =
                service.stub().revert(revert().setDryRun(true).setItemsLimit(10).build());
        assertThat(foreseen.getItemsList())
                .extracting(RevertTest::told)
                .containsExactly("conf/a: nothing, 1", "conf/b: 3, 2", "conf/c: 4, nothing");
        assertThat(foreseen.getToRevision()).isEqualTo(then);
        assertThat(service.store.revision()).isEqualTo(before);
        assertThat(service.stub().revert(revert().setDryRun(true).build()).getItemsList())
                .isEmpty();
    }

    private static String told(RevertItem item) {
        var version = item.hasNow() ? item.getNow() : item.getAfter();
        return version.getVersion().getKey().toStringUtf8() + ": "
                + (item.hasNow() ? item.getNow().getValue().toStringUtf8() : "nothing") + ", "
                + (item.hasAfter() ? item.getAfter().getValue().toStringUtf8() : "nothing");
    }

    @Test
    void revert_takesOneRevision_andAnUndoSkipsWhatHasChangedSinceOnlyIfAsked() {
        long before = service.store.revision();
        RevertResponse reverted = service.stub().revert(revert().build());
        assertThat(reverted.getRevision()).isEqualTo(before + 1);
        assertThat(reverted.getCreated() + reverted.getChanged() + reverted.getDeleted())
                .isEqualTo(3);
        assertThat(service.get("conf/a").getValue()).isEqualTo(bytes("1"));
        assertThat(service.get("conf/c").hasVersion()).isFalse();

        service.set("conf/b", "5");
        UndoRequest.Builder undo = UndoRequest.newBuilder().setRevision(reverted.getChange());
        assertThatThrownBy(() -> service.stub().undo(undo.build())).hasMessageContainingAll("ABORTED", "conf/b");
        UndoResponse undone = service.stub().undo(undo.setSkipConflicts(true).build());
        assertThat(undone.getKeys()).isEqualTo(2);
        assertThat(undone.getLeftKeysList()).containsExactly(bytes("conf/b"));
        assertThat(service.get("conf/a").hasVersion()).isFalse();
        assertThat(service.get("conf/b").getValue()).isEqualTo(bytes("5"));
        assertThat(service.get("conf/c").getValue()).isEqualTo(bytes("4"));
    }

    @Test
    void revertThatKeepsNewerKeys_bringsBackTheOthers_andDeletesNothing() {
        service.stub().revert(revert().setKeepNewer(true).build());

        assertThat(service.get("conf/a").getValue()).isEqualTo(bytes("1"));
        assertThat(service.get("conf/b").getValue()).isEqualTo(bytes("2"));
        assertThat(service.get("conf/c").getValue()).isEqualTo(bytes("4"));
    }

    /// A colleague puts a new key into the folder after the caller has seen the dry run.
    @Test
    void revertOfKeysThatHaveChangedSinceTheDryRun_isRefused() {
        long seen = service.stub().revert(revert().setDryRun(true).build()).getRevision();
        service.set("conf/new", "work");
        assertThat(refused(() ->
                        service.stub().revert(revert().setUnchangedSince(seen).build())))
                .contains("ABORTED", "CONFLICT", "applied=no");
        assertThat(service.get("conf/new").getValue()).isEqualTo(bytes("work"));
    }

    /// Revision 0 cannot be undone, so a script that undoes whatever it is told does no harm.
    @Test
    void changeOfNothing_hasNoRevision() {
        long same = service.set("conf/b", "3").getWritten().getRevision();
        service.set("other", "x");
        UndoResponse undone =
                service.stub().undo(UndoRequest.newBuilder().setRevision(same).build());
        assertThat(undone).isEqualTo(UndoResponse.newBuilder().setUnchanged(1).build());
        assertThat(service.stub().revert(revert().setRevision(same).build()).getRevision())
                .isZero();
        assertThat(refused(() -> service.stub()
                        .undo(UndoRequest.newBuilder()
                                .setRevision(undone.getRevision())
                                .build())))
                .contains("NUMBER_OUT_OF_RANGE", "applied=no");
        assertThat(service.get("other").getValue()).isEqualTo(bytes("x"));
    }

    /// Somebody else may have changed the keys before its turn comes.
    @Test
    void workWhoseCallerGivesUpWhileItWaits_isNotDone() {
        SweepRequest sweep = SweepRequest.newBuilder()
                .setPrefix(bytes("conf/"))
                .setDelete(true)
                .build();
        List<Function<LongboatGrpc.LongboatFutureStub, Future<?>>> calls =
                List.of(stub -> stub.revert(revert().build()), stub -> stub.sweep(sweep));
        for (Function<LongboatGrpc.LongboatFutureStub, Future<?>> call : calls) {
            CountDownLatch busy = new CountDownLatch(1);
            for (int i = 0; i < 2; i++) {
                service.readers.execute(() -> OpenService.hold(busy));
            }
            Future<?> given =
                    call.apply(LongboatGrpc.newFutureStub(service.stub().getChannel()));
            service.set("conf/b", "5"); // It has arrived before this is answered.
            assertThat(given.cancel(true)).isTrue();
            service.set("conf/b", "6");
            busy.countDown();
            service.stub().revert(revert().setKey(bytes("nobody")).build()); // Its turn comes afterwards.
            service.stub().sweep(sweep.toBuilder().setDryRun(true).build());
            service.set("other", "x");
            assertThat(service.get("conf/b").getValue()).isEqualTo(bytes("6"));
        }
    }

    /// They run one after the other, so that the short reads of others find a thread.
    @Test
    void manyReverts_areAllDone() {
        CompletableFuture<?>[] reverts = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> service.stub()
                        .withDeadlineAfter(HangTimeout.SECONDS, TimeUnit.SECONDS)
                        .revert(revert().setRevision(i % 2 == 0 ? then : then + 3)
                                .build())))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(reverts).join();
        assertThat(service.get("conf/b").hasVersion()).isTrue();
    }

    @Test
    void requestThatMakesNoSense_isRefused_andChangesNothing() {
        long before = service.store.revision();
        assertThat(refused(() -> service.stub()
                        .revert(RevertRequest.newBuilder().setRevision(then).build())))
                .contains("SELECTOR_MISSING", "applied=no");
        assertThat(refused(() -> service.stub().revert(revert().clearMoment().build())))
                .contains("NUMBER_OUT_OF_RANGE", "applied=no");
        assertThat(refused(() -> service.stub().revert(revert().setRevision(99).build())))
                .contains("REVISION_FUTURE", "applied=no");
        assertThat(refused(() -> service.stub()
                        .undo(UndoRequest.newBuilder().setRevision(99).build())))
                .contains("REVISION_FUTURE", "applied=no");
        assertThat(service.store.revision()).isEqualTo(before);
    }

    @Test
    void folder_isListedInPages_asItWas() {
        service.set("top", "x");
        FoldersRequest.Builder folders =
                FoldersRequest.newBuilder().setRevision(then).setLimit(1);
        FoldersResponse root = service.stub().folders(folders.build());
        assertThat(root.getHolds().getKeys()).isEqualTo(2);
        assertThat(root.getEntriesList()).singleElement().satisfies(entry -> {
            assertThat(entry.getFolder().getPrefix()).isEqualTo(bytes("conf/"));
            assertThat(entry.getFolder().getDiffers()).isEqualTo(3);
        });
        assertThat(root.getNext()).isEmpty();

        FoldersResponse first =
                service.stub().folders(folders.setPrefix(bytes("conf/")).build());
        FoldersResponse second =
                service.stub().folders(folders.setFrom(first.getNext()).build());
        assertThat(first.getEntries(0).getSince()).isEqualTo(FolderEntry.Since.DELETED);
        assertThat(second.getEntries(0).getKey().getVersion().getKey()).isEqualTo(bytes("conf/b"));
        assertThat(second.getEntries(0).getSince()).isEqualTo(FolderEntry.Since.CHANGED);
        assertThat(second.getNext()).isEmpty();
    }

    @Test
    void timeline_countsPutsAndDeletes() {
        long now = System.currentTimeMillis();
        TimelineResponse timeline = service.stub()
                .timeline(TimelineRequest.newBuilder()
                        .setPrefix(bytes("conf/"))
                        .setFromMs(now - 3_600_000)
                        .setToMs(now + 3_600_000)
                        .setParts(4)
                        .build());
        assertThat(timeline.getPartsList()).hasSize(4);
        assertThat(timeline.getPartsList().stream()
                        .mapToLong(TimelineResponse.Part::getPuts)
                        .sum())
                .isEqualTo(4);
        assertThat(timeline.getPartsList().stream()
                        .mapToLong(TimelineResponse.Part::getDeletes)
                        .sum())
                .isEqualTo(1);
        assertThat(timeline.getEstimated()).isFalse();
    }

    @Test
    @Tag("ci")
    void figuresOfVeryManyKeys_sayThatTheyAreEstimated() {
        for (int from = 0; from < 60_000; from += 10_000) {
            service.store.commit(Transaction.of(IntStream.range(from, from + 10_000)
                    .mapToObj(i -> new Operation.Put(Key.of("k/" + i), NewValue.of(new byte[0])))
                    .toArray(Operation[]::new)));
        }
        TimelineRequest timeline = MessageText.parse("prefix:'k/' to_ms:9000000000000", TimelineRequest.class);

        assertThat(service.stub().timeline(timeline).getEstimated()).isTrue();
        assertThat(service.stub()
                        .folders(FoldersRequest.getDefaultInstance())
                        .getHolds()
                        .getEstimated())
                .isTrue();
    }

    @Test
    void everyKey_isChangedOnlyWithAll() {
        SweepRequest purge = SweepRequest.newBuilder().setPurge(true).build();
        long before = service.store.revision();
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> service.stub()
                        .sweep(purge.toBuilder().setPrefix(bytes("")).build()),
                () -> service.stub()
                        .sweep(purge.toBuilder()
                                .setRange(KeyRange.getDefaultInstance())
                                .build()),
                () -> service.stub()
                        .sweep(purge.toBuilder()
                                .setPrefix(bytes(""))
                                .setFrom(bytes("conf/c"))
                                .build()),
                () -> service.stub()
                        .sweep(purge.toBuilder()
                                .setPrefix(bytes("conf/"))
                                .setAll(true)
                                .build()),
                () -> service.stub().revert(revert().setPrefix(bytes("")).build()),
                () -> service.stub()
                        .transact(deleting(DeleteRangeRequest.newBuilder().setPrefix(bytes("")))))) {
            assertThatThrownBy(call).hasMessageContaining("INVALID_ARGUMENT").hasMessageContaining("`all`");
        }
        assertThat(service.store.revision()).isEqualTo(before);

        service.stub().transact(deleting(DeleteRangeRequest.newBuilder().setAll(true)));
        assertThat(service.stub()
                        .revert(revert().clearSelector().setAll(true).build())
                        .getCreated())
                .isEqualTo(2);
        assertThat(service.stub().sweep(purge.toBuilder().setAll(true).build()).getKeys())
                .isEqualTo(3);
    }

    private static dev.longboat.proto.v1.Transaction deleting(DeleteRangeRequest.Builder keys) {
        var transaction = dev.longboat.proto.v1.Transaction.newBuilder();
        transaction.addThenBuilder().setDeleteRange(keys);
        return transaction.build();
    }
}
