package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.Subtree;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.CrashChoice;
import dev.longboat.testkit.Seeds;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Damages, cuts and removes files of a store with a past, and compares the start and the salvage
/// with the model: every key is right, or is named.
final class SalvageModelTest {
    private static final Set<SalvageLoss.Kind> OF_THE_PRESENT =
            Set.of(SalvageLoss.Kind.LOST, SalvageLoss.Kind.OUTDATED, SalvageLoss.Kind.UNCERTAIN);

    @Test
    @Tag("ci")
    void everyKey_isRightOrNamed() {
        Seeds.of(SalvageModelTest.class).run(40, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            StoreWithPast model = new StoreWithPast(random, seed % 2 == 0);
            assertThat(checkSalvage(model, model.disk, "no harm")).isEmpty();
            for (int round = 0; round < 10; round++) {
                SimDisk disk = model.disk.crash(CrashChoice.keepAll());
                StringBuilder harm = new StringBuilder();
                do {
                    harm.append(harm(disk.atRest(), random)).append("; ");
                } while (random.nextBoolean());
                checkStart(model, disk.crash(CrashChoice.keepAll()), harm.toString());
                checkSalvage(model, disk, harm.toString());
            }
        });
    }

    /// The end marker is spared, because without it nothing can show that a journal was cut between
    /// two commits. `IDENTITY` keeps one file that tells the store.
    private static String harm(AtRest files, SplittableRandom random) {
        String folder = List.of("journal/", "tables/", "manifest/", "journal/", "tables/")
                .get(random.nextInt(5));
        List<String> names = files.files().stream()
                .filter(name -> name.startsWith(folder) && files.bytes(name).length > 0)
                .toList();
        if (names.isEmpty()) {
            return "nothing";
        }
        String name = names.get(random.nextInt(names.size()));
        byte[] bytes = files.bytes(name);
        int at = random.nextInt(bytes.length);
        for (int tries = 0; bytes[at] == 0 && tries < 100; tries++) {
            at = random.nextInt(bytes.length);
        }
        int block = at & -Disk.BLOCK_BYTES;
        int kind = random.nextInt(10);
        switch (kind) {
            case 0 -> names.forEach(files::remove);
            case 1, 2 -> files.remove(name);
            case 3 -> files.resize(name, at);
            case 4 -> files.resize(name, block);
            case 5 -> files.overwrite(name, block, new byte[Math.min(Disk.BLOCK_BYTES, bytes.length - block)]);
            case 6 -> files.flipBit(name, 8L * at + random.nextInt(8));
            default -> {
                byte[] noise = new byte[Math.min(kind == 7 ? 300 : 4, bytes.length - at)];
                random.nextBytes(noise);
                files.overwrite(name, at, noise);
            }
        }
        return "harm " + kind + " to " + name + " at " + at;
    }

    private static void checkStart(StoreWithPast model, SimDisk disk, String harm) {
        long before = disk.atRest().fingerprint();
        Store opened;
        try {
            opened = model.open(disk);
        } catch (CorruptionException | StoreFormatException e) {
            assertThat(e).as(harm).hasMessageContaining("lbserver recover");
            assertThat(disk.atRest().fingerprint()).as(harm).isEqualTo(before);
            return;
        }
        try (Store store = opened) {
            for (Key key : StoreWithPast.KEYS) {
                try {
                    assertThat(value(store, key))
                            .as("start: %s after %s", key, harm)
                            .isEqualTo(model.values.get(key));
                } catch (CorruptionException _) {
                    // A refused read is no wrong answer.
                }
            }
        }
    }

    private static List<SalvageLoss> checkSalvage(StoreWithPast model, SimDisk disk, String harm) throws IOException {
        long before = disk.atRest().fingerprint();
        SimDisk target = new SimDisk();
        List<SalvageLoss> losses = new ArrayList<>();
        SalvageReport report = new StoreSalvage(
                        disk, model.ports(target), model.options, RecoveryOptions.defaults(), _ -> {})
                .into("new", losses::add);
        disk.requireAllClosed();
        target.requireAllClosed();
        assertThat(disk.atRest().fingerprint()).isEqualTo(before);
        Disk salvaged = new Subtree(target.crash(CrashChoice.dropAll()), "new");
        assertThat(StoreVerifier.verify(salvaged, _ -> {}).findings()).as(harm).isEmpty();
        try (Store store = model.open(salvaged)) {
            assertThat(store.revision()).isEqualTo(report.revision()).isGreaterThan(model.revision + 1_000_000);
            assertThat(SmallStore.contents(store)).hasSize((int) report.keys());
            compare(model, store, losses, harm + losses);
            checkLeasesEndTheirKeys(store);
        }
        return losses;
    }

    private static void compare(StoreWithPast model, Store store, List<SalvageLoss> losses, String harm) {
        boolean knowsSettings = losses.stream().noneMatch(loss -> loss.kind() == SalvageLoss.Kind.SETTINGS);
        for (Key key : StoreWithPast.KEYS) {
            List<SalvageLoss.Kind> named = losses.stream()
                    .filter(loss ->
                            loss.keys().filter(keys -> keys.contains(key)).isPresent())
                    .map(SalvageLoss::kind)
                    .toList();
            if (Collections.disjoint(named, OF_THE_PRESENT) || isWrittenAfterAll(store, key, losses)) {
                assertThat(value(store, key)).as("%s after %s", key, harm).isEqualTo(model.values.get(key));
            }
            if (named.isEmpty()) {
                assertThat(StoreWithPast.history(store, key))
                        .as("%s after %s", key, harm)
                        .containsAll(model.histories.get(key));
            }
            if (named.isEmpty() && knowsSettings) {
                assertThat(StoreWithPast.history(store, key))
                        .as("%s after %s", key, harm)
                        .isEqualTo(model.histories.get(key));
                store.get(key)
                        .ifPresent(pair -> assertThat(pair.version().lease()).isEqualTo(model.leaseOf(key)));
            }
        }
        if (knowsSettings) {
            assertThat(store.settings()).as(harm).isEqualTo(model.settings);
            assertThat(store.oldestRevision()).as(harm).isEqualTo(model.oldestRevision);
            assertThat(store.prefixHorizons()).as(harm).isEqualTo(model.prefixHorizons);
        }
        if (losses.isEmpty()) {
            model.revisionsAt.forEach((time, revision) ->
                    assertThat(store.revisionAt(time)).as(harm).isEqualTo(revision));
        }
    }

    /// Whether each loss that names the key exempts it, because its version is new enough.
    private static boolean isWrittenAfterAll(Store store, Key key, List<SalvageLoss> losses) {
        long written = store.get(key).map(pair -> pair.version().revision()).orElse(0L);
        return losses.stream()
                .filter(loss -> loss.keys().filter(keys -> keys.contains(key)).isPresent())
                .map(loss ->
                        Pattern.compile("unless written after revision (\\d+)").matcher(loss.description()))
                .allMatch(unless -> unless.find() && written > Long.parseLong(unless.group(1)));
    }

    private static void checkLeasesEndTheirKeys(Store store) {
        store.leases(0, 100).forEach(status -> store.revoke(status.lease().id()));
        StoreWithPast.KEYS.forEach(key -> store.get(key)
                .ifPresent(pair -> assertThat(pair.version().lease()).isZero()));
    }

    private static @Nullable String value(Store store, Key key) {
        return store.get(key).map(pair -> pair.value().text()).orElse(null);
    }
}
