package dev.longboat.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.SpaceStatistics;
import dev.longboat.calls.ConditionType;
import dev.longboat.calls.SingleServer;
import dev.longboat.certs.Authority;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.ReportedCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the thresholds of the checks, and what the monitor does with their findings. Each whole
/// condition is in `ConditionsTest` of the module `browser`.
final class HealthChecksTest {
    private static final HealthFinding SILENT = new HealthFinding(ConditionType.SITE_SILENT, "rome", "Wrong.", "Act.");

    private final AtomicLong seconds = new AtomicLong();
    private final Clock clock = new Clock() {
        @Override
        public long wallMillis() {
            return TimeUnit.SECONDS.toMillis(seconds.get());
        }

        @Override
        public long monotonicNanos() {
            return TimeUnit.SECONDS.toNanos(seconds.get());
        }
    };

    @TempDir
    Path folder;

    @Test
    void manual_hasEachConditionWithItsSeverity_inTheOrderOfTheNames() throws IOException {
        String page = Files.readString(Path.of("../../docs/troubleshooting.md"));

        assertThat(Pattern.compile("(?m)^\\| `([a-z_]+)` \\| (\\w+) \\|")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1) + " " + row.group(2)))
                .containsExactlyElementsOf(Stream.of(ConditionType.values())
                        .map(type -> type.id() + " " + type.severity())
                        .sorted()
                        .toList());
    }

    @Test
    void log_skipsWhatPasses_andRepeatsHourly() {
        List<String> lines = new ArrayList<>();
        ConditionLog log = new ConditionLog(clock, (_, line) -> lines.add(seconds + " " + line));
        for (int second = 0; second < 5000; second++) {
            seconds.set(second);
            log.note(second < 3 || (second >= 10 && second < 4000) ? List.of(SILENT) : List.of());
        }

        assertThat(lines)
                .containsExactly(
                        "15 site_silent: Wrong. Act.",
                        "3615 site_silent: Wrong. Act.",
                        "4000 site_silent has ended: rome");
    }

    @ParameterizedTest
    @CsvSource({
        // In MiB: used, free, disk, quota.
        "71, 25, 96, 0, false", "72, 24, 96, 0, true", "1, 20, 96, 0, true",
        "1, 10000, 500000, 0, false", "1, 1000, 500000, 0, true", "30000, 10000, 500000, 0, true",
        "74, 10000, 500000, 100, false", "75, 10000, 500000, 100, true", "1, -1, 0, 0, false"
    })
    void space_isLowAtThreeQuarters(long used, long free, long disk, long quota, boolean isLow) {
        try (Store store = Store.open(folder, StoreOptions.defaults())) {
            SpaceStatistics space =
                    new SpaceStatistics(SpaceStatistics.Alarm.NONE, used << 20, quota << 20, 0, free << 20);

            assertThat(new SpaceCheck(store, () -> disk << 20, false, clock).check(space))
                    .hasSize(isLow ? 1 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 4, 0", "0, 60, 0", "-60, -60, 2"})
    void clock_isBlamedOnlyAgainstTheMajority(int second, int third, int findings) {
        try (Store store = Store.open(folder, StoreOptions.defaults())) {
            assertThat(new ClockCheck(
                                    store,
                                    () -> Map.of("n2", Duration.ofSeconds(second), "n3", Duration.ofSeconds(third)))
                            .check())
                    .hasSize(findings);
        }
    }

    /// A certificate ends with its CA, and is backdated by an hour.
    @ParameterizedTest
    @CsvSource({"P1D, PT6H", "P90D, P22DT12H", "P365D, P28D"})
    void notice_followsTheLifetime(Duration lifetime, Duration notice) {
        Authority ca = Authority.create("company", Instant.parse("2026-01-01T00:00:00Z"));
        Instant made = ca.own().certificate().getNotAfter().toInstant().minus(lifetime.minusHours(1));

        assertThat(CertificateCheck.notice(ca.server(List.of("localhost"), made).certificate()))
                .isEqualTo(notice);
    }

    @Test
    void manyFindings_fitIntoAHello_andHideNoOtherType() {
        List<ReportedCondition> shared = new CopyOnWriteArrayList<>();
        try (HealthMonitor monitor =
                new HealthMonitor(clock, new SingleServer("here", "test", () -> 1), shared::addAll)) {
            monitor.add(() -> Collections.nCopies(5000, SILENT));
            monitor.add(() -> List.of(new HealthFinding(ConditionType.BACKUP_FAILING, "x".repeat(100_000), "Act.")));

            assertThat(monitor.report().join().conditions()).hasSize(5001);
            assertThat(shared.stream()
                            .mapToInt(ReportedCondition::getSerializedSize)
                            .sum())
                    .isLessThanOrEqualTo(16 << 10);
            assertThat(shared).extracting(ReportedCondition::getName).contains("backup_failing", "site_silent");
        }
    }

    @Test
    @Tag("ci")
    void checkThatHangs_isNotTakenForHealth() {
        CompletableFuture<List<HealthFinding>> hanging = new CompletableFuture<>();
        try (HealthMonitor monitor = new HealthMonitor(clock, new SingleServer("here", "test", () -> 1), _ -> {})) {
            assertThat(monitor.report().join().own()).isEmpty();
            monitor.add(hanging::join);
            seconds.addAndGet(30);
            assertThat(monitor.report().join().own()).containsExactly(ConditionType.CHECK_FAILED);
            hanging.complete(List.of());
            assertThat(monitor.report().join().own()).isEmpty();
        }
    }

    @Test
    void error_isReported_andTheRoundsGoOn() {
        AtomicLong rounds = new AtomicLong();
        try (HealthMonitor monitor = new HealthMonitor(clock, new SingleServer("here", "test", () -> 1), _ -> {
            if (rounds.incrementAndGet() == 1) {
                throw new StackOverflowError();
            }
        })) {
            assertThat(monitor.report().join().own()).containsExactly(ConditionType.CHECK_FAILED);
            assertThat(monitor.report().join().own()).isEmpty();
            monitor.add(() -> {
                throw new StackOverflowError();
            });
            monitor.add(() -> List.of(SILENT));
            assertThat(monitor.report().join().own()).containsOnly(ConditionType.CHECK_FAILED, SILENT.type());
        }
    }

    @Test
    void space_namesTheRemedyForDeletedKeys() {
        try (Store store = Store.open(folder, StoreOptions.defaults())) {
            SpaceStatistics space = new SpaceStatistics(SpaceStatistics.Alarm.OVER_QUOTA, 100, 100, 0, -1);

            assertThat(new SpaceCheck(store, () -> 0, false, clock)
                            .check(space)
                            .getFirst()
                            .nextStep())
                    .contains("--deleted-keys drop", "--retention-for PREFIX=AGE");
        }
    }
}
