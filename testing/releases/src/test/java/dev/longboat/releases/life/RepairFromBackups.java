package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.internal.ScrubReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A table vanishes and the fragile values are damaged, and the server repairs them from its
/// scheduled backups. Immutable.
record RepairFromBackups() implements Event {
    @Override
    public String name() {
        return "repair";
    }

    @Override
    public boolean fits(Deployment store) {
        return !store.isCluster();
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Backups backups = new Backups(store);
        backups.schedule();
        store.stop(); // It writes a table, which the next backup has.
        store.start();
        uses.work();
        backups.take();
        List<Path> tables = BadDisk.files(store.first().data().resolve("tables"));
        int findings = scrub(store).findings().size();
        store.stop();
        uses.workElsewhere();
        Files.deleteIfExists(tables.get(store.random().nextInt(tables.size())));
        BadDisk.damageValues(store.first().data(), BadDisk.FRAGILE);
        store.start();
        scrub(store);
        eventually(() -> assertThat(status(store).findings()).hasSize(findings));
    }

    private static ScrubReport scrub(Deployment store) {
        long passes = status(store).passes();
        store.attempt("scrub start").exitedWith(0, 11);
        eventually(() -> assertThat(status(store).passes()).isGreaterThan(passes));
        return status(store);
    }

    private static ScrubReport status(Deployment store) {
        return store.client().scrub(ScrubReport.Action.STATUS, 0);
    }
}
