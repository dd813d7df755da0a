package dev.longboat.survey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.access.Right;
import dev.longboat.access.Rights;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Retention;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.Sweep;
import dev.longboat.api.Tally;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Looks at small stores as somebody does who moves the slider.
final class SurveyTest {
    private static final KeyFilter WITH_DELETED = new KeyFilter("", true, false);
    private static final KeyFilter DIFFERING = new KeyFilter("", false, true);

    private static Store open(StoreOptions options) {
        return Store.open(new StorePorts(new SimDisk(), new SimClock(), new SimRandomness(7), false), options);
    }

    /// Makes a folder, and then changes something of every kind in it.
    ///
    /// @return the revision before the changes
    private static long change(Store store) {
        for (String key : List.of("config/a", "config/mail/from", "config/mail/to", "config/same", "flags/x")) {
            store.put(key, "1");
        }
        store.put("config/gone", "1");
        store.delete("config/gone");
        long then = store.revision();
        store.put("config/a", "2");
        store.delete("config/mail/to");
        store.put("config/mail/cc", "1");
        store.put("config/same", "1");
        store.put("config/gone", "3");
        return then;
    }

    private static GuardedStore everything(Store store) {
        return new GuardedStore(store, Principal.EVERYBODY);
    }

    private static GuardedStore reading(Store store, KeyRange keys) {
        return new GuardedStore(store, new Principal("eva", Rights.of(List.of(new Grant(Right.READ, keys))), false));
    }

    private static List<String> children(Survey survey, String prefix, boolean withDeleted) {
        return Shown.all(from -> survey.children(prefix.getBytes(UTF_8), from, withDeleted, 2));
    }

    private static List<String> keys(Survey survey, String prefix, KeyFilter filter) {
        return Shown.all(from -> survey.keys(prefix.getBytes(UTF_8), filter, Search.EXACT, from, 2));
    }

    @Test
    void thePast_isShownWithWhatHasBecomeOfIt() {
        try (Store store = open(StoreOptions.tiny());
                Survey survey = Survey.of(everything(store), change(store))) {
            assertThat(survey.newest()).isEqualTo(survey.revision() + 5).isEqualTo(store.revision());
            assertThat(children(survey, "", false))
                    .containsExactly("config/ has 4, different 4", "flags/ has 1, different 0");
            assertThat(children(survey, "config/", false))
                    .containsExactly("config/a=1 CHANGED", "config/mail/ has 2, different 2", "config/same=1");
            assertThat(children(survey, "config/", true)).contains("config/gone is gone CREATED");
            assertThat(keys(survey, "config/", DIFFERING))
                    .containsExactly("config/a=1 CHANGED", "config/mail/to=1 DELETED");
            assertThat(survey.tally("config/".getBytes(UTF_8))).isEqualTo(new Tally(4, 4, true));
            assertThat(survey.key(Key.of("config/mail/to")).map(Shown::of)).contains("config/mail/to=1 DELETED");
            assertThat(survey.key(Key.of("config/mail/cc"))).isEmpty();
        }
    }

    /// It has more keys than are walked one by one.
    @Test
    void largeFolder_isCountedAndLeaptOver() {
        try (Store store = open(StoreOptions.tiny())) {
            for (int i = 0; i < 120; i++) {
                store.put("large/%d/%03d".formatted(i / 100, i), "1");
            }
            store.put("last", "1");
            long then = store.revision();
            store.put("large/0/050", "2");
            try (Survey survey = Survey.of(everything(store), then)) {
                assertThat(children(survey, "", false)).containsExactly("large/ has 120, different 1", "last=1");
                assertThat(children(survey, "large/", true))
                        .containsExactly("large/0/ has 100, different 1", "large/1/ has 20, different 0");
            }
        }
    }

    @Test
    void now_nothingIsDifferent() {
        try (Store store = open(StoreOptions.tiny())) {
            change(store);
            try (Survey survey = Survey.of(everything(store), 0)) {
                assertThat(children(survey, "", false))
                        .containsExactly("config/ has 5, different 0", "flags/ has 1, different 0");
                assertThat(keys(survey, "", DIFFERING)).isEmpty();
                assertThat(keys(survey, "config/mail/", WITH_DELETED))
                        .containsExactly("config/mail/cc=1", "config/mail/from=1", "config/mail/to is gone");
            }
        }
    }

    /// Of a folder of which he may read a part, somebody sees that part alone (O1).
    @Test
    void whoMayReadLittle_seesAndCountsOnlyThat() {
        try (Store store = open(StoreOptions.tiny());
                Survey survey =
                        Survey.of(reading(store, KeyRange.between("config/mail/d", "config/z")), change(store))) {
            assertThat(children(survey, "", true)).containsExactly("config/ has 3, different 1");
            assertThat(children(survey, "config/", true))
                    .containsExactly("config/mail/ has 2, different 1", "config/same=1");
            assertThat(keys(survey, "", WITH_DELETED))
                    .containsExactly("config/mail/from=1", "config/mail/to=1 DELETED", "config/same=1");
            assertThat(survey.tally(new byte[0])).isEqualTo(new Tally(3, 3, true));
            assertThatThrownBy(() -> survey.key(Key.of("config/a"))).isInstanceOf(DeniedException.class);
        }
    }

    /// The store keeps the newest version of each key alone (O4).
    @Test
    void keyWhosePastIsForgotten_failsTheListsThatHaveIt_andNoOthers() {
        try (Store store = open(
                StoreOptions.tiny().toBuilder().retention(Retention.newest()).build())) {
            for (String key : List.of("a", "b", "c", "d")) {
                store.put(key, "1");
            }
            long then = store.revision();
            store.put("b", "2");
            store.put("c", "2");
            try (Survey survey = Survey.of(everything(store), then)) {
                assertThatThrownBy(() -> children(survey, "", false)).isInstanceOf(RevisionException.class);
                assertThatThrownBy(() -> keys(survey, "", KeyFilter.LIVING)).isInstanceOf(RevisionException.class);
                assertThat(keys(survey, "d", KeyFilter.LIVING)).containsExactly("d=1");
                assertThatThrownBy(() -> survey.key(Key.of("b"))).isInstanceOf(RevisionException.class);
            }
        }
    }

    private static Store openLarge() {
        return open(StoreOptions.builder()
                .memoryBytes(8L << 20)
                .segmentBytes(16 << 20)
                .build());
    }

    /// Puts keys with these numbers, from 0 on.
    private static void fill(Store store, String prefix, int keys) {
        for (int from = 0; from < keys; from += 2000) {
            store.commit(Transaction.of(IntStream.range(from, Math.min(keys, from + 2000))
                    .mapToObj(i -> Operation.put(prefix + "%05d".formatted(i), ""))
                    .toArray(Operation[]::new)));
        }
    }

    /// A search looks at some keys, and goes on when the next page is asked for (O3).
    @Test
    void searchAmongVeryManyKeys_comesInParts() {
        try (Store store = openLarge()) {
            fill(store, "key/", Survey.PASSED_MAX + 1000);
            try (Survey survey = Survey.of(everything(store), 0)) {
                KeyFilter filter = new KeyFilter("/%05d".formatted(Survey.PASSED_MAX), false, false);
                Page<Child.Leaf> first = survey.keys(new byte[0], filter, Search.EXACT, Optional.empty(), 10);
                assertThat(first.rows()).isEmpty();
                assertThat(survey.keys(new byte[0], filter, Search.EXACT, first.next(), 10)
                                .rows())
                        .singleElement()
                        .extracting(leaf -> leaf.event().key())
                        .isEqualTo(first.next().orElseThrow());
            }
        }
    }

    /// The search for a living key in the folder is given up, and goes on behind it (O3).
    @Test
    @Tag("ci")
    void keyBehindVeryManyDeletedOnes_isFound() {
        try (Store store = openLarge()) {
            fill(store, "gone/", Survey.PASSED_MAX + 1000);
            store.put("last", "1");
            long then = store.revision();
            store.sweep(KeyRange.prefix("gone/"), new Sweep.Delete());
            assertThat(pages(store, 0)).containsExactly("last=1");
            assertThat(pages(store, then)).hasSize(2).contains("last=1");
        }
    }

    /// Returns what is in the store, with a new survey for each page.
    private static List<String> pages(Store store, long revision) {
        return Shown.all(from -> {
            try (Survey survey = Survey.of(everything(store), revision)) {
                return survey.children(new byte[0], from, false, 10);
            }
        });
    }

    /// Tests invariant O2: the exact count is that of the keys that there are.
    @Test
    void largeFolder_isEstimatedFirst_andCountedForWhoAsks() {
        try (Store store = openLarge()) {
            fill(store, "many/", 3000);
            long then = store.revision();
            fill(store, "many/", 1000);
            fill(store, "more/", 5000);
            for (long revision : new long[] {0, then}) {
                try (Survey quick = Survey.of(everything(store), revision);
                        Survey exact = Survey.of(everything(store), revision, true)) {
                    byte[] folder = "many/".getBytes(UTF_8);
                    assertThat(quick.tally(folder).isExact()).isFalse();
                    assertThat(quick.tally(folder).keys()).isCloseTo(3000L, withinPercentage(30));
                    assertThat(exact.tally(folder)).isEqualTo(new Tally(3000, 0, true));
                    assertThat(children(exact, "", false)).first().asString().startsWith("many/ has 3000,");
                }
            }
        }
    }

    /// A page has fewer rows then, but every key is on one (O3).
    @Test
    void keysOfSixtyThousandBytes_comeOnSeveralPages() {
        try (Store store = openLarge()) {
            for (int i = 10; i < 60; i++) {
                store.put(i + "x".repeat(60_000), "1");
            }
            try (Survey survey = Survey.of(everything(store), 0)) {
                assertThat(survey.children(new byte[0], Optional.empty(), false, 100)
                                .rows())
                        .hasSizeBetween(2, 20);
            }
            try (Survey survey = Survey.of(everything(store), 0)) {
                assertThat(survey.keys(new byte[0], KeyFilter.LIVING, Search.EXACT, Optional.empty(), 100)
                                .rows())
                        .hasSizeBetween(2, 20);
                assertThat(children(survey, "", false)).hasSize(50);
            }
        }
    }

    @Test
    void countForWhichNobodyWaits_ends() {
        try (Store store = openLarge()) {
            fill(store, "many/", 3000);
            try (Survey exact = Survey.of(everything(store), 0, true)) {
                Thread.currentThread().interrupt();
                assertThatThrownBy(() -> exact.tally(new byte[0])).isInstanceOf(CancellationException.class);
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
        }
    }

    /// Such a text could nearly fit at thirty thousand places in each key (O3).
    @Test
    void searchForALongTextInLongKeys_comesInParts() {
        try (Store store = openLarge()) {
            store.put("a".repeat(40_000), "");
            store.put("x".repeat(40_000), "");
            KeyFilter filter = new KeyFilter("x".repeat(10_000), false, false);
            try (Survey survey = Survey.of(everything(store), 0)) {
                Page<Child.Leaf> first = survey.keys(new byte[0], filter, Search.EXACT, Optional.empty(), 10);
                assertThat(first.next()).isPresent();
                assertThat(survey.keys(new byte[0], filter, Search.EXACT, first.next(), 10)
                                .rows())
                        .hasSize(1);
            }
        }
    }

    /// A revert would write this key again, so the list must not say that it is as it was.
    @Test
    void keyThatWasGivenATimeToLive_isDifferentNow() {
        try (Store store = openLarge()) {
            store.put("a", "1");
            long then = store.revision();
            store.commit(Transaction.of(new Operation.Put(Key.of("a"), NewValue.of(new byte[] {'1'}), 7, 60_000)));
            Revert revert = new Revert(KeyRange.all(), then, false, 0);
            assertThat(Previews.ofRevert(everything(store), revert, 10).items()).hasSize(1);
            try (Survey survey = Survey.of(everything(store), then)) {
                assertThat(survey.key(Key.of("a")).orElseThrow().since()).contains(Since.CHANGED);
                assertThat(keys(survey, "", new KeyFilter("", false, true))).hasSize(1);
            }
        }
    }
}
