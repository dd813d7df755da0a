package dev.longboat.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import org.junit.jupiter.api.Test;

/// Checks how the trim of a prefix is shown.
final class PrefixTrimTest {
    @Test
    void binaryPrefix_isShownWithEscapes() {
        assertThat(new PrefixTrim(Key.of(new byte[] {(byte) 0xff}), 0, 7, 0)).hasToString("\\xff trimmed to 7");
    }
}
