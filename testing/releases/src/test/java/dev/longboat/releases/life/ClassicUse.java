package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.KeyValue;
import dev.longboat.api.Value;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Change;
import dev.longboat.rig.Connection;
import dev.longboat.rig.Door;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// A program of one of the classic APIs, which has no login. Immutable.
record ClassicUse(Door api) implements Use {
    @Override
    public String name() {
        return api + " API";
    }

    @Override
    public void begin(Deployment store) {
        if (store.option("--root-password-file").isPresent()) {
            store.run("role set classic --admin prefix:classic/");
            store.client().access().putUser("guest", Optional.empty(), Optional.of(List.of("classic")));
        }
    }

    @Override
    public Check work(Deployment store, Round round) throws IOException {
        String prefix = round.prefix("classic/" + api);
        String key = prefix + "key";
        boolean deletes = api.changes().contains(Change.Kind.DELETE);
        try (Connection program = connect(store)) {
            put(program, key, "first");
            put(program, prefix + "long", BadDisk.fragile(prefix));
            if (deletes) {
                put(program, prefix + "deleted", "gone");
                write(program, Change.delete(prefix + "deleted"));
            }
        }
        KeyValue first = store.client().get(key).orElseThrow();
        return (cell, pass) -> {
            Fate fate = store.fate();
            try (Connection program = connect(store)) {
                fate.check(cell, round, key, get(program, key), pass == 0 ? "first" : "pass" + (pass - 1));
                fate.check(cell, round, prefix + "long", get(program, prefix + "long"), BadDisk.fragile(prefix));
                assertThat(get(program, prefix + "deleted")).isEmpty();
                if (!fate.isLost(round)) {
                    put(program, key, "pass" + pass);
                    assertThat(store.client().get(key).orElseThrow().version().ordinal())
                            .isEqualTo(pass + 2);
                    if (pass == 0 || !fate.isTrimmed(first.version().revision())) {
                        checkVersion(store, first);
                    }
                }
            }
        };
    }

    /// Reads an earlier version by the command line of the APIs that have versions.
    private void checkVersion(Deployment store, KeyValue first) {
        String key = first.key().text();
        int port = store.first().port();
        if (api == Door.TIMESTAMP || api == Door.COUNTER) {
            String line = api == Door.TIMESTAMP
                    ? "--porta %d get --chave %s --versao %d"
                            .formatted(port, key, first.version().stampMs())
                    : "-p %d -o consulta -k %s -e 1".formatted(port, key);
            assertThat(store.run("classic " + line).out()).contains("\"first\"");
        }
    }

    private Connection connect(Deployment store) throws IOException {
        return api.open(
                api == Door.TEXT
                        ? "127.0.0.1:" + store.first().textPort()
                        : store.first().address(),
                1);
    }

    private void put(Connection program, String key, String value) {
        Change.Kind kind = Change.Kind.SET;
        if (!api.changes().contains(kind)) {
            kind = get(program, key).isEmpty() ? Change.Kind.CREATE : Change.Kind.UPDATE;
        }
        write(program, new Change(kind, key, Optional.of(Value.of(value))));
    }

    private static void write(Connection program, Change change) {
        assertThat(program.write(List.of(change)).join()).isEqualTo(new Answer.Done(0));
    }

    private static Optional<String> get(Connection program, String key) {
        return program.read(key).join().map(held -> held.value().text());
    }
}
