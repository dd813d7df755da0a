package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.RangeCursor;
import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The store is a site, and shares a prefix with another over a real broker. It gets back from
/// there whatever it loses. Confined to one thread at a time.
final class SiteUse implements Use {
    private @Nullable LongboatClient other;

    @Override
    public String name() {
        return "site";
    }

    @Override
    public Optional<Reason> excludes(Event event) {
        return Optional.of(Reason.NO_IMPORT_AT_A_SITE)
                .filter(_ -> event instanceof SwitchFromEtcd || event instanceof CopyOutage);
    }

    @Override
    public void prepare(Deployment store) throws IOException {
        Installed.program("mosquitto", "mosquitto");
        Mosquitto broker = store.own(
                new Mosquitto(store.directory(), "127.0.0.1", Ports.reserve(1).getFirst(), it -> it));
        Path keys = store.directory().resolve("site-keys");
        Map.of("--site", "here", "--mqtt", broker.url(), "--site-keys", keys, "--share", "shared/")
                .forEach(store::set);
        Server server = store.own(new Server("there", store.directory()));
        server.launch(
                TrainedBuild.BUILD, "--site there --share shared/ --mqtt " + broker.url() + " --site-keys " + keys);
        server.awaitReady();
        other = LongboatClient.connect(server.address(), ClientOptions.DEFAULTS.deadline(Waits.PATIENCE));
        store.own(other::close);
    }

    @Override
    public Check work(Deployment store, Round round) throws Exception {
        Check ours = write(store, store.client(), round.prefix("shared/here"));
        Check theirs = workElsewhere(store, round);
        Check both = (cell, pass) -> {
            ours.run(cell, pass);
            theirs.run(cell, pass);
        };
        both.run(new Cell(name(), ""), 0);
        return both;
    }

    @Override
    public Check workElsewhere(Deployment store, Round round) {
        return write(store, other(), round.prefix("shared/there"));
    }

    private Check write(Deployment store, LongboatClient site, String prefix) {
        site.put(prefix + "deleted", "gone");
        site.delete(prefix + "deleted");
        site.put(prefix + "edited", "old");
        Map<String, String> written = Map.of(
                prefix + "edited",
                BadDisk.fragile("new"),
                prefix + "long",
                BadDisk.fragile(prefix),
                prefix + "short",
                "here");
        written.forEach(site::put);
        return (_, _) -> {
            eventually(() ->
                    assertThat(list(store.client(), prefix)).as("this site").isEqualTo(written));
            eventually(
                    () -> assertThat(list(other(), prefix)).as("the other site").isEqualTo(written));
            assertThat(store.run("site conflicts " + prefix + " -o json").json())
                    .isEmpty();
        };
    }

    private static Map<String, String> list(LongboatClient site, String prefix) {
        Map<String, String> pairs = new HashMap<>();
        try (RangeCursor cursor = site.prefix(prefix)) {
            cursor.forEachRemaining(
                    pair -> pairs.put(pair.key().text(), pair.value().text()));
        }
        return pairs;
    }

    private LongboatClient other() {
        return Objects.requireNonNull(other);
    }
}
