package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Condition;
import dev.longboat.api.Freshness;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.Revisions;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.View;
import dev.longboat.api.WatchQuery;
import dev.longboat.api.internal.Keyspace;
import dev.longboat.client.SurveyCalls.FolderQuery;
import dev.longboat.client.internal.SweepQuery;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Every choice of the caller is in the request that the server gets. The server refuses them all.
final class RequestsTest {
    private static final Key KEY = Key.of("k");
    private static final KeyRange PREFIX = KeyRange.prefix("p");
    private static final KeyRange BETWEEN = KeyRange.between("a", "c");
    private static final String RANGE = "range { from: 'a' to: 'c' }";

    private final ScriptedServer server = new ScriptedServer();
    private final LongboatClient client = server.connect(Faults.quick());

    @AfterEach
    void close() {
        server.close();
    }

    private void assertSends(ThrowingCallable call, String... messages) {
        int before = server.requests().size();
        assertThatThrownBy(call).isInstanceOf(LongboatException.InvalidRequest.class);
        assertThat(server.requests().stream().skip(before)).containsExactly(messages);
    }

    @Test
    void put_sendsItsLifetime_inOneMessageOrInChunks() {
        LongboatClient streaming = server.connect(Faults.quick().streamThresholdBytes(1));
        Operation.Put leased = Operation.put("k", "vw").living(Lifetime.ofLease(7));
        Operation.Put timed = Operation.put("k", "vw").living(Lifetime.of(Duration.ofMillis(8)));
        assertSends(() -> client.put(leased), "key: 'k' value: 'vw' lease: 7");
        assertSends(() -> streaming.put(leased), "head { key: 'k' lease: 7 total_bytes: 2 }", "chunk: 'vw'");
        assertSends(() -> streaming.put(timed), "head { key: 'k' total_bytes: 2 ttl_ms: 8 }", "chunk: 'vw'");
        assertSends(
                () -> streaming.commit(Transaction.of(timed).keepingPrevious()),
                "then { set { key: 'k' value: 'vw' return_previous: true ttl_ms: 8 } }");
        InputStream empty = InputStream.nullInputStream();
        assertSends(
                () -> client.putStream(KEY, Lifetime.ofLease(7), empty, 0, Progress.SILENT),
                "head { key: 'k' lease: 7 total_bytes: 0 }");
        assertSends(
                () -> client.putStream(KEY, Lifetime.of(Duration.ofMillis(8)), empty, -1, Progress.SILENT),
                "head { key: 'k' ttl_ms: 8 }");
    }

    @Test
    void versionAndCount_askForNoValues() {
        assertSends(() -> client.version(KEY, View.NEWEST), "key: 'k' keys_only: true");
        assertSends(() -> client.count(RangeQuery.of(PREFIX).limit(1)), "prefix: 'p' count_only: true");
    }

    @Test
    void transaction_sendsAuthorsAndRanges() {
        Transaction transaction = Transaction.when(Condition.on(KEY).author(Condition.Is.EQUAL, "ada"))
                .then(new Operation.Delete(BETWEEN))
                .otherwise(new Operation.Range(PREFIX, 0));
        assertSends(
                () -> client.commit(transaction),
                "conditions { key: 'k' comparison: EQUAL author: 'ada' } then { delete_range { " + RANGE
                        + " } } otherwise { range { prefix: 'p' } }");
    }

    @Test
    void watch_sendsItsFilters_andAsksForSignsOfLife() {
        LongboatClient watching = server.connect(Faults.quick().idleDeadline(Duration.ofSeconds(27)));
        assertSends(
                () -> watching.watch(WatchQuery.of(PREFIX).withoutPuts().withoutValues())
                        .next(),
                "prefix: 'p' no_puts: true keys_only: true progress_ms: 9000");
    }

    @Test
    void callsAboutHistory_sendTheirBounds() {
        HistoryQuery query = HistoryQuery.of(KEY);
        KeyEvent last = new KeyEvent.Deleted(KEY, 7, 0, 0, "");
        assertSends(() -> client.history(query), "key: 'k'");
        assertSends(
                () -> client.history(query.in(View.at(9)).before(last).limit(3).withoutValues()),
                "key: 'k' view { revision: 9 } before_revision: 7 limit: 3 keys_only: true");
        assertSends(() -> client.revisionAt(Instant.ofEpochSecond(2)), "time_ms: 2000");
        assertSends(() -> client.erase(KEY, 4), "key: 'k' revision: 4");
        assertSends(() -> client.trimTo(5), "revision: 5");
    }

    @Test
    void sweep_sendsItsKeysAndItsAction() {
        assertSends(() -> client.sweep(PREFIX, new Sweep.Delete()), "prefix: 'p' delete: true");
        assertSends(() -> client.sweep(BETWEEN, new Sweep.Purge()), RANGE + " purge: true");
        assertSends(() -> client.sweep(PREFIX, new Sweep.Keep(2)), "prefix: 'p' keep_newest: 2");
        assertSends(
                () -> client.sweepBatch(new SweepQuery(PREFIX, new Sweep.Before(3), true), Optional.of(KEY)),
                "prefix: 'p' before_revision: 3 from: 'k' dry_run: true");
    }

    @Test
    void revert_sendsItsKeysAndWhatItSpares() {
        assertSends(() -> client.revert(PREFIX, 3), "prefix: 'p' revision: 3 in_batches: true");
        assertSends(
                () -> client.revert(new Revert(BETWEEN, 3, true, 4)),
                RANGE + " revision: 3 keep_newer: true unchanged_since: 4 in_batches: true");
    }

    @Test
    void callsThatLookAtAnyNumberOfKeys_sendTenTimesTheDeadline() {
        LongboatClient patient = server.connect(Faults.quick().deadline(Duration.ofDays(1)));
        List<ThrowingCallable> calls = List.of(
                () -> patient.revert(PREFIX, 3),
                () -> patient.foreseeRevert(new Revert(PREFIX, 3, false, 0), 0),
                () -> patient.undo(Undo.of(3).skippingConflicts()),
                () -> patient.monitor().files());
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call).isInstanceOf(LongboatException.InvalidRequest.class);
            assertThat(server.timeGiven()).isBetween(Duration.ofDays(9), Duration.ofDays(10));
        }
    }

    @Test
    void surveys_sendTheirKeysAndLimits() {
        SurveyCalls survey = client.survey();
        Instant from = Instant.ofEpochMilli(1);
        Instant to = Instant.ofEpochMilli(2);
        assertSends(() -> survey.activity(PREFIX, from, to, 3), "prefix: 'p' from_ms: 1 to_ms: 2 parts: 3");
        assertSends(() -> survey.activity(BETWEEN, from, to, 3), RANGE + " from_ms: 1 to_ms: 2 parts: 3");
        assertSends(() -> survey.largeChanges(4), "limit: 4");
        assertSends(
                () -> survey.folder(
                        FolderQuery.of("p/").at(5).from(KEY).limit(6).includingDeleted()),
                "prefix: 'p/' revision: 5 from: 'k' limit: 6 deleted: true");
    }

    @Test
    void listOfLeases_sendsItsPage() {
        assertSends(() -> client.leases(7, 2), "after: 7 limit: 2");
    }

    @Test
    void negativeNumberOrMissingEndpoint_isRefusedBeforeAnyCall() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RangeQuery.of(PREFIX).limit(-1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RangeQuery.of(PREFIX).valueBytesMax(-1));
        assertThatThrownBy(() -> WatchQuery.of(PREFIX).from(-1)).isInstanceOf(InvalidRequestException.class);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HistoryQuery.of(KEY).limit(-1));
        assertThatIllegalArgumentException().isThrownBy(() -> new HistoryQuery(KEY, View.NEWEST, -1, 0, false));
        assertThatIllegalArgumentException().isThrownBy(() -> LongboatClient.connect(List.of(), Faults.quick()));
    }

    @Test
    void range_isSentAsAPrefixIfItIsOne_andNeverLosesItsEnd() {
        assertSends(() -> client.count(RangeQuery.between("a", "b")), "prefix: 'a' count_only: true");
        assertSends(() -> client.count(RangeQuery.of(KeyRange.from("a"))), "range { from: 'a' } count_only: true");
        KeyRange none = KeyRange.ofStored(KEY.stored(), KeyRange.all().storedFrom());
        assertSends(() -> client.sweep(none, new Sweep.Delete()), "range { from: '\\000' to: '\\000' } delete: true");
    }

    @Test
    void revision_countsNoKeys_andIsNeverStale() {
        assertSends(
                client.reading(Freshness.atLeast(1))::revision, "range { from: '\\000' to: '\\000' } count_only: true");
        assertThat(server.freshness()).isEmpty();
    }

    @Test
    void prefixesThatAreLeftOut_goAlong() {
        List<Key> leftOut = List.of(KEY);
        assertSends(
                () -> client.revert(Revert.to(PREFIX, 3).without(leftOut)),
                "prefix: 'p' revision: 3 skip_prefixes: 'k' in_batches: true");
        server.answer("keeps_notes: true");
        assertSends(
                () -> client.undo(Undo.of(Revisions.of(3)).without(leftOut)),
                "",
                "revisions { first: 3 last: 3 } range { } skip_prefixes: 'k'");
        assertSends(
                () -> client.survey().folder(FolderQuery.of("").at(3).without(leftOut)),
                "revision: 3 skip_prefixes: 'k'");
    }

    @Test
    void whatTheWireCannotSay_isRefusedBeforeAnythingIsSent() {
        Operation put = Operation.put("k", "v");
        List<Transaction> impossible = List.of(
                Transaction.of(put).by("ada"),
                Transaction.of(put, new Operation.Purge(PREFIX)),
                Transaction.of(put).otherwise(new Operation.Nested(Transaction.of(new Operation.Grant(7, 1000)))),
                Transaction.when(new Condition.Numeric(PREFIX, Condition.Field.STAMP, Condition.Is.LESS, 1))
                        .then(put),
                Transaction.of(Operation.delete(Key.of(Keyspace.ACCESS, "k"))),
                Transaction.of(new Operation.Delete(KeyRange.prefix(Keyspace.ACCESS, ""))));
        for (Transaction transaction : impossible) {
            assertSends(() -> client.commit(transaction));
            assertThatThrownBy(client.commitAsync(transaction)::join)
                    .hasCauseInstanceOf(LongboatException.InvalidRequest.class);
        }
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void transaction_goesInBulk_ifThatIsNeededAndAllowed() {
        Operation[] puts = IntStream.range(0, 128)
                .mapToObj(i -> Operation.put("k" + i, "v"))
                .toArray(Operation[]::new);
        Transaction full = Transaction.of(puts);

        assertThat(List.of(
                        full,
                        full.then(Operation.delete(KEY)),
                        Transaction.when(Condition.on(KEY).exists()).then(puts),
                        full.then(Operation.get(KEY)),
                        full.then(Operation.delete(KEY)).keepingPrevious()))
                .map(transaction -> TransactionWire.encode(transaction).getBulk())
                .containsExactly(false, true, true, false, false);
    }
}
