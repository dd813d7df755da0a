package dev.longboat.classic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.StoreClosedException;
import dev.longboat.api.Transaction;
import dev.longboat.proto.keyvalue.GetPrefixResponse;
import dev.longboat.proto.keyvalue.KeyValuePair;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a list of common length fails before any of it is sent, and a very large one holds nothing
/// while it waits (C4). Method: lists on both sides of each limit.
final class PrefixAnswerTest {
    private final ClassicServer server = new ClassicServer();

    @AfterEach
    void close() {
        server.close();
    }

    private PrefixAnswer readAll(int bytesMax) {
        return PrefixAnswer.read(server.resources.access().withoutCredentials(), new byte[0], 0, bytesMax);
    }

    @Test
    void valueThatCannotBeRead_failsACommonAnswerBeforeItIsSent() {
        server.store.put("key", "v".repeat(2 << 20)); // A short value would be read with its key.
        try (PrefixAnswer answer = readAll(4 << 20)) {
            server.store.close();
            assertThatThrownBy(answer::reply).isInstanceOf(StoreClosedException.class);
        }
    }

    @Test
    void veryLargeAnswer_holdsNoPairs() {
        server.store.put("first", "short");
        server.store.put(Key.of("second"), new byte[BasicService.COMMON_ANSWER_BYTES_MAX]);
        try (PrefixAnswer answer = readAll(32 << 20)) {
            assertThat(answer.count()).isEqualTo(2);
            assertThat(answer.held()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"10000, 10000", "10001, 10001", "10002, 10002", "20000, 10050"})
    void manyPairs_areSentInOrder_upToTheLimit(int limit, int expected) throws IOException {
        List<String> keys =
                IntStream.range(100_000, 110_050).mapToObj(i -> "k" + i).toList();
        keys.stream()
                .map(key -> new Operation.Put(Key.of(key), NewValue.of(new byte[3])))
                .gather(Gatherers.windowFixed(1000))
                .forEach(puts -> server.store.commit(Transaction.of(puts.toArray(Operation[]::new))));
        server.store.put("other", "");
        ByteArrayOutputStream sent = new ByteArrayOutputStream();

        try (PrefixAnswer answer =
                PrefixAnswer.read(server.resources.access().withoutCredentials(), new byte[] {'k'}, limit, 32 << 20)) {
            answer.reply().writeTo(sent);
            assertThat(sent.size()).isEqualTo(answer.bytes());
        }

        assertThat(GetPrefixResponse.parseFrom(sent.toByteArray()).getPairsList())
                .map(KeyValuePair::getKey)
                .isEqualTo(keys.subList(0, expected));
    }

    /// The value is not put into a message first, because it may be longer than any message.
    @Test
    void valueBeyondTheLimit_isRefusedByItsOwnLength() {
        server.store.put("key", "v".repeat(2_000));
        assertThatThrownBy(() -> readAll(1_000)).hasMessageContaining("would have 2000 bytes or more");
    }
}
