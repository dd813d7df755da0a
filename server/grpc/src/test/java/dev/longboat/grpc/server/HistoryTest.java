package dev.longboat.grpc.server;

import static dev.longboat.grpc.server.OpenService.bytes;
import static dev.longboat.grpc.server.OpenService.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.DeleteRequest;
import dev.longboat.proto.v1.EraseRequest;
import dev.longboat.proto.v1.FindRevisionRequest;
import dev.longboat.proto.v1.GrantLeaseRequest;
import dev.longboat.proto.v1.HistoryEvent;
import dev.longboat.proto.v1.HistoryRequest;
import dev.longboat.proto.v1.HistoryResponse;
import dev.longboat.proto.v1.ReadView;
import dev.longboat.proto.v1.SweepRequest;
import dev.longboat.proto.v1.SweepResponse;
import dev.longboat.proto.v1.TrimToRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: history is shown and forgotten as `longboat.proto` says. Method: generated stubs against a
/// real store.
final class HistoryTest {
    private OpenService service;

    @BeforeEach
    void open(@TempDir Path directory) {
        service = OpenService.at(directory.resolve("store"));
    }

    @AfterEach
    void close() {
        service.close();
    }

    @Test
    void pageThatEndsBeforeARottenBlock_isAnswered(@TempDir Path directory) throws IOException {
        openWithARottenOldestVersion(directory.resolve("rotten"));
        int whole = readableVersions();

        HistoryResponse page = service.stub().history(history().setLimit(whole).build());

        assertThat(page.getEventsList()).hasSize(whole);
        assertThat(page.getMore()).isTrue();
        assertThatThrownBy(() ->
                        service.stub().history(history().setLimit(whole + 1).build()))
                .hasMessageContaining("DATA_LOSS");
    }

    private void openWithARottenOldestVersion(Path directory) throws IOException {
        service.close();
        try (Store store = Store.open(
                directory, StoreOptions.tiny().toBuilder().memtableRowsMax(60).build())) {
            store.put("k", "rotten");
            for (int i = 0; i < 80; i++) {
                store.put("k", "whole");
            }
            await().until(() -> store.statistics().tables() > 0);
        }
        try (Stream<Path> tables = Files.list(directory.resolve("tables"))) {
            for (Path table : tables.toList()) {
                String bytes = Files.readString(table, StandardCharsets.ISO_8859_1);
                Files.writeString(table, bytes.replace("rotten", "Rotten"), StandardCharsets.ISO_8859_1);
            }
        }
        service = OpenService.at(directory);
    }

    private int readableVersions() {
        int count = 0;
        try (Snapshot snapshot = service.store.snapshot(View.NEWEST)) {
            while (snapshot.history(Key.of("k"), Long.MAX_VALUE, count + 1).size() > count) {
                count++;
            }
        } catch (CorruptionException _) {
            return count;
        }
        throw new AssertionError("nothing has rotted");
    }

    @Test
    void history_tellsPutsAndDeletes_byPages_andInAView() {
        service.set("k", "one");
        service.set("k", "two");
        service.set("other", "x");
        service.stub().delete(DeleteRequest.newBuilder().setKey(bytes("k")).build());
        service.set("k", "three");

        assertThat(told(history().build())).containsExactly("6 three #3", "5 deleted #2", "3 two #2", "2 one #1");
        assertThat(told(history().setView(ReadView.newBuilder().setRevision(3)).build()))
                .containsExactly("3 two #2", "2 one #1");
        HistoryResponse first = service.stub().history(history().setLimit(3).build());
        assertThat(first.getMore()).isTrue();
        HistoryResponse rest = service.stub()
                .history(history()
                        .setLimit(3)
                        .setBeforeRevision(first.getEvents(2).getVersion().getRevision())
                        .build());
        assertThat(rest.getEventsList()).hasSize(1);
        assertThat(rest.getMore()).isFalse();
        assertThat(service.stub().history(history().setKeysOnly(true).build()).getEventsList())
                .filteredOn(event -> !event.getDeleted())
                .allMatch(event -> event.getValueOmitted() && event.getValue().isEmpty());
        assertThat(told(HistoryRequest.newBuilder().setKey(bytes("none")).build()))
                .isEmpty();
    }

    @Test
    void pageThatIsFullOfLongValues_saysThatThereIsMore() {
        service.set("k", "oldest");
        service.set("k", new byte[3 << 20]);
        service.set("k", new byte[3 << 20]);

        HistoryResponse page = service.stub().history(history().build());
        assertThat(page.getEventsCount()).isEqualTo(1);
        assertThat(page.getMore()).isTrue();
    }

    @Test
    void anErasedVersion_isGone_andOnlyOnce() {
        service.set("k", "one");
        service.set("k", "two");
        EraseRequest erase =
                EraseRequest.newBuilder().setKey(bytes("k")).setRevision(2).build();
        assertThat(service.stub().erase(erase).getErased()).isTrue();
        assertThat(service.stub().erase(erase).getErased()).isFalse();
        assertThat(told(history().build())).containsExactly("3 two #2");
    }

    @Test
    void sweeps_goOnWhereTheBatchBeforeEnded_andDryOnesChangeNothing() {
        for (int i = 0; i < 5; i++) {
            service.set("k" + i, "v");
        }
        service.set("l", "v");
        SweepRequest.Builder sweep =
                SweepRequest.newBuilder().setPrefix(bytes("k")).setDelete(true).setLimit(2);
        assertThat(sweep(sweep.clone().setDryRun(true))).containsExactly(2L, 2L, 1L);
        assertThat(service.get("k4").hasVersion()).isTrue();
        assertThat(sweep(sweep)).containsExactly(2L, 2L, 1L);
        assertThat(service.get("k4").hasVersion()).isFalse();
        assertThat(service.get("l").hasVersion()).isTrue();
        assertThat(sweep(sweep)).containsExactly(0L);
    }

    @Test
    void trims_keepWhatTheyAreToldTo() {
        for (int i = 0; i < 4; i++) {
            service.set("k", "v" + i);
        }
        assertThat(sweep(key().setBeforeRevision(3))).containsExactly(1L);
        assertThat(told(history().build())).containsExactly("5 v3 #4", "4 v2 #3", "3 v1 #2");
        assertThat(sweep(key().setKeepNewest(2))).containsExactly(1L);
        assertThat(told(history().build())).containsExactly("5 v3 #4", "4 v2 #3");
        assertThat(sweep(key().setKeepNewest(2))).containsExactly(0L);
        assertThat(sweep(key().setPurge(true))).containsExactly(1L);
        assertThat(told(history().build())).isEmpty();
        assertThat(service.set("k", "again").getWritten().getOrdinal()).isEqualTo(5);
    }

    @Test
    void theHorizon_moves_andRefusesWhatLiesBelow() {
        service.set("k", "one");
        service.set("k", "two");
        long time = System.currentTimeMillis() + 10_000;
        assertThat(service.stub()
                        .findRevision(
                                FindRevisionRequest.newBuilder().setTimeMs(time).build())
                        .getRevision())
                .isEqualTo(3);
        assertThat(service.stub()
                        .trimTo(TrimToRequest.newBuilder().setRevision(3).build())
                        .getOldestRevision())
                .isEqualTo(3);
        assertThat(refusal(() -> service.stub()
                        .trimTo(TrimToRequest.newBuilder().setRevision(3).build())))
                .contains("REVISION_TRIMMED");
        assertThat(refusal(() -> service.stub()
                        .trimTo(TrimToRequest.newBuilder().setRevision(9).build())))
                .contains("REVISION_FUTURE");
        assertThat(told(history().build())).containsExactly("3 two #2");
    }

    @Test
    void rangeWithOnlyAnEnd_deletesOnlyWithAll() {
        service.set("a", "one");
        service.set("z", "one");
        SweepRequest.Builder before = SweepRequest.newBuilder().setDelete(true);
        before.getRangeBuilder().setTo(ByteString.copyFromUtf8("m"));

        assertThat(refusal(() -> sweep(before))).contains("SELECTOR_MISSING");
        assertThat(service.store.get("a")).isPresent();

        var _ = sweep(before.setAll(true));
        assertThat(service.store.get("a")).isEmpty();
        assertThat(service.store.get("z")).isPresent();
    }

    @Test
    void whatMakesNoSense_isRefused_andChangesNothing() {
        service.set("k", "one");
        assertThat(refusal(() -> sweep(SweepRequest.newBuilder().setDelete(true))))
                .contains("SELECTOR_MISSING");
        assertThat(refusal(() -> sweep(key()))).contains("OPERATION_MISSING");
        assertThat(refusal(() -> sweep(key().setKeepNewest(0)))).contains("NUMBER_OUT_OF_RANGE");
        assertThat(refusal(() -> sweep(key().setBeforeRevision(0)))).contains("NUMBER_OUT_OF_RANGE");
        assertThat(refusal(() -> sweep(key().setBeforeRevision(3)))).contains("REVISION_FUTURE");
        assertThat(refusal(() -> sweep(key().setDelete(true).setLimit(-1)))).contains("NUMBER_OUT_OF_RANGE");
        assertThat(refusal(() -> service.stub().history(HistoryRequest.getDefaultInstance())))
                .contains("KEY_EMPTY");
        assertThat(service.store.revision()).isEqualTo(2);
    }

    /// A caller who sets the field of an action to false has not asked for it.
    @Test
    void sweepWhoseActionIsFalse_isRefused() {
        service.set("k", "one");
        assertThat(refusal(() -> sweep(key().setPurge(false)))).contains("OPERATION_MISSING");
        assertThat(refusal(() -> sweep(key().setDelete(false)))).contains("OPERATION_MISSING");
        assertThat(service.get("k").hasVersion()).isTrue();
    }

    /// G4.
    @Test
    void writeWithAnInvalidArgument_isToldThatItWasNotApplied() {
        assertThat(List.of(
                        refusal(() -> sweep(key())),
                        refusal(() -> sweep(key().setDelete(true).setLimit(-1))),
                        refusal(() -> service.stub()
                                .trimTo(TrimToRequest.newBuilder()
                                        .setRevision(-1)
                                        .build())),
                        refusal(() -> service.stub()
                                .grantLease(GrantLeaseRequest.newBuilder()
                                        .setLease(-1)
                                        .build()))))
                .allMatch(refusal -> refusal.contains("applied=no"));
    }

    /// Sweeps to the end, and returns how many keys each batch changed.
    private List<Long> sweep(SweepRequest.Builder sweep) {
        List<Long> keys = new ArrayList<>();
        SweepRequest.Builder next = sweep.clone();
        do {
            SweepResponse batch = service.stub().sweep(next.build());
            keys.add(batch.getKeys());
            next.setFrom(batch.getNext());
        } while (!next.getFrom().isEmpty());
        return keys;
    }

    private static SweepRequest.Builder key() {
        return SweepRequest.newBuilder().setKey(bytes("k"));
    }

    private static HistoryRequest.Builder history() {
        return HistoryRequest.newBuilder().setKey(bytes("k"));
    }

    private List<String> told(HistoryRequest request) {
        return service.stub().history(request).getEventsList().stream()
                .map(HistoryTest::told)
                .toList();
    }

    private static String told(HistoryEvent event) {
        return event.getVersion().getRevision() + " "
                + (event.getDeleted() ? "deleted" : event.getValue().toStringUtf8()) + " #"
                + event.getVersion().getOrdinal();
    }

    private static String refusal(Runnable call) {
        return reason(catchThrowableOfType(StatusRuntimeException.class, call::run));
    }
}
