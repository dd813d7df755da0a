package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands that `lbserver recover` prints lead from half a copy back to an open server.
@Tag("ci")
final class SalvageRecipeTest {
    @Test
    void storeThatNeverHadUsers_isOpenAgainAfterThePrintedSteps(@TempDir Path directory) throws Exception {
        StoreOptions flushing =
                StoreOptions.tiny().toBuilder().closingFlushBytesMin(1).build();
        try (Store store = Store.open(directory.resolve("data"), flushing)) {
            store.put("greeting", "hello");
        }
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.run("rm -r data/manifest data/journal; echo 'a new password' >password");
            String printed = shell.run("bin/lbserver recover --data data --to rescued; test $? = 65");
            shell.run("bin/lbserver --data rescued --port 50051 --root-password-file password >log 2>&1 &");
            shell.run("grep '^ready' log   # repeat until it is there");
            shell.run("export PATH=$PWD/bin:$PATH LB_ENDPOINT=localhost:50051; ! lbclient get greeting");
            for (String line : printed.lines().toList()) {
                if (line.endsWith("at a server without --root-password-file:")) {
                    shell.run("kill $!; wait $!; bin/lbserver --data rescued --port 50051 >log2 2>&1 &");
                    shell.run("grep '^ready' log2   # repeat until it is there");
                } else if (line.matches("  lbclient (?!site).*")) {
                    shell.run(line.replace("login root", "login root --password-file password"));
                }
            }
            assertThat(shell.run("lbclient get greeting")).startsWith("hello");
        }
    }
}
