package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The manifest and the fragile values are damaged, so the start is refused. The operator runs the
/// `lbserver recover` that it prints, and then what that advises. Immutable.
///
/// @param loses whether values are damaged that no backup has
record Salvage(boolean loses) implements Event {
    @Override
    public String name() {
        return loses ? "salvage-with-loss" : "salvage";
    }

    @Override
    public boolean fits(Deployment store) {
        return !store.isCluster();
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Backups backups = new Backups(store);
        boolean wasDamaged = store.reportsDamage();
        long backedUp = Long.MAX_VALUE;
        if (loses && backups.areScheduled()) {
            backedUp = backups.take();
            uses.work();
        }
        store.stop();
        backups.dropAfter(backedUp);
        uses.workElsewhere();
        Path damaged = store.first().data();
        BadDisk.damageManifest(damaged);
        if (loses || backups.areScheduled()) {
            BadDisk.damageValues(damaged, BadDisk.FRAGILE);
        }
        Output printed = recoverAsAdvised(store).exitedWith(loses || wasDamaged ? 65 : 0);
        if (printed.exitCode() != 0) {
            store.fate().report(Files.readAllLines(store.first().data().resolve("LOSSES")));
        }
        store.start();
        if (backups.areScheduled()) {
            backups.take(); // The advice must hold although the newest backup now has the losses.
        }
        for (String advice : Output.adviceIn(printed.out())) {
            eventually(() -> store.attempt(advice).exitedWith(0, advice.endsWith("status") ? 12 : 0));
        }
    }

    private static Output recoverAsAdvised(Deployment store) throws IOException {
        String log = store.startInVain();
        Matcher advice = Pattern.compile("(?s).*lbserver (recover --data \\S+ --to (\\S+)[^\n]*).*")
                .matcher(log);
        assertThat(advice.matches()).as("advice in %s", log).isTrue();
        Output printed = store.offline(advice.group(1)).exitedWith(0, 65);
        store.replaceDisks(false);
        Files.move(store.directory().resolve(advice.group(2)), store.first().data());
        return printed;
    }
}
