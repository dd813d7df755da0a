package dev.longboat.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// A text comes back from its differences.
final class LineDeltaTest {
    @Test
    void unchangedLines_becomeCopies() {
        assertThat(LineDelta.encode("a\nb\nc\nd\n", "a\nb\nx\nd\n")).isEqualTo("copy 0 2\nx\ncopy 3 1\n");
    }

    @Test
    void textsWithRepeatedLines_comeBack() {
        Random random = new Random(1);
        Supplier<String> texts = () -> random.ints(random.nextInt(12), 0, 6)
                .mapToObj(line -> line + "\n")
                .collect(Collectors.joining());
        for (int round = 0; round < 500; round++) {
            String base = texts.get();
            String text = texts.get();
            assertThat(LineDelta.decode(base, LineDelta.encode(base, text))).isEqualTo(text);
        }
    }
}
