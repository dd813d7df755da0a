package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;

/// `lbclient kube` for a Kubernetes that runs on the store, or on the etcd that it follows. The
/// objects are written as an API server stores them in JSON. Immutable.
record KubeUse() implements Use {
    private static final String REGISTRY = "/registry/";

    @Override
    public String name() {
        return "lbclient kube";
    }

    @Override
    public void begin(Deployment store) throws IOException {
        put(store, "Namespace", "kube-system", "");
        put(store, "Secret", "kube-system/stays", "");
        put(store, "ConfigMap", "kube-system/stays", "");
    }

    @Override
    public Check work(Deployment store, Round round) throws IOException {
        String space = "shop" + round.number();
        boolean wasInEtcd = store.follows(REGISTRY);
        put(store, "Namespace", space, "");
        long revision = store.revision();
        for (int pass = 0; pass < round.passes(); pass++) {
            put(store, "Secret", space + "/db" + pass, "old");
            put(store, "Secret", space + "/db" + pass, BadDisk.fragile("new"));
            put(store, "Secret", space + "/gone" + pass, "old");
            put(store, "Secret", space + "/gone" + pass, BadDisk.fragile("new"));
            delete(store, key("Secret", space + "/gone" + pass));
            put(store, "ConfigMap", space + "/settings" + pass, "blue");
            delete(store, key("ConfigMap", space + "/settings" + pass));
        }
        return (cell, pass) -> {
            store.run("kube changes");
            String deleted = store.run("kube deleted").out();
            if (store.fate().isLost(round) && !wasInEtcd) {
                assertThat(deleted).doesNotContain(space + " ");
                assertThat(store.get(key("Namespace", space))).isEmpty();
                cell.refused(Reason.AFTER_THE_BACKUP);
                return;
            }
            Output restore = store.attempt("kube restore configmap settings" + pass + " -n " + space + " --yes");
            if (store.fate().isTrimmed(revision)) {
                restore.exitedWith(3, 4);
                cell.refused(Reason.BELOW_THE_HORIZON);
            } else {
                restore.exitedWith(0);
                assertThat(deleted).contains("settings" + pass);
                assertThat(note(store, key("ConfigMap", space + "/settings" + pass)))
                        .isEqualTo("blue");
                restoreFragile(store, cell, space, "gone" + pass);
            }
            undoDeletion(store, cell, space, "db" + pass, store.fate().isTrimmed(revision));
        };
    }

    /// A Secret is rotated, and then deleted.
    @Override
    public Accident prepareForOutage(Deployment store, Round round) throws IOException {
        String space = "shop" + round.number();
        String key = key("Secret", space + "/db");
        put(store, "Namespace", space, "");
        put(store, "Secret", space + "/db", "old");
        return () -> {
            store.etcd().put(key, object("Secret", space + "/db", "rotated"));
            return (before, isCompacted) -> {
                store.etcd().delete(key);
                return (cell, _) -> {
                    String restore = "kube restore secret db -n " + space + " --yes";
                    eventually(() -> assertThat(store.get(key)).isEmpty());
                    Output refusal = store.attempt(restore + " --as-of " + before);
                    assertThat(note(store, key))
                            .as("the password after %s", refusal)
                            .isEqualTo("nothing");
                    assertThat(refusal.exitedWith(4).err()).contains("outage");
                    cell.refused(Reason.TIME_IN_AN_OUTAGE);
                    Output restored = store.run(restore);
                    assertThat(note(store, key)).isEqualTo(isCompacted ? "old" : "rotated");
                    if (isCompacted) {
                        assertThat(restored.out() + restored.err()).contains("gap");
                        cell.refused(Reason.GAP);
                    }
                };
            };
        };
    }

    /// Restores a Secret whose last version a salvage may have lost. The one before must not take
    /// its place.
    private static void restoreFragile(Deployment store, Cell cell, String space, String name) throws IOException {
        String key = key("Secret", space + "/" + name);
        Output restore = store.attempt("kube restore secret " + name + " -n " + space + " --yes");
        String password = note(store, key);
        restore.exitedWith(password.equals("nothing") ? 5 : 0);
        if (!password.equals(BadDisk.fragile("new"))) {
            assertThat(store.fate().hasLostHistory(key))
                    .as("%s has %s", key, password)
                    .isTrue();
            assertThat(password).isEqualTo("nothing");
            cell.refused(Reason.NAMED_LOSS);
        }
    }

    /// Deletes a Secret now, and takes that back by a span that begins before all events.
    private static void undoDeletion(Deployment store, Cell cell, String space, String name, boolean isTrimmed)
            throws IOException {
        String key = key("Secret", space + "/" + name);
        String password = note(store, key);
        if (!password.equals(BadDisk.fragile("new"))) {
            assertThat(store.fate().isNamed(key)).as("%s has %s", key, password).isTrue();
            cell.refused(Reason.NAMED_LOSS);
        }
        // After a trim, the value that a salvage has lost may have been the only one.
        boolean isGone = isTrimmed && password.equals("nothing");
        store.attempt("kube history secret " + name + " -n " + space).exitedWith(isGone ? 3 : 0);
        delete(store, key);
        store.attempt("kube undo secret " + name + " -n " + space + " --since 1h --deleted-only --yes")
                .exitedWith(isGone ? 5 : 0);
        assertThat(note(store, key)).as("the password after an undo").isEqualTo(password);
    }

    private static void put(Deployment store, String kind, String path, String note) throws IOException {
        String object = object(kind, path, note);
        store.homeOf(REGISTRY).put(key(kind, path), object);
        eventually(() -> assertThat(store.get(key(kind, path))).contains(object));
    }

    private static String object(String kind, String path, String note) {
        int slash = path.indexOf('/');
        return """
                {"apiVersion":"v1","kind":"%s","metadata":{"name":"%s","namespace":"%s","uid":"%s"},"data":{"note":"%s"}}""".formatted(kind, path.substring(slash + 1), path.substring(0, Math.max(slash, 0)), kind + path, note);
    }

    private static void delete(Deployment store, String key) throws IOException {
        store.homeOf(key).delete(key);
        eventually(() -> assertThat(store.get(key)).isEmpty());
    }

    private static String note(Deployment store, String key) throws IOException {
        return store.homeOf(key)
                .get(key)
                .map(it -> JsonMapper.shared().readTree(it).at("/data/note").asString())
                .orElse("nothing");
    }

    private static String key(String kind, String path) {
        return REGISTRY + kind.toLowerCase(Locale.ROOT) + "s/" + path;
    }
}
