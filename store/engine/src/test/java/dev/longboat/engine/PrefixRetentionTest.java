package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Note;
import dev.longboat.api.Operation;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.api.internal.LargeChange;
import dev.longboat.concurrent.Codec;
import dev.longboat.concurrent.JobQueue;
import dev.longboat.engine.internal.commit.TrimChange;
import dev.longboat.engine.internal.core.SiteEpochs;
import dev.longboat.engine.internal.lsm.NoteRow;
import dev.longboat.engine.internal.revert.RevertAttempt;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.HistorySettings;
import dev.longboat.engine.internal.shared.RuleWait;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.engine.internal.site.SiteStore;
import dev.longboat.manifest.ManifestState;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests how rules for prefixes age, free space and are refused. What reads see under them is left
/// to [StoreModelTest].
final class PrefixRetentionTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final RetentionRule RULE = RetentionRule.of("tmp/", MINUTE);

    private final SimClock clock = new SimClock(ModelledStore.EPOCH_MILLIS);
    private final SimDisk disk = new SimDisk();
    private Store store = open(tiny());

    private static StoreOptions.Builder tiny() {
        return StoreOptions.tiny().toBuilder();
    }

    private Store open(StoreOptions.Builder options) {
        return Store.open(new StorePorts(disk, clock, new SimRandomness(7), false), options.build());
    }

    private void reopen(StoreOptions.Builder options) {
        store.close();
        store = open(options);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            store.parts.background().wake();
        }
    }

    /// Makes one revision in each second.
    private void write(int seconds) {
        for (int i = 0; i < seconds; i++) {
            store.putAll(List.of(Operation.put("config", "v" + i), Operation.put("tmp/a", "v" + i)));
            pass(1);
        }
    }

    private long horizon() {
        return store.prefixHorizons().oldestRevision(RULE.keys());
    }

    private long rowsIn(KeyRange keys) {
        var set = store.parts.state().hold();
        try {
            return set.tables().stream().mapToLong(table -> table.rowsIn(keys)).sum();
        } finally {
            store.parts.state().release(set);
        }
    }

    @Test
    void horizon_followsTheAge_andStaysWhenTheRuleChangesOrGoes() {
        reopen(tiny().retentionFor("tmp/", MINUTE));
        write(100);
        long horizon = store.revision() - 60;

        assertThat(horizon()).isEqualTo(horizon);
        assertThat(store.get(Key.of("config"), View.at(2)).orElseThrow().value().text())
                .isEqualTo("v0");
        assertThatThrownBy(() -> store.get(Key.of("tmp/a"), View.at(2))).hasMessageContaining("under the prefix tmp/");
        reopen(tiny());
        assertThat(store.prefixHorizons().rules()).containsExactly(RULE);
        reopen(tiny().retentionFor("tmp/", Duration.ofHours(1)));
        store.core().intake().change(new TrimChange.Horizons(Map.of(RULE, store.revision()))); // It was under way.
        write(70);
        reopen(tiny().retentionRules(List.of()));
        assertThat(store.prefixHorizons().all())
                .containsExactly(new PrefixHorizon(RULE.prefix(), Optional.empty(), horizon));
        store.trimTo(horizon);
        assertThat(store.prefixHorizons().all()).isEmpty();
    }

    @Test
    void horizon_waitsForAClientThatCompacts_butNotForEver() {
        reopen(tiny().retentionFor("tmp/", MINUTE));
        write(10);
        store.core().compactAsync(8, new Caller()).join();
        write(80);
        assertThat(horizon()).isEqualTo(7);
        reopen(tiny());
        pass(70);
        assertThat(horizon()).isEqualTo(7);

        clock.advance(Duration.ofDays(1));
        pass(1);
        assertThat(horizon()).isEqualTo(store.revision());
        reopen(tiny());
        write(70);
        assertThat(horizon()).isEqualTo(store.revision() - 60);
    }

    @Test
    void ruleThatWaits_saysForWhatAndUntilWhen() {
        store.configureTrimming(store.trimSettings().withCompactedHistory(Optional.of(Duration.ofDays(1))));
        store.configureRetentionRules(List.of(RULE));
        Instant first = Instant.ofEpochMilli(clock.wallMillis()).plus(Duration.ofMinutes(15));
        write(10);
        assertThat(store.space().ruleWaits()).containsExactly(new RuleWait(RULE, 0, first));

        store.core().compactAsync(8, new Caller()).join();
        Instant next = Instant.ofEpochMilli(clock.wallMillis()).plus(Duration.ofDays(1));
        assertThat(store.space().ruleWaits()).as("the horizon may still move").isEmpty();
        write(80);
        reopen(tiny());
        assertThat(store.space().ruleWaits()).containsExactly(new RuleWait(RULE, 8, next));

        clock.advance(Duration.ofDays(1));
        assertThat(store.space().ruleWaits()).isEmpty();
    }

    @Test
    void wait_isNeitherEndedNorProlongedByARestart() {
        reopen(tiny().retentionFor("tmp/", MINUTE));
        write(80);
        long horizon = horizon();
        clock.advance(Duration.ofHours(20));
        store.core().compactAsync(horizon - 5, new Caller()).join();
        horizon = horizon();
        write(5);
        reopenAfter(Duration.ofHours(13));
        assertThat(horizon()).isEqualTo(horizon);

        store.core().compactAsync(horizon + 2, new Caller()).join();
        reopenAfter(Duration.ofHours(13));
        assertThat(horizon()).isEqualTo(horizon + 1);
        reopenAfter(Duration.ofHours(13));
        assertThat(horizon()).isEqualTo(store.revision());
    }

    private void reopenAfter(Duration pause) {
        store.close();
        clock.advance(pause);
        store = open(tiny());
        pass(70);
    }

    @Test
    void storeForEtcd_waitsForTheFirstCompaction_forAQuarterOfAnHour() {
        store.configureTrimming(store.trimSettings().withCompactedHistory(Optional.of(Duration.ofDays(1))));
        store.configureRetentionRules(List.of(RULE));
        write(10);
        reopenAfter(Duration.ofMinutes(10));
        assertThat(horizon()).isEqualTo(1);
        reopenAfter(Duration.ofMinutes(3));
        assertThat(horizon()).isEqualTo(store.revision());
    }

    @Test
    void retention_isNeverShorterThanARule() {
        Retention hour = new Retention.Age(Duration.ofHours(1));
        reopen(tiny().retentionFor("tmp/", Duration.ofDays(1)));

        assertThatThrownBy(() -> store.configure(store.settings().withRetention(hour)))
                .hasMessageContaining("tmp/=86400s");

        store.configureHistory(new HistorySettings(hour, List.of(RULE), store.trimSettings()));
        assertThat(store.settings().retention()).isEqualTo(hour);
        reopen(tiny().retention(Retention.all()).retentionFor("tmp/", Duration.ofDays(1)));
        assertThat(store.prefixHorizons().rules()).containsExactly(RetentionRule.of("tmp/", Duration.ofDays(1)));
    }

    @Test
    void idleStore_freesTheValues_andOnceItDropsThemTheNames() throws IOException {
        store.put("tmp/live", "stays");
        for (int i = 0; i < 100; i++) {
            store.put("tmp/" + i, "v".repeat(4000));
            store.delete("tmp/" + i);
        }
        store.flush();
        long journalBytes = store.statistics().journalBytes();

        store.configureRetentionRules(List.of(RULE));
        reopen(tiny());
        store.put("config", "1");
        pass(90);
        assertThat(store.statistics().journalBytes()).isLessThan(journalBytes / 3);
        assertThat(rowsIn(RULE.keys())).isEqualTo(101);

        reopen(tiny());
        store.configureTrimming(store.trimSettings().withDropsDeletedKeys(true));
        pass(20);
        assertThat(rowsIn(RULE.keys())).isEqualTo(1);
        assertThat(store.get("tmp/live")).isPresent();
        long merges = store.statistics().compactions();
        pass(60);
        assertThat(store.statistics().compactions()).isEqualTo(merges);
    }

    @Test
    void largeChangeUnderThePrefix_isForgottenWithIt() {
        reopen(tiny().retentionFor("tmp/", MINUTE));
        for (String prefix : List.of("config/", "tmp/", "tmp/", "tmp/")) {
            store.putAll(IntStream.range(0, 5)
                    .mapToObj(i -> Operation.put(prefix + i, ""))
                    .toList());
        }
        store.trimTo(RULE.prefix(), 4);

        try (Snapshot now = store.snapshot()) {
            assertThat(now.largeChanges(9)).extracting(LargeChange::revision).containsExactly(5L, 2L);
        }
        store.space().vacuum().join();
        assertThat(rowsIn(KeyRange.ofStored(new byte[] {0, 'm'}, new byte[] {0, 'n'})))
                .isEqualTo(2);
    }

    @Test
    void storeAtItsQuota_takesWritesAgain_whenTheAgeIsOver() {
        reopen(tiny().quotaBytes(1 << 20).retentionFor("tmp/", MINUTE));
        assertThatThrownBy(() -> IntStream.range(0, 1000).forEach(_ -> store.put("tmp/a", "v".repeat(4000))))
                .hasMessageContaining("quota");

        pass(70);

        assertThat(store.put("tmp/a", "v".repeat(4000)).revision()).isEqualTo(store.revision());
    }

    @Test
    void merge_leavesNothingOut_beforeTheManifestHasTheHorizon() throws IOException {
        reopen(tiny().retentionFor("tmp/", MINUTE));
        write(20);
        store.flush();

        store.trimTo(RULE.prefix(), store.revision());
        pass(1);

        assertThat(rowsIn(RULE.keys())).isEqualTo(1);
        assertThat(store.parts.manifest().state().applied().reach().horizonMax())
                .isEqualTo(store.revision());
    }

    @Test
    void drafts_areRefused_whenThePrefixHasForgottenWhatTheyRelyOn() {
        reopen(tiny().retentionFor("tmp/", MINUTE).dropsDeletedKeys(true));
        write(3);
        try (RevertAttempt attempt =
                store.core().reverts().attempt(RevertAttempt.Plan.of(Revert.to(RULE.keys(), 2)), "")) {
            store.trimTo(RULE.prefix(), 4);
            assertThat(attempt.commit(Note.NONE, NoteRow.Purpose.NONE)).isEmpty();
        }
        assertThatThrownBy(() -> store.revert(Revert.to(RULE.keys(), 4).ifUnchangedSince(2), ""))
                .isInstanceOf(RevisionException.class);
        assertThatThrownBy(() -> store.core()
                        .commitLarge(List.of(Operation.delete("config")), List.of(KeyRange.prefix("tmp/none")), 2, ""))
                .isInstanceOf(RevisionException.class);
        assertThat(store.revision()).isEqualTo(4);
    }

    @Test
    void refusedWishes_changeNothing() {
        assertThatThrownBy(() -> store.configureRetentionRules(List.of(RULE, RetentionRule.of("tmp/a", MINUTE))))
                .hasMessageContaining("overlap");
        assertThatThrownBy(() -> store.trimTo(RULE.prefix(), 1)).hasMessageContaining("no rule");
        reopen(tiny().retention(Retention.newest()));
        assertThatThrownBy(() -> store.configureHistory(new HistorySettings(
                        Retention.newest(), List.of(RULE), store.trimSettings().withDropsDeletedKeys(true))))
                .hasMessageContaining("newest-1");
        reopen(tiny().retentionRules(List.of()));
        assertThat(store.parts.manifest().state().features()).isZero();

        reopen(tiny().retention(Retention.all()).retentionFor("tmp/", MINUTE));
        assertThat(store.parts.manifest().state().features()).isEqualTo(ManifestState.TRIM_STATE | 0x40000);
        assertThatThrownBy(() -> SiteEpochs.checkMayBeSite(store.core())).hasMessageContaining("cannot be a site");
        assertThatThrownBy(() -> store.configure(store.settings().withRetention(Retention.newest())))
                .hasMessageContaining("tmp/=60s");
        store.configureHistory(new HistorySettings(Retention.newest(), List.of(), store.trimSettings()));
        assertThat(store.settings().retention()).isEqualTo(Retention.newest());
    }

    @Test
    void shorterRule_removedRule_andPattern_areWarnedOf() {
        List<RetentionRule> day = List.of(RetentionRule.of("tmp/", Duration.ofDays(1)));

        assertThat(StoreRules.warnings(List.of(RULE), day)).isEmpty();
        assertThat(StoreRules.warnings(day, List.of(RULE)).getFirst()).contains("tmp/=86400s", "tmp/=60s");
        assertThat(StoreRules.warnings(day, List.of(RetentionRule.of("tmp/*", MINUTE)))
                        .toString())
                .contains("removed", "no pattern");
    }

    @Test
    void site_takesNoRule() {
        SiteStore.begin(store, "harbour");
        assertThatThrownBy(() -> store.configureRetentionRules(List.of(RULE))).hasMessageContaining("a site cannot");
    }

    @Test
    void horizonsOfRemovedRules_neverOutgrowTheSmallestFrame() {
        reopen(tiny().frameBytesMax(8 << 10));
        write(1);
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> {
                    RetentionRule rule = RetentionRule.of(i + "x".repeat(200), MINUTE);
                    store.configureRetentionRules(List.of(rule));
                    store.trimTo(rule.prefix(), 2);
                }))
                .hasMessageContaining("too many prefixes");

        store.trimTo(2);
        store.configureRetentionRules(List.of(RULE));
        assertThat(store.parts.state().trimState().prefixes()).hasSize(1);
    }

    @Test
    void queueLockAndTransaction_outliveTheHorizon() throws InterruptedException {
        try (Store memory = Store.inMemory()) {
            memory.configureTrimming(memory.trimSettings().withDropsDeletedKeys(true));
            memory.configureRetentionRules(List.of(RULE));
            Runnable forget =
                    () -> memory.trimTo(RULE.prefix(), memory.put("tick", "").revision());
            JobQueue<Long> queue = memory.queue("tmp/jobs", Codec.DECIMAL);
            List<Long> ran = new ArrayList<>();
            List<Long> tokens = new ArrayList<>();
            for (long job = 0; job < 3; job++) {
                queue.add(job);
                try (var lock = memory.lock("tmp/lock")) {
                    forget.run();
                    assertThat(queue.runNext(Duration.ZERO, claimed -> {
                                forget.run();
                                ran.add(claimed.value());
                                claimed.finish(() -> memory.map("tmp/sums/", Codec.TEXT, Codec.DECIMAL)
                                        .merge("all", 1L, Long::sum));
                            }))
                            .isTrue();
                    assertThat(lock.isHeld()).isTrue();
                    tokens.add(lock.token());
                }
                forget.run();
            }

            assertThat(ran).containsExactly(0L, 1L, 2L);
            assertThat(queue.size()).isZero();
            assertThat(tokens).isSorted().doesNotHaveDuplicates();
            assertThat(memory.get("tmp/sums/all").orElseThrow().value().text()).isEqualTo("3");
        }
    }
}
