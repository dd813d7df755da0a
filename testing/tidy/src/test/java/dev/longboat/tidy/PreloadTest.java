package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `scripts/preload` on an installation whose programs are stand-ins. Each of them runs
/// `$FAULT` first, with its name and its arguments in `$call`.
final class PreloadTest {
    private static final String BEGINNING = """
        #!/bin/sh
        call="${0##*/} $* $LB_JAVA_OPTS"
        echo $$ >>"$PROCESSES"
        eval "$FAULT"
        cache=$(echo "$LB_JAVA_OPTS" | sed -n 's/.*AOTCacheOutput=\\([^ ]*\\).*/\\1/p')
        record() { [ -z "$cache" ] || echo "$call" >"$cache"; }
        """;

    private final Shell shell;

    PreloadTest(@TempDir Path directory) {
        shell = new Shell(directory);
    }

    @BeforeEach
    void layOutATree() throws IOException {
        shell.copy("scripts/preload");
        shell.program("scripts/jdk", "#!/bin/sh\necho " + shell.root() + "/jdk\n");
        shell.program("jdk/bin/java", BEGINNING + "[ $6 != free-ports ] || echo 7001 7002 7003 >$7\n");
        shell.program("package/bin/lbclient", BEGINNING + "record\n");
        shell.program("package/bin/lbserver", BEGINNING + """
            trap 'record; exit 0' TERM
            printf 'ready on 127.0.0.1:1 in 1 s\\n  etcd on 127.0.0.1:2\\n  console  http://127.0.0.1:3/\\n'
            while sleep 0.1; do :; done
            """);
        shell.write("package/lib/lbnode.aot", "of the last build");
        shell.write("target/built", "");
    }

    @Test
    void training_leavesACacheForServerNodeAndClient() throws Exception {
        assertThat(preload("", 300).output()).isEmpty();
        assertThat(lib().resolve("lbclient.aot")).content().contains(" shell ");
        assertThat(lib().resolve("lbserver.aot")).content().doesNotContain("--node");
        assertThat(lib().resolve("lbnode.aot")).content().contains("--node n1", "--etcd-port");
    }

    @ParameterizedTest
    @CsvSource({
        "lbserver*, exit 1, 300, lbserver",
        "java*, exit 1, 300, lbserver",
        "*lbnode.aot*, exit 1, 300, lbnode",
        "*transfer*, kill $(cat $TMPDIR/*/n2.pid); exit 1, 3000, lbnode",
        "lbserver*, exec sleep 600, 1, lbserver",
        "java*, exec sleep 600, 1, lbserver",
        "lbclient*, exec sleep 600, 1, lbserver"
    })
    @Tag("ci")
    void trainingThatFailsOrHangs_failsNoBuild_andLeavesNoCacheAndNoProcess(
            String call, String fault, int seconds, String cache) throws Exception {
        Shell.Ended ended = preload("case $call in " + call + ") " + fault + " ;; esac", seconds);

        assertThat(ended.output()).contains("The training for " + cache + ".aot has failed");
        assertThat(lib().resolve("lbnode.aot")).doesNotExist();
        assertThat(Files.exists(lib().resolve("lbserver.aot"))).isEqualTo(cache.equals("lbnode"));
    }

    private Shell.Ended preload(String fault, int seconds) throws Exception {
        Path processes = shell.root().resolve("processes");
        Shell.Ended ended = shell.run(
                Map.of(
                        "TMPDIR",
                        shell.root().toString(),
                        "FAULT",
                        fault,
                        "PROCESSES",
                        processes.toString(),
                        "TRAINING_SECONDS",
                        "" + seconds),
                "scripts/preload",
                shell.root() + "/package");
        assertThat(ended.code()).as(ended.output()).isZero();
        assertThat(Files.readAllLines(processes))
                .allMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
        return ended;
    }

    private Path lib() {
        return shell.root().resolve("package/lib");
    }
}
