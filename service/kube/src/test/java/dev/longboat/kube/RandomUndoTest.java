package dev.longboat.kube;

import static dev.longboat.kube.SampleCluster.TERMINATING;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random accidents among owners, namespaces, reused names, gaps and other writers are taken back.
/// A model says what each key must have afterwards.
final class RandomUndoTest {
    private static final List<String> NAMESPACES = List.of("a", "b", "c");

    @Test
    @Tag("ci")
    void undo_bringsBackWhatTheModelExpects_andTouchesNothingElse() {
        for (int seed = 0; seed < 40; seed++) {
            new Run(seed).check();
        }
    }

    /// What is compared of an object.
    private record State(String uid, String image, String replicas) {}

    /// One history. Confined to one thread.
    private static final class Run {
        private final int seed;
        private final Random random;
        private final SampleCluster cluster = new SampleCluster();

        /// The image of each object before its first edit, unless its name has been reused.
        private final Map<String, String> images = new TreeMap<>();

        /// The last object of each name that was deleted.
        private final Map<String, State> lost = new TreeMap<>();

        private final Set<String> vanished = new HashSet<>();

        Run(int seed) {
            this.seed = seed;
            this.random = new Random(seed);
            for (String namespace : NAMESPACES) {
                cluster.make("namespaces/" + namespace, "");
                List.of("deployments/", "configmaps/", "jobs/").forEach(kind -> make(kind + namespace + "/x"));
            }
            cluster.mark();
        }

        private void make(String key) {
            cluster.make(key, "spec: {image: 'i%d', replicas: 1}".formatted(cluster.storage.revision()));
            if (key.startsWith("deployments")) {
                cluster.make(dependent(key), cluster.ownedBy("apps/v1", "Deployment", key));
            }
        }

        private static String dependent(String key) {
            return key.replace("deployments", "replicasets");
        }

        private boolean exists(String key) {
            return cluster.storage.get(key, 0).isPresent();
        }

        private State state(String key) {
            return new State(cluster.uid(key), cluster.text(key, "/spec/image"), cluster.text(key, "/spec/replicas"));
        }

        private Map<String, State> states() {
            Map<String, State> states = new TreeMap<>();
            cluster.storage
                    .currentIn("")
                    .map(Version::key)
                    .filter(key -> !key.startsWith("."))
                    .forEach(key -> states.put(key, state(key)));
            return states;
        }

        private String anyKey() {
            return List.of("deployments/", "configmaps/", "jobs/").get(random.nextInt(3))
                    + NAMESPACES.get(random.nextInt(3)) + "/x";
        }

        private void step() {
            String key = anyKey();
            String namespace = SampleCluster.key(key).namespace();
            int choice = random.nextInt(12);
            cluster.storage.pass(Duration.ofSeconds(random.nextInt(8)));
            if (!exists(key)) {
                if (exists("namespaces/" + namespace)) {
                    make(key);
                }
            } else if (choice == 0) {
                delete(Stream.of("namespaces/N", "configmaps/N/x", "deployments/N/x", "jobs/N/x", "replicasets/N/x")
                        .map(each -> each.replace("N", namespace)));
            } else if (choice < 5) {
                delete(Stream.of(key, dependent(key)));
            } else if (choice < 7) {
                cluster.autoscale("k3s", key, 2 + random.nextInt(9));
            } else if (!key.startsWith("jobs")) {
                if (!lost.containsKey(key)) {
                    images.putIfAbsent(key, state(key).image());
                }
                edit("kubectl", key);
            }
        }

        private void edit(String manager, String key) {
            cluster.patchAs(manager, key, "spec: {image: 'i%d'}".formatted(cluster.storage.revision()));
        }

        /// Deletes the first key with the others, as Kubernetes does or as a gap shows it.
        private void delete(Stream<String> family) {
            List<String> keys =
                    new ArrayList<>(family.distinct().filter(this::exists).toList());
            keys.forEach(key -> lost.put(key, state(key)));
            keys.forEach(images::remove);
            if (random.nextInt(3) == 0) {
                vanished.addAll(keys);
                Collections.shuffle(keys, random);
                cluster.inGap(() -> keys.forEach(cluster::delete));
            } else {
                keys.forEach(vanished::remove);
                cluster.patch(keys.getFirst(), TERMINATING);
                keys.reversed().forEach(cluster::delete);
            }
        }

        /// A second writer edits an object, or takes a name that is free. Its work must stay.
        private void interfere() {
            String key = anyKey();
            if (exists(key)) {
                edit("ada", key);
                images.remove(key);
            } else if (exists("namespaces/" + SampleCluster.key(key).namespace())) {
                make(key);
            }
        }

        private Map<String, State> expected() {
            Map<String, State> expected = states();
            images.forEach((key, image) -> expected.put(
                    key, new State(state(key).uid(), image, state(key).replicas())));
            lost.forEach((key, last) -> {
                if (!(key.startsWith("jobs") && vanished.contains(key))) {
                    expected.putIfAbsent(key, last);
                }
            });
            return expected;
        }

        void check() {
            for (int i = 0; i < 16; i++) {
                step();
            }
            long until = cluster.storage.revision();
            checkBursts();
            interfere();
            RestorePlan plan = cluster.undo(Selection.ALL, until);
            assertThat(plan.incomplete())
                    .map(item -> item.key().key())
                    .as("seed %d", seed)
                    .containsAll(vanished.stream().filter(key -> !exists(key)).toList());
            interfere();
            Map<String, State> expected = expected();

            cluster.run(plan);

            assertThat(states()).as("seed %d", seed).isEqualTo(expected);
            assertThat(cluster.run(cluster.undo(Selection.ALL, until)))
                    .as("seed %d", seed)
                    .isEmpty();
        }

        /// The plan of a burst writes only what is listed in it, and the dependents of that.
        private void checkBursts() {
            List<Burst> bursts = cluster.bursts();
            Burst burst = bursts.get(random.nextInt(bursts.size()));
            assertThat(cluster.undo(burst).steps())
                    .map(step -> step.key().key())
                    .as("seed %d", seed)
                    .isSubsetOf(burst.changes().stream()
                            .map(it -> it.key().key())
                            .flatMap(key -> Stream.of(key, dependent(key)))
                            .toList());
        }
    }
}
