package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `lbclient` of [the last release][Build#lastRelease] works with a server of this build,
/// and the other way round.
@Tag("ci")
final class ClientUpgradeTest {
    @Test
    void lbclientOfTheLastRelease_writesReadsUndoesAndBacksUp(@TempDir Path directory) throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.install("old", Build.lastRelease());
            shell.run("old/lbclient --version", "…" + Build.LAST_VERSION + "…");
            shell.run("bin/lbserver --data data --port 50051 >server.log 2>&1 &");
            shell.run("cat server.log   # repeat until it is ready", "ready on …");

            shell.run("""
                    old/lbclient shell <<'END'
                    set app/a first
                    set app/a second
                    lease grant 1h --id 42
                    txn 'if app/a exists' 'then set app/b third' 'then del app/a'
                    set app/leased fourth --lease 42
                    END""");
            assertThat(shell.run("old/lbclient history app/a")).contains("first", "second");
            shell.run("old/lbclient undo 5 && old/lbclient lease revoke 42");
            assertThat(shell.run("old/lbclient getprefix app/"))
                    .contains("app/a", "second")
                    .doesNotContain("app/b", "app/leased");

            shell.run("old/lbclient stat && old/lbclient health && old/lbclient backup --to saved");
            shell.run("bin/lbclient get app/a --backup saved -o raw", "second");
        }
    }

    @Test
    void undoWithAConflict_atAServerOfTheLastRelease_isRefusedWhole(@TempDir Path directory) throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.install("old", Build.lastRelease());
            shell.run("old/lbserver --data data --port 50051 >server.log 2>&1 &");
            shell.run("cat server.log   # repeat until it is ready", "ready on …");
            shell.run("bin/lbclient txn 'then set u/a 1' 'then set u/b 1' && bin/lbclient set u/a 2");

            assertThat(shell.run("bin/lbclient undo 2 2>&1 || echo exit $?")).contains("--skip-conflicts", "exit 5");
            shell.run("bin/lbclient get u/b -o raw", "1");

            shell.run("bin/lbclient undo 2 --skip-conflicts && bin/lbclient undo 3");
            shell.run("bin/lbclient getprefix u/ -o raw", "u/a…1");
        }
    }
}
