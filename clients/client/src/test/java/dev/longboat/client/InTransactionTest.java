package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Freshness;
import dev.longboat.api.KeptLease;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Revisions;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.SurveyCalls.FolderQuery;
import dev.longboat.client.internal.SweepQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Inside a transaction, a call is part of it, stays outside, or is refused (K20).
final class InTransactionTest {
    private static final Key KEY = Key.of("k");
    private static final KeyRange KEYS = KeyRange.prefix("k");
    private static final Duration HOUR = Duration.ofHours(1);

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    private static List<ThrowingCallable> callsThatCannotJoin(LongboatClient client, Session session) {
        Transaction put = Transaction.of(Operation.put("k", "v"));
        Undo undo = Undo.of(Revisions.of(1));
        return List.of(
                () -> client.async().get(KEY).join(),
                () -> client.async().get(KEY, View.NEWEST.ordinalMax(1)).join(),
                () -> client.async().put("k", "v").join(),
                () -> client.async().delete(KEY).join(),
                () -> client.commitAsync(put).join(),
                client::session,
                () -> session.get(KEY).join(),
                () -> session.put(KEY, Value.EMPTY).join(),
                () -> session.delete(KEY).join(),
                () -> session.commit(put).join(),
                () -> client.putStream(KEY, InputStream.nullInputStream()),
                () -> client.watch(WatchQuery.of(KEYS)),
                () -> client.watchForever(WatchQuery.of(KEYS)),
                () -> client.grant(HOUR),
                () -> client.keepLease(HOUR),
                () -> client.revoke(7),
                () -> client.erase(KEY, 1),
                () -> client.trimTo(1),
                () -> client.compact(1),
                () -> client.advanceRevision(9),
                () -> client.sweep(KEYS, new Sweep.Purge()),
                () -> client.sweepBatch(new SweepQuery(KEYS, new Sweep.Delete(), false), Optional.empty()),
                () -> client.undo(1),
                () -> client.undo(undo),
                () -> client.foreseeUndo(undo, 0),
                () -> client.revert(KEYS, 1),
                () -> client.foreseeRevert(Revert.to(KEYS, 1), 0),
                () -> client.survey().folder(FolderQuery.of("")),
                () -> client.sites().bringBack(KEY, "oslo", 0),
                () -> client.sites().retire("oslo"));
    }

    @Test
    void callThatCannotJoin_isRefusedBeforeAnythingIsSent() {
        try (Session session = client.session()) {
            session.stat().join();
            int calls = server.calls();
            for (LongboatClient view : List.of(client, client.reading(Freshness.OWN_WRITES))) {
                client.atomically(() -> callsThatCannotJoin(view, session)
                        .forEach(call -> assertThatIllegalStateException()
                                .isThrownBy(call)
                                .withMessageContaining("cannot be part of the running transaction")));
            }
            assertThat(server.calls()).isEqualTo(calls);
            assertThat(server.store().revision()).isZero();
        }
    }

    @Test
    void callsOfAView_join_andReadTheNewest() {
        client.put("old", "v");
        LongboatClient stale = client.reading(Freshness.within(HOUR));

        assertThatThrownBy(() -> client.atomically(() -> {
                    assertThat(stale.get("old")).isPresent();
                    assertThat(server.freshness()).isEmpty();
                    stale.put(KEY.bytes(), new byte[3]);
                    assertThat(stale.version(KEY, View.NEWEST).map(KeyVersion::valueBytes))
                            .contains(3L);
                    assertThat(downloaded(stale)).hasSize(3);
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);

        assertThat(client.get(KEY)).isEmpty();
    }

    private static byte[] downloaded(LongboatClient client) {
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        try {
            client.getStream(KEY, View.NEWEST, sink, Progress.SILENT);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sink.toByteArray();
    }

    @Test
    void pastRenewalsReleasesAndStatus_work() {
        View then = View.at(client.put("k", "old").revision());
        KeptLease kept = client.keepLease(HOUR);

        client.atomically(() -> {
            client.put("k", "new");
            assertThat(client.get(KEY, then).map(KeyValue::value)).contains(Value.of("old"));
            assertThat(client.async().get(KEY, then).join().map(KeyValue::value))
                    .contains(Value.of("old"));
            assertThat(client.count(RangeQuery.of(KEYS).in(then))).isEqualTo(1);
            assertThat(client.stat().keys()).isEqualTo(1);
            assertThat(client.renew(kept.lease().id())).contains(HOUR);
            kept.close();
            assertThat(client.lease(kept.lease().id())).isPresent();
        });

        assertThat(client.lease(kept.lease().id())).isEmpty();
        assertThat(client.get(KEY).map(KeyValue::value)).contains(Value.of("new"));
    }
}
