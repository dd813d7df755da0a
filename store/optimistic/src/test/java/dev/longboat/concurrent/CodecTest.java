package dev.longboat.concurrent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CodecTest {
    private final Random random = new Random(1);

    private static <T> void keepsOrder(Codec<T> codec, Stream<T> values, Comparator<T> order) {
        List<T> sorted = values.sorted(order).toList();
        assertThat(sorted.stream()
                        .map(codec::encode)
                        .sorted(Arrays::compareUnsigned)
                        .map(codec::decode)
                        .toList())
                .isEqualTo(sorted);
    }

    @Test
    void bytes_sortLikeTheirValues_andGiveThemBack() {
        Stream<Long> edges = Stream.of(Long.MIN_VALUE, -10L, -9L, -1L, 0L, 9L, 10L, Long.MAX_VALUE);
        keepsOrder(
                Codec.LONG,
                Stream.concat(edges, random.longs(500).mapToObj(n -> n >> random.nextInt(64))),
                Long::compare);
        keepsOrder(
                Codec.UUID,
                random.longs(500).mapToObj(n -> new UUID(n >> 62, random.nextLong())),
                Comparator.comparing(UUID::toString));
        keepsOrder(
                Codec.TEXT,
                Stream.of("", "a", "a\0", "?", "é", "\ufffd", "😀"),
                Comparator.comparing(text -> text.codePoints().toArray(), Arrays::compare));
    }

    @Test
    void storedForms_neverChange() {
        assertThat(Codec.LONG.encode(42L)).asString(UTF_8).isEqualTo("0000000000000000042");
        assertThat(Codec.LONG.encode(-1L)).asString(UTF_8).isEqualTo("-~9223372036854775807");
        assertThat(Codec.DECIMAL.encode(-42L)).asString(UTF_8).isEqualTo("-42");
        assertThat(Codec.UUID.encode(new UUID(10, 1)))
                .asString(UTF_8)
                .isEqualTo("00000000-0000-000a-0000-000000000001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "42", "9999999999999999999", "+000000000000000001", "1-1-1-1-1"})
    void otherFormOfAKey_isRefused(String text) {
        for (Codec<?> codec : List.of(Codec.LONG, Codec.UUID)) {
            assertThatThrownBy(() -> codec.decode(text.getBytes(UTF_8))).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void malformedText_isRefused_andNotReplaced() {
        assertThatThrownBy(() -> Codec.TEXT.encode("a\ud800")).hasMessageContaining("surrogate");
        assertThatThrownBy(() -> Codec.TEXT.decode(new byte[] {-1})).hasMessageContaining("UTF-8");
    }

    @Test
    void instantsAndPairs_keepTheirOrder_andHaveOneForm() {
        keepsOrder(
                Codec.INSTANT,
                Stream.concat(
                        Stream.of(Instant.MIN, Instant.MAX),
                        random.longs(2000)
                                .mapToObj(n -> Instant.ofEpochSecond(
                                        n >> random.nextInt(10, 64), random.nextInt(3) * 250_000_000L))),
                Instant::compareTo);
        Supplier<String> text = () -> random.ints(random.nextInt(4), 0, 7)
                .mapToObj(i -> "\0 !#/aé".substring(i, i + 1))
                .collect(Collectors.joining());
        Codec<Map.Entry<String, String>> texts = Codec.pair(Codec.TEXT, Codec.TEXT);
        Comparator<Map.Entry<String, String>> inner =
                Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry::getValue);
        keepsOrder(
                Codec.pair(texts, Codec.LONG),
                random.longs(2000).mapToObj(n -> Map.entry(Map.entry(text.get(), text.get()), n)),
                Map.Entry.<Map.Entry<String, String>, Long>comparingByKey(inner).thenComparing(Map.Entry::getValue));
        assertThat(Codec.pair(Codec.TEXT, Codec.INSTANT).encode(Map.entry("a b", Instant.EPOCH)))
                .asString(UTF_8)
                .isEqualTo("a!`b 1970-01-01T00:00:00.000000000Z");
        for (String wrong : List.of("", "a!", "a!z b", "\t b", "1970-01-01T00:00:00Z")) {
            assertThatThrownBy(() -> texts.decode(wrong.getBytes(UTF_8))).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> Codec.INSTANT.decode(wrong.getBytes(UTF_8)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
