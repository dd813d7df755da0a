package dev.longboat.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when a figure is shown with the range of its runs.
final class SpreadTest {
    @ParameterizedTest
    @CsvSource({
        "7, 7.00",
        "40 30 35, 35.0",
        "41 30 35, 35.0 (30.0–41.0)",
        "0 2 0, 0.00 (0.00–2.00)",
        "0.001 0.002 0.003, 0.0020 (0.0010–0.0030)"
    })
    void range_isGiven_whenTheMostIsOverAThirdAboveTheLeast(String runs, String text) {
        Rows rows = new Rows(Stream.of(runs.split(" "))
                .map(run -> Row.EMPTY.with("amount", run))
                .toList());

        assertThat(rows.spread("amount").text()).isEqualTo(text);
    }
}
