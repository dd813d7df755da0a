package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.HistoryQuery;
import dev.longboat.api.Key;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/// The store follows a real etcd, and takes changes back there. It loses nothing while etcd has the
/// keys, and after the switch it never follows again. Immutable.
///
/// @param followed the prefix of the copy
record LiveCopyUse(String followed) implements Use {
    @Override
    public String name() {
        return "live copy";
    }

    @Override
    public void prepare(Deployment store) throws IOException {
        UsersUse.requireLogins(store);
        store.set("--follow", store.etcd().url());
        store.set("--follow-write", "");
        store.set("--follow-protect", "");
        if (!followed.isEmpty()) {
            store.set("--follow-prefix", followed);
        }
    }

    @Override
    public void begin(Deployment store) throws IOException {
        store.etcd().put("/app/begun", "yes");
        eventually(() -> assertThat(store.get("/app/begun")).isPresent());
    }

    @Override
    public Check work(Deployment store, Round round) throws IOException {
        Check check = workElsewhere(store, round);
        String prefix = round.prefix("/app");
        if (store.follows(prefix)) {
            awaitEqual(store, prefix);
        }
        return check;
    }

    @Override
    public Check workElsewhere(Deployment store, Round round) throws IOException {
        String prefix = round.prefix("/app");
        EtcdClient etcd = store.etcd();
        etcd.put(prefix + "deleted", "gone");
        etcd.delete(prefix + "deleted");
        etcd.put(prefix + "edited", "old");
        etcd.put(prefix + "edited", BadDisk.fragile("new"));
        etcd.put(prefix + "long", BadDisk.fragile(prefix));
        etcd.put(prefix + "short", "here");
        if (!store.follows(prefix)) {
            return (_, _) -> assertThat(store.etcdApi().list(prefix))
                    .as("keys after the switch")
                    .isEmpty();
        }
        Map<String, String> written = etcd.list(prefix);
        return (cell, _) -> {
            if (store.follows(prefix)) {
                awaitEqual(store, prefix);
                undoInEtcd(store, prefix + "edited");
                assertThat(etcd.list(prefix)).isEqualTo(written);
                return;
            }
            assertThat(store.get(prefix + "deleted")).isEmpty();
            written.forEach((key, value) -> {
                if (!store.get(key).equals(Optional.of(value))) {
                    assertThat(store.fate().isNamed(key))
                            .as("%s has %s", key, store.get(key))
                            .isTrue();
                    cell.refused(Reason.NAMED_LOSS);
                }
            });
        };
    }

    /// A password is rotated, and a setting is then spoilt. A lock was released before that.
    @Override
    public Accident prepareForOutage(Deployment store, Round round) throws IOException {
        String prefix = round.prefix("/app");
        EtcdClient etcd = store.etcd();
        long lease = etcd.grantAnHour();
        etcd.put(prefix + "lock", "held", lease);
        etcd.put(prefix + "password", "old");
        etcd.put(prefix + "setting", "good");
        awaitEqual(store, prefix);
        long locked = store.revision();
        etcd.revoke(lease);
        awaitEqual(store, prefix);
        return () -> {
            etcd.put(prefix + "password", "rotated");
            etcd.put(prefix + "added", "new");
            Map<String, String> meant = etcd.list(prefix);
            return (before, isCompacted) -> {
                etcd.put(prefix + "setting", "bad");
                Map<String, String> spoilt = etcd.list(prefix);
                return (cell, _) -> {
                    String revert = "revert --in-etcd --yes --prefix " + prefix;
                    awaitEqual(store, prefix);
                    Output refusal = store.attempt(revert + " --as-of " + before);
                    assertThat(etcd.list(prefix)).as("etcd after %s", refusal).isEqualTo(spoilt);
                    long added = store.client()
                            .get(prefix + "added")
                            .orElseThrow()
                            .version()
                            .revision();
                    assertThat(refusal.exitedWith(4).err()).contains("outage", added + " (" + prefix + "added)");
                    cell.refused(Reason.TIME_IN_AN_OUTAGE);
                    if (isCompacted) {
                        assertThat(store.run("diff " + prefix + "password --at-rev " + locked)
                                        .err())
                                .contains("gap");
                        cell.refused(Reason.GAP);
                    } else {
                        store.run(revert + " --at-rev " + added);
                        assertThat(etcd.list(prefix))
                                .as("etcd before the mistake")
                                .isEqualTo(meant);
                        awaitEqual(store, prefix);
                    }
                    store.run(revert + " --at-rev " + locked);
                    assertThat(etcd.list(prefix))
                            .as("etcd before the outage, without the released lock")
                            .isEqualTo(Map.of(prefix + "password", "old", prefix + "setting", "good"));
                    awaitEqual(store, prefix);
                };
            };
        };
    }

    private static void undoInEtcd(Deployment store, String key) throws IOException {
        store.etcd().delete(key);
        awaitEqual(store, key);
        long deletion = store.client()
                .history(HistoryQuery.of(Key.of(key)).limit(1))
                .events()
                .getFirst()
                .revision();
        assertThat(store.attempt("undo " + deletion).exitCode())
                .as("an undo that would end the recording")
                .isNotZero();
        store.run("undo " + deletion + " --in-etcd --yes");
        awaitEqual(store, key);
    }

    private static void awaitEqual(Deployment store, String prefix) {
        eventually(() -> assertThat(store.etcdApi().list(prefix))
                .as("the copy")
                .isEqualTo(store.etcd().list(prefix)));
    }
}
