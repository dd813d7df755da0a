package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.engine.StoreRestore;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.Operation;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.Transaction;
import dev.longboat.proto.v1.TrimToRequest;
import dev.longboat.proto.v1.WatchEvent;
import dev.longboat.proto.v1.WatchRequest;
import dev.longboat.proto.v1.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a watch reports changes as `longboat.proto` says, and holds nothing while it waits (G3).
/// Method: generated stubs against a real store.
final class WatchTest {
    private final Context.CancellableContext calls = Context.current().withCancellation();
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        calls.cancel(null);
        service.close();
    }

    private static WatchRequest.Builder prefix(String prefix) {
        return WatchRequest.newBuilder().setPrefix(bytes(prefix));
    }

    /// A watch that has begun.
    private Iterator<WatchResponse> watch(WatchRequest.Builder request) {
        Context before = calls.attach();
        try {
            return service.stub().watch(request.build());
        } finally {
            calls.detach(before);
        }
    }

    private static List<String> told(Iterator<WatchResponse> watch, int events) {
        List<String> told = new ArrayList<>();
        while (told.size() < events) {
            watch.next().getEventsList().forEach(event -> told.add(brief(event)));
        }
        return told;
    }

    private static String brief(WatchEvent event) {
        return event.getRevision() + " " + event.getVersion().getKey().toStringUtf8()
                + (event.getDeleted() ? " deleted" : "=" + event.getValue().toStringUtf8())
                + (event.hasPrevious()
                        ? " was " + event.getPrevious().getValue().toStringUtf8()
                        : "");
    }

    private static Operation set(String key, ByteString value) {
        return Operation.newBuilder()
                .setSet(SetRequest.newBuilder().setKey(bytes(key)).setValue(value))
                .build();
    }

    @Test
    void watch_fromNow_tellsWhatComes() {
        service.set("k", "old");
        Iterator<WatchResponse> watch = watch(prefix("k").setPrevious(true));
        assertThat(watch.next().toBuilder().clearPosition().build())
                .isEqualTo(WatchResponse.newBuilder().setRevision(2).build());
        service.set("k", "new");
        service.set("other", "x");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("k")).build());
        assertThat(told(watch, 2)).containsExactly("3 k=new was old", "5 k deleted was new");
    }

    @Test
    void watch_fromNow_beginsWithoutEvents_evenIfAChangeComesBeforeItsFirstTurn() {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        service.readers.execute(turn::join);
        service.readers.execute(turn::join);
        Iterator<WatchResponse> watch = watch(prefix("k"));
        try {
            await().until(() -> service.resources.statistics().watches().sum() == 1);
            service.store.put("k", "early");
        } finally {
            turn.complete(true);
        }

        assertThat(watch.next().toBuilder().clearPosition().build())
                .isEqualTo(WatchResponse.newBuilder().setRevision(1).build());
        assertThat(told(watch, 1)).containsExactly("2 k=early");
    }

    @Test
    void watch_fromThePast_tellsOfOneKeyAndOfARange() {
        service.set("a", "1");
        service.set("b", "2");
        service.set("c", "3");
        assertThat(told(watch(WatchRequest.newBuilder().setKey(bytes("b")).setFromRevision(1)), 1))
                .containsExactly("3 b=2");
        WatchRequest.Builder range = WatchRequest.newBuilder().setFromRevision(3);
        range.getRangeBuilder().setFrom(bytes("a"));
        assertThat(told(watch(range), 2)).containsExactly("3 b=2", "4 c=3");
        assertThat(told(watch(range.setKeysOnly(true)), 2)).containsExactly("3 b=", "4 c=");
    }

    @Test
    void watch_ofPutsOrDeletesAlone_tellsNothingElse() {
        service.set("k", "1");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("k")).build());
        service.set("k", "2");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("k")).build());
        assertThat(told(watch(prefix("k").setFromRevision(1).setNoDeletes(true)), 2))
                .containsExactly("2 k=1", "4 k=2");
        assertThat(told(watch(prefix("k").setFromRevision(1).setNoPuts(true)), 2))
                .containsExactly("3 k deleted", "5 k deleted");
    }

    @Test
    void longRevision_comesInPartsThatSaySo() {
        Transaction.Builder transaction = Transaction.newBuilder();
        for (int i = 0; i < 20; i++) {
            transaction.addThen(set("k" + i, ByteString.copyFrom(new byte[20_000])));
        }
        service.stub().transact(transaction.build());
        service.set("k", "after");
        Iterator<WatchResponse> watch = watch(prefix("").setFromRevision(2));
        int events = 0;
        WatchResponse response = watch.next();
        while (events + response.getEventsCount() < 20) {
            events += response.getEventsCount();
            assertThat(response.getPartial()).isTrue();
            assertThat(response.getRevision()).isEqualTo(1);
            response = watch.next();
        }
        assertThat(response.getPartial()).isFalse();
        assertThat(response.getRevision())
                .isEqualTo(response.getEvents(response.getEventsCount() - 1).getRevision());
    }

    @Test
    void revisionOfSeveralBatches_endsWithItsLastEvent() {
        for (int i = 0; i < 40; i++) {
            service.set("k" + i, new byte[40_000]);
        }
        Transaction.Builder transaction = Transaction.newBuilder();
        for (int i = 0; i < 40; i++) {
            transaction.addThen(set("k" + i, bytes("v")));
        }
        service.stub().transact(transaction.build());
        Iterator<WatchResponse> watch = watch(prefix("").setFromRevision(42).setPrevious(true));
        int told = 0;
        while (told < 40) {
            WatchResponse response = watch.next();
            for (WatchEvent event : response.getEventsList()) {
                assertThat(brief(event)).startsWith("42 k" + told++ + "=v");
            }
            assertThat(response.getPartial()).isEqualTo(told < 40);
            assertThat(response.getRevision()).isEqualTo(told < 40 ? 41 : 42);
        }
    }

    @Test
    void longValue_isLeftOut() {
        service.set("k", new byte[(1 << 20) + 1]);
        WatchResponse response = watch(prefix("").setFromRevision(2)).next();
        assertThat(response.getEvents(0).getValueOmitted()).isTrue();
        assertThat(response.getEvents(0).getVersion().getValueBytes()).isEqualTo((1 << 20) + 1);
    }

    @Test
    void horizon_endsTheWatch() {
        service.set("k", "1");
        service.set("k", "2");
        service.stub().trimTo(TrimToRequest.newBuilder().setRevision(3).build());
        assertThat(refusal(prefix("").setFromRevision(2))).contains("REVISION_TRIMMED {oldest=3, revision=2}");
        assertThat(told(watch(prefix("").setFromRevision(3)), 1)).containsExactly("3 k=2");
    }

    /// A client that was told of a change which the restore removed must not continue as if nothing
    /// had happened.
    @Test
    void watcherOfAStoreThatWasRestored_isToldSo(@TempDir Path place) {
        service.set("k", "kept");
        service.store.backup(place.resolve("backup"));
        service.set("k", "lost");
        StoreRestore.restore(place.resolve("backup"), place.resolve("restored"), 1000);
        try (OpenService restored = OpenService.at(place.resolve("restored"))) {
            WatchRequest request = prefix("").setFromRevision(4).build();
            assertThat(reason(catchThrowableOfType(
                            StatusRuntimeException.class,
                            () -> restored.stub().watch(request).next())))
                    .isEqualTo("OUT_OF_RANGE REVISION_LOST {resumed=1002, revision=4}");
        }
    }

    @Test
    void whatMakesNoSense_isRefused() {
        assertThat(refusal(WatchRequest.newBuilder())).contains("SELECTOR_MISSING");
        assertThat(refusal(WatchRequest.newBuilder().setKey(ByteString.EMPTY))).contains("KEY_EMPTY");
        assertThat(refusal(prefix("").setFromRevision(-1))).contains("NUMBER_OUT_OF_RANGE");
        assertThat(refusal(prefix("").setProgressMs(99))).contains("NUMBER_OUT_OF_RANGE");
        assertThat(refusal(prefix("").setProgressMs(3_600_001))).contains("NUMBER_OUT_OF_RANGE");
    }

    private String refusal(WatchRequest.Builder request) {
        return reason(catchThrowableOfType(
                StatusRuntimeException.class, () -> watch(request).next()));
    }

    @Test
    void idleWatch_saysHowFarTheStoreHasCome_andHoldsNothing() {
        Iterator<WatchResponse> watch = watch(prefix("k").setProgressMs(100));
        assertThat(watch.next().getRevision()).isEqualTo(1);
        service.set("other", "x");
        WatchResponse progress = watch.next();
        while (progress.getRevision() < 2) {
            assertThat(progress.getEventsCount()).isZero();
            progress = watch.next();
        }
        await().until(() -> service.held() < 4096);
        service.set("k", "1");
        assertThat(told(watch, 1)).containsExactly("3 k=1");
    }

    @Test
    @Tag("ci")
    void watchThatIsNotRead_holdsABoundedPart_andMissesNothing() {
        Iterator<WatchResponse> watch = watch(prefix("k"));
        watch.next();
        byte[] value = new byte[50_000];
        for (int i = 0; i < 200; i++) {
            service.set("k" + i, value);
        }
        assertThat(service.held()).isLessThan(2 << 20);
        List<String> told = told(watch, 200);
        for (int i = 0; i < 200; i++) {
            assertThat(told.get(i)).startsWith((i + 2) + " k" + i + "=");
        }
    }

    /// G5. If the timer were not cancelled, it would keep the request in memory until it was due.
    @Test
    void watchThatHasEnded_leavesNothingBehind() {
        ClientCall<WatchRequest, WatchResponse> watch =
                service.channel.newCall(LongboatGrpc.getWatchMethod(), CallOptions.DEFAULT);
        watch.start(new ClientCall.Listener<>() {}, new Metadata());
        watch.sendMessage(prefix("k").setProgressMs(3_600_000).build());
        watch.halfClose();
        await().until(() -> service.timer.getQueue().size() == 1);
        watch.cancel("seen enough", null);
        await().until(() -> service.timer.getQueue().isEmpty());
        service.awaitNothingHeld();
    }

    @Test
    void stoppingServer_endsTheWatch() {
        Iterator<WatchResponse> watch = watch(prefix(""));
        watch.next();
        service.resources.draining().begin();
        assertThat(reason(catchThrowableOfType(StatusRuntimeException.class, watch::next)))
                .contains("SERVER_STOPPING");
    }
}
