package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.rows.UpdateTags;
import dev.longboat.testkit.AtRest;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows ME7, and that a site whose files were damaged gets back what it lost and changes no other.
@Tag("ci")
final class SalvagedSiteTest {
    private static final List<Key> KEYS =
            IntStream.range(0, 30).mapToObj(i -> Key.of("k" + i)).toList();

    @TempDir
    Path folder;

    @Test
    void salvagedSite_sendsNothingUntilReleased_andThenOnlyWhatIsNew() {
        Seeds.of(SalvagedSiteTest.class).run(40, seed -> {
            World world = new World(seed);
            List<SimulatedSite> sites = new ArrayList<>();
            SimulatedBroker broker = new SimulatedBroker(world, sites);
            SimulatedSite.Habits habits = new SimulatedSite.Habits(
                    StoreOptions.tiny().toBuilder()
                            .memoryBytes(1 << 20)
                            .zeroAheadBytes(0)
                            .ballastBytes(0)
                            .build(),
                    new MessageLimits(8000, 4000, 8000, 20, 10));
            List.of("bergen", "oslo", "alta")
                    .forEach(name -> sites.add(new SimulatedSite(name, world, broker, habits)));
            try {
                writePast(world, sites);
                check(world, broker, sites.getFirst(), sites.getLast());
            } finally {
                sites.forEach(SimulatedSite::cutPower);
            }
        });
    }

    private void check(World world, SimulatedBroker broker, SimulatedSite salvaged, SimulatedSite other)
            throws IOException {
        List<String> versions = versions(other);
        List<String> values = values(other);
        while (!salvaged.salvage(files -> damage(files, world.samples()), Files.createTempDirectory(folder, "site"))) {
            salvaged.start();
            assertThat(versions(salvaged)).as("versions without a loss").hasSameElementsAs(versions);
        }
        broker.sieve((envelope, _) -> {
            if (envelope.from().equals(salvaged.name())) {
                assertThat(partsOf(envelope.message())).isEmpty();
            }
            return true;
        });
        salvaged.start();
        salvaged.store().put("new", "in quarantine");
        world.pass(world.samples().oneOf(0, 500, 10_000));
        salvaged.cutPower();
        salvaged.start();
        if (world.samples().oneIn(2)) {
            world.pass(40_000);
            assertThat(values(salvaged)).isEqualTo(values);
            assertThat(other.stall().orElseThrow()).startsWith("bergen was recovered");
        }

        broker.sieve((_, _) -> true);
        assertThat(SiteQuarantine.release(salvaged.store())).isTrue();
        world.pass(20_000);
        assertThat(Chain.value(other, "new")).contains("in quarantine");
        assertThat(Chain.verdict(salvaged)).startsWith("In step");
        assertThat(values(other)).as("values elsewhere").isEqualTo(values);
        assertThat(values(salvaged)).as("values here").isEqualTo(values);
        assertThat(versions(other)).as("versions elsewhere").hasSameElementsAs(versions);
        assertThat(versions(salvaged)).as("versions here").hasSameElementsAs(versions);

        KEYS.forEach(key -> salvaged.store().put(key.text(), "last"));
        world.pass(5000);
        assertThat(values(other)).containsOnly("last");
    }

    private static void writePast(World world, List<SimulatedSite> sites) {
        Samples samples = world.samples();
        for (int i = 0; i < 200; i++) {
            sites.forEach(SimulatedSite::start);
            world.pass(1 + samples.below(100));
            SimulatedSite site = world.anyOf(sites);
            Store store = site.store();
            Key key = world.anyOf(KEYS);
            switch (samples.below(20)) {
                case 0, 1 -> store.delete(key);
                case 2 -> store.sweep(KeyRange.only(key), new Sweep.Purge());
                case 3 -> store.sweep(KeyRange.only(key), new Sweep.Keep(1));
                case 4 ->
                    store.get(key)
                            .ifPresent(it -> store.commit(Transaction.of(
                                    new Operation.Erase(key, it.version().revision()))));
                case 5 -> site.cutPower();
                default -> store.put(key.text(), "v" + i);
            }
        }
        sites.forEach(SimulatedSite::start);
        world.pass(15_000);
    }

    /// The journal would give back the rows of a table, so most of it goes too.
    private static void damage(AtRest files, Samples samples) {
        List<String> journal = files.files().stream()
                .filter(it -> it.startsWith("journal/"))
                .sorted()
                .toList();
        journal.subList(0, journal.size() - 1).forEach(files::remove);
        for (String file : files.files()) {
            if (file.startsWith("tables/")) {
                for (int left = samples.oneOf(3, 10, 30); left > 0; left--) {
                    files.flipBit(file, samples.below(Byte.SIZE * files.bytes(file).length));
                }
            }
        }
    }

    private static List<UpdatePart> partsOf(Message message) {
        return switch (message) {
            case Message.Push push -> push.batch().parts();
            case Message.PullPage page -> page.batch().parts();
            case Message.PullRequest _ -> List.of();
        };
    }

    private static List<String> values(SimulatedSite site) {
        return KEYS.stream()
                .map(key -> Chain.value(site, key.text()).orElse(""))
                .toList();
    }

    /// Returns the puts of programs. A version that comes back below an erased one gets a reprise.
    private static List<String> versions(SimulatedSite site) {
        return SiteViews.updates(site.site().orElseThrow(), KeyRange.prefix("k")).stream()
                .filter(held -> held.value().isPresent() && !UpdateTags.isNote(held.update()))
                .filter(held -> !held.update().author().startsWith("version "))
                .map(held -> held.update().key() + " " + held.update().rank() + " "
                        + held.value().orElseThrow().text())
                .toList();
    }
}
