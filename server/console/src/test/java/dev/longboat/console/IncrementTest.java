package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.engine.StoreOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A transaction of the JSON API adds to counters.
final class IncrementTest {
    @Test
    void increments_answerWithTheirSums_andABadOneRefusesAll(@TempDir Path directory) {
        StoreOptions options =
                StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build();
        try (OpenConsole console = new OpenConsole(directory, options)) {
            Caller curl = console.anybody();
            console.store.put("word", "many");
            String first = "{'then': [{'op': 'increment', 'key': 'a'}, {'op': 'increment', ";

            Told done = curl.transact(first + "'key': 'b', 'by': -7}]}");

            assertThat(done.document().findValuesAsString("sum")).containsExactly("1", "-7");
            assertThatThrownBy(() -> curl.transact(first + "'key': 'word'}]}"))
                    .hasMessageContaining("not a decimal integer");
            assertThatThrownBy(() -> curl.transact(first + "'key': 'b', 'by': ''}]}"))
                    .hasMessageContaining("by is empty");
            assertThat(console.store.revision()).isEqualTo(done.number("/revision"));
        }
    }
}
