package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.api.Watch;
import dev.longboat.api.WatchBatch;
import dev.longboat.api.WatchQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A stream that ends early or contradicts itself is never taken for whole. It is resumed where it
/// was, or it fails.
final class BrokenStreamsTest {
    private static final Key KEY = Key.of("k");
    private static final String HEAD = "head { version { key: 'k' value_bytes: 2 } revision: 7 }";
    private static final String OMITTED = "version { key: 'k' value_bytes: 2 } value_omitted: true";
    private static final String HALF_A_PAIR = "revision: 7 pairs { version { key: 'k' value_bytes: 2 } value: 'a' }";

    private final ScriptedServer server = new ScriptedServer();
    private final LongboatClient client = server.connect(Faults.quick());

    @AfterEach
    void close() {
        server.close();
    }

    private static void assertNotUnderstood(ThrowingCallable call, String what) {
        assertThatThrownBy(call)
                .isInstanceOf(LongboatException.ServerFault.class)
                .hasMessage("the server sent " + what + " that is not understood");
    }

    private static Value download(LongboatClient reader) throws IOException {
        ByteArrayOutputStream sink = new ByteArrayOutputStream();
        assertThat(reader.getStream(KEY, View.NEWEST, sink, Progress.SILENT)).isPresent();
        return Value.wrap(sink.toByteArray());
    }

    @Test
    void rangeThatEndsWithinItsFirstValue_beginsAgainAtItsRevision() {
        server.breakAfter();
        server.answer(HALF_A_PAIR);
        server.answer(HALF_A_PAIR, "value_continued: 'b' end { revision: 7 }");
        try (RangeCursor cursor = client.prefix("k")) {
            assertThat(cursor.next().value()).isEqualTo(Value.of("ab"));
            assertThatThrownBy(cursor::next).isInstanceOf(NoSuchElementException.class);
        }
        assertThat(server.requests().getLast()).contains("view { revision: 7 }");
    }

    @Test
    void rangeThatIsReadForLongerThanTheDeadline_isResumed() throws InterruptedException {
        Duration deadline = Duration.ofSeconds(1);
        server.breakAfter();
        server.answer("end { revision: 3 }");
        try (RangeCursor cursor =
                server.connect(Faults.quick().deadline(deadline)).prefix("k")) {
            Thread.sleep(deadline); // The client has no clock that a test could move.
            assertThat(cursor.hasNext()).isFalse();
        }
    }

    @Test
    void rangeOfThePast_thatBreaksAtOnce_isAskedForUnchanged() {
        server.breakAfter();
        server.answer("end { revision: 3 }");
        assertThat(client.range(RangeQuery.prefix("k").in(View.at(3))).hasNext())
                .isFalse();
        assertThat(server.requests()).hasSize(2).allMatch(request -> request.contains("view { revision: 3 }"));
    }

    @Test
    void rangeWhoseValueDoesNotFitItsLength_fails() {
        ThrowingCallable read = () -> client.prefix("").next();
        server.answer(HALF_A_PAIR, HALF_A_PAIR);
        assertNotUnderstood(read, "a pair in the middle of a value");
        server.answer(HALF_A_PAIR, "end {}");
        assertNotUnderstood(read, "the end of a range in the middle of a value");
        server.answer(HALF_A_PAIR, "value_continued: 'bc'");
        assertNotUnderstood(read, "more of a value than there is");
    }

    @Test
    void longValueThatEndsEarly_isReadAgain() {
        server.answer(OMITTED);
        server.answer(HEAD, "chunk: 'a'");
        server.breakAfter(HEAD);
        server.answer(HEAD, "chunk: 'a'", "chunk: 'b'");
        assertThat(client.get(KEY).map(KeyValue::value)).contains(Value.of("ab"));
    }

    @Test
    void longValueThatWasDeletedMeanwhile_isAbsent() {
        server.answer(OMITTED);
        server.answer("head {}");
        assertThat(client.async().get(KEY).join()).isEmpty();
    }

    @Test
    void longValueBeyondItsLengthOrAnArray_fails() {
        ThrowingCallable read = () -> client.get(KEY).orElseThrow().value().bytes();
        ThrowingCallable collect = () -> CallDriver.await(client.async().get(KEY), Effect.READ);
        for (ThrowingCallable call : List.of(read, collect)) {
            server.answer(OMITTED);
            server.hangAfter(HEAD, "chunk: 'abc'");
            assertNotUnderstood(call, "more of a value than there is");
        }
        String huge = "version { key: 'k' value_bytes: 3000000000 }";
        server.answer(huge + " value_omitted: true");
        server.answer(huge + " value_omitted: true");
        server.hangAfter("head { " + huge + " }");
        for (ThrowingCallable call : List.of(read, collect)) {
            assertThatThrownBy(call)
                    .isInstanceOf(LongboatException.InvalidRequest.class)
                    .hasMessage("a value of 3000000000 bytes does not fit an array; stream it");
        }
    }

    @Test
    void downloadThatEndsEarly_goesOnAsLongAsItGetsFurther() throws IOException {
        server.answer(HEAD, "chunk: 'a'");
        server.breakAfter(HEAD, "chunk: 'ab'");
        server.answer(HEAD, "chunk: 'ab'");
        assertThat(download(server.connect(Faults.quick().retryAttemptsMax(2)))).isEqualTo(Value.of("ab"));
    }

    @Test
    void downloadWithoutAHeadOrBeyondItsLength_fails() {
        server.answer("chunk: 'ab'");
        assertNotUnderstood(() -> download(client), "a value without a head");
        server.answer(HEAD, "chunk: 'abc'");
        assertNotUnderstood(() -> download(client), "more of a value than there is");
    }

    @Test
    void uploadThatEndsWithoutAnAnswer_isUnknown() {
        LongboatClient streaming = server.connect(Faults.quick().streamThresholdBytes(1));
        for (ThrowingCallable upload : List.<ThrowingCallable>of(
                () -> streaming.put("k", "ab"),
                () -> client.putStream(KEY, InputStream.nullInputStream(), 0, Progress.SILENT))) {
            server.answer();
            assertThatThrownBy(upload)
                    .isInstanceOf(LongboatException.OutcomeUnknown.class)
                    .hasMessage("the server ended the call without an answer");
        }
    }

    @Test
    void watchThatTheServerEnds_goesOn_howeverShortTheDeadlineOfCallsIs() {
        server.answer("revision: 7");
        server.hangAfter("revision: 7");
        try (Watch watch =
                server.connect(Faults.quick().deadline(Duration.ofMillis(1))).watch(WatchQuery.key("k"))) {
            assertThat(List.of(watch.next(), watch.next())).containsOnly(new WatchBatch(List.of(), 7));
        }
        assertThat(server.requests().getLast()).contains("from_revision: 8");
    }

    @Test
    void watch_tellsOfAPartOfARevisionOnlyThatItHasGotFurther() {
        String part = "events { revision: 8 } revision: 7 partial: true";
        server.hangAfter(part, part, "events { revision: 8 } revision: 8");
        try (Watch watch = client.watch(WatchQuery.prefix("").from(1))) {
            assertThat(watch.next()).isEqualTo(new WatchBatch(List.of(), 7));
            assertThat(watch.next().events()).hasSize(3);
        }
    }
}
