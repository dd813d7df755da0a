package dev.longboat.classic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: only short writes of the text protocol overlap, and no command keeps an event loop busy
/// while it is parsed. Method: values at the limit, and a word for which Java's change of case
/// takes quadratic time.
final class TextCommandTest {
    @Test
    void writes_mayOverlap_unlessTheirValuesAreLong() {
        for (String verb : List.of("POST", "PUT")) {
            String longest = verb + " key " + "v".repeat(TextCommand.PROMPT_BYTES_MAX);
            assertThat(TextCommand.of(longest.getBytes(UTF_8)).mayOverlap()).isTrue();
            assertThat(TextCommand.of((longest + "v").getBytes(UTF_8)).mayOverlap())
                    .isFalse();
        }
    }

    @Test
    void longVerbThatGrowsInUpperCase_isInvalidAtOnce() {
        byte[] verb = "ß".repeat(200_000).getBytes(UTF_8);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(TextCommand.of(verb)).isEqualTo(new TextCommand.Invalid());
        // Upper-casing it would copy the word once for each letter.
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100L * verb.length);
    }
}
