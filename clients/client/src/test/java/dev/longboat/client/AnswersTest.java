package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Commit;
import dev.longboat.api.Freshness;
import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.Operation;
import dev.longboat.api.OperationResult;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Value;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchQuery;
import dev.longboat.client.internal.ScrubReport;
import dev.longboat.client.internal.SweepQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What the client makes of answers that the store in memory does not give.
final class AnswersTest {
    private static final Key KEY = Key.of("k");
    private static final KeyRange KEYS = KeyRange.prefix("k");

    private final ScriptedServer server = new ScriptedServer();
    private final LongboatClient client = server.connect(Faults.quick());

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void history_tellsDeletesFromPuts() {
        server.answer("""
                events { version { key: 'k' revision: 7 ordinal: 2 stamp_ms: 3 author: 'ada' } deleted: true }
                events { value: 'v' }""");
        List<KeyEvent> events = client.history(HistoryQuery.of(KEY)).events();
        assertThat(events.getFirst()).isEqualTo(new KeyEvent.Deleted(KEY, 7, 2, 3, "ada"));
        assertThat(((KeyEvent.Put) events.getLast()).pair().value()).isEqualTo(Value.of("v"));
    }

    @Test
    void history_mayBeEmpty() {
        server.answer("");
        assertThat(client.history(HistoryQuery.of(KEY)).events()).isEmpty();
    }

    @Test
    void sweep_goesOnToItsLastBatch() {
        server.answer("keys: 2 next: 'k3'");
        server.answer("keys: 1");
        assertThat(client.sweep(KEYS, new Sweep.Delete())).isEqualTo(3);
        assertThat(server.requests().getLast()).contains("from: 'k3'");
    }

    @Test
    void sweepWhoseAnswerIsLost_isSentAgainOnlyAsADryRun() {
        server.breakAfter();
        server.breakAfter();
        server.answer("keys: 2");
        assertThatThrownBy(() -> client.sweep(KEYS, new Sweep.Delete()))
                .isInstanceOf(LongboatException.OutcomeUnknown.class);
        assertThat(client.sweepBatch(new SweepQuery(KEYS, new Sweep.Delete(), true), Optional.of(KEY))
                        .keys())
                .isEqualTo(2);
    }

    @Test
    void previewOfARevert_showsWhatWouldBeDeleted_andWhatIsUnknown() {
        server.answer("unknown_keys: 'k' items { now { value: 'v' } }");
        RevertPreview preview = client.foreseeRevert(Revert.to(KEYS, 1), 1);
        assertThat(preview.counts().unknownKeys()).containsExactly(KEY);
        RevertPreview.Item item = preview.items().getFirst();
        assertThat(item.now().map(KeyValue::value)).contains(Value.of("v"));
        assertThat(item.after()).isEmpty();
    }

    @Test
    void scrub_hasALastPassOnlyAfterItsFirst() {
        server.answer("");
        server.answer("last_pass_ms: 5");
        assertThat(client.scrub(ScrubReport.Action.STATUS, 0).lastPass()).isEmpty();
        assertThat(client.scrub(ScrubReport.Action.STATUS, 0).lastPass()).contains(Instant.ofEpochMilli(5));
    }

    @Test
    void scrub_tellsItsFindings() {
        server.answer("findings { file: 'f' offset: 1 problem: 'torn' keys: 'k' found_ms: 2 }");
        assertThat(client.scrub(ScrubReport.Action.STATUS, 0).findings())
                .containsExactly(new ScrubReport.Finding("f", 1, "torn", "k", Instant.ofEpochMilli(2)));
    }

    @Test
    void ownWrites_includeWhatAHistoryHasShown() {
        server.answer("events { version { revision: 7 } }");
        client.history(HistoryQuery.of(KEY));
        assertThat(freshnessOfOwnWrites()).isEqualTo("revision=7");
    }

    @Test
    void afterATrim_ownWritesAreReadAsTheNewest_untilARangeHasSeenThePresent() {
        server.answer("oldest_revision: 5");
        client.trimTo(5);
        server.answer("end { revision: 9 }");
        client.reading(Freshness.OWN_WRITES).count(RangeQuery.of(KEYS));
        assertThat(server.freshness()).isEmpty();
        assertThat(freshnessOfOwnWrites()).isEqualTo("revision=9");
    }

    private String freshnessOfOwnWrites() {
        server.answer("");
        client.reading(Freshness.OWN_WRITES).get(KEY);
        return server.freshness();
    }

    @Test
    void rangeDelete_whoseValuesDoNotFitTheAnswer_stillHasAllPreviousVersions() {
        server.answer("""
                succeeded: true revision: 9
                results { range {
                  pairs { version { key: 'k1' value_bytes: 1 } value_omitted: true }
                  pairs { version { key: 'k2' value_bytes: 5 } value_omitted: true } } }
                results { range { pairs { version { key: 'k1' value_bytes: 1 } value: 'v' } more: true } }
                results { delete_range { deleted: 2 } }""");

        Commit commit = client.commit(Transaction.of(new Operation.Delete(KEYS)).keepingPrevious());

        assertThat(((OperationResult.Delete) commit.results().getFirst()).previous())
                .map(pair -> pair.key() + "=" + pair.value())
                .containsExactly("k1=v", "k2=(5 bytes)");
    }

    @Test
    void rangeDelete_whoseVersionsDoNotFitTheAnswer_saysThatItWasCommitted() {
        server.answer("""
                succeeded: true revision: 9
                results { range { pairs { version { key: 'k1' } value_omitted: true } more: true } }
                results { range { more: true } }
                results { delete_range { deleted: 2 } }""");

        assertThatThrownBy(() ->
                        client.commit(Transaction.of(new Operation.Delete(KEYS)).keepingPrevious()))
                .isInstanceOf(LongboatException.AnswerLost.class)
                .hasMessageContaining("was committed and has deleted 2 keys of a range, but only 1 of their");
    }

    @Test
    void watch_ofAClosedClient_isRefusedAtOnce() {
        client.close();

        assertThatThrownBy(() -> client.watch(WatchQuery.of(KEYS).from(7)))
                .isInstanceOf(LongboatException.Cancelled.class)
                .hasMessage("the client is closed");
    }

    @Test
    void watchWithATimeout_keepsThePartOfARevision_andGoesOnAfterABreak() {
        String first = "events { revision: 8 version { key: 'k1' } } ";
        server.breakAfter("revision: 7", first + "revision: 7 partial: true");
        server.hangAfter(
                first + "revision: 7 partial: true", "events { revision: 8 version { key: 'k2' } } revision: 8");
        try (Watch watch = client.watch(WatchQuery.of(KEYS))) {
            WatchBatch batch = watch.next(Duration.ZERO);
            while (batch.events().isEmpty()) {
                assertThat(batch.revision()).isEqualTo(7);
                batch = watch.next(Duration.ZERO);
            }
            assertThat(batch.events()).map(event -> event.key().text()).containsExactly("k1", "k2");
            assertThat(watch.revision()).isEqualTo(8);
        }
    }

    @Test
    void watchWithATimeout_doesNotWaitForItsNextAttempt() {
        Duration day = Duration.ofDays(1);
        server.breakAfter("revision: 7");
        try (Watch watch = server.connect(Faults.quick().retryDelays(day, day)).watchForever(WatchQuery.of(KEYS))) {
            assertThat(watch.next(Duration.ofMillis(50))).isEqualTo(new WatchBatch(List.of(), 7));
        }
    }

    @Test
    void transactionWhoseResultIsNotUnderstood_wasDone() {
        server.answer("succeeded: true results {}");
        assertThatThrownBy(() -> client.commit(Transaction.of(Operation.put("a", "one"))))
                .isInstanceOf(LongboatException.AnswerLost.class);
    }
}
