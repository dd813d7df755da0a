package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `scripts/release/release-check` with stand-ins for the suites, and checks its real list of
/// them.
final class ReleaseCheckTest {
    private static final String ROWS = "scripts/release/release-check.txt";

    private final Shell shell;

    ReleaseCheckTest(@TempDir Path directory) throws IOException {
        shell = new Shell(directory);
        shell.copy("scripts/release/release-check");
        shell.program("scripts/release/version", "#!/bin/sh\necho 1\n");
        shell.program("bin/git", "#!/bin/sh\necho one commit\n");
        shell.write(ROWS, """
                # a comment
                a 5m echo a >>ran
                b 5m echo b >>ran; cat repaired
                c 5m echo c >>ran
                """);
    }

    @Test
    void failedRow_stopsNoOther_andIsTheOnlyOneThatRunsAgain() throws Exception {
        assertThat(results(1)).containsExactly("passed", "FAILED", "passed");
        assertThat(shell.root().resolve("target/release-check/1/b.log"))
                .content()
                .contains("repaired");

        shell.write("repaired", "");

        assertThat(results(0)).containsExactly("passed", "passed", "passed");
        assertThat(ran()).isEqualTo("abcb");
    }

    @Test
    void namedRow_runsAloneEveryTime_andAnUnknownOneRunsNothing() throws Exception {
        assertThat(results(0, "c")).containsExactly("not run", "not run", "passed");
        assertThat(results(0, "c")).endsWith("passed");
        assertThat(results(2, "a", "z")).isEmpty();
        assertThat(results(1, "--fresh")).containsExactly("passed", "FAILED", "passed");
        assertThat(ran()).isEqualTo("ccabc");
    }

    @Test
    void pass_isMarkedOnOtherSources_andVoidForAnotherCommandOrVersion() throws Exception {
        assertThat(results(0, "a", "c")).containsExactly("passed", "not run", "passed");

        shell.program("bin/git", "#!/bin/sh\necho another commit\n");
        shell.write(ROWS, "a 5m echo a >>ran\nc 5m true\n");
        assertThat(results(0, "--list")).containsExactly("passed on other sources", "not run");

        shell.program("scripts/release/version", "#!/bin/sh\necho 2\n");
        assertThat(results(0, "--list")).containsExactly("not run", "not run");
    }

    @Test
    void rowThatHangsOrCannotRun_doesNotPass() throws Exception {
        shell.write(ROWS, "a 0.1s sleep 600\nb 5m exit 77");

        assertThat(results(1)).containsExactly("TIMED OUT", "FAILED");
    }

    @Test
    void variablesThatChooseTests_doNotReachARow() throws Exception {
        shell.write(ROWS, "a 5m echo a$TARGET$AGAINST >>ran\n");

        shell.run(
                Map.of("PATH", System.getenv("PATH"), "TARGET", "x86_64", "AGAINST", "etcd"),
                "scripts/release/release-check");

        assertThat(ran()).isEqualTo("a");
    }

    @Test
    void interruptedRun_endsItsRow_andResumesThere() throws Exception {
        shell.write(ROWS, """
                a 5m echo a >>ran
                b 5m [ -e once ] || { touch once; kill $(cut -d ' ' -f 4 /proc/$PPID/stat); sleep 60; }; echo b >>ran
                """);

        assertThat(results(130)).containsExactly("passed", "not run");
        assertThat(results(0)).containsExactly("passed", "passed");
        assertThat(ran()).isEqualTo("ab");
    }

    @Test
    void secondCheck_isRefused_andForgetsNothing() throws Exception {
        shell.write(ROWS, "a 5m true\nb 5m scripts/release/release-check --fresh a; echo $? >>ran\n");

        assertThat(results(0)).containsExactly("passed", "passed");
        assertThat(ran()).isEqualTo("2");
    }

    @Test
    void realRows_nameTargetsThatExist_andEveryFaultTest() {
        Path root = Repository.here().root();
        String makefile = Repository.read(root.resolve("Makefile"));
        String rows = Repository.read(root.resolve(ROWS));

        assertThat(found("^([a-z-]+):", makefile)).containsAll(found(" make ([a-z-]+)", rows));
        assertThat(found("KIND=(\\S+)", rows))
                .contains(found("^lab:.*; (.*)", makefile).getFirst().split(", "));
    }

    /// Runs the script, which must end with this code, and returns its column of results.
    private List<String> results(int code, String... arguments) throws IOException, InterruptedException {
        Map<String, String> path = Map.of("PATH", shell.root() + "/bin:" + System.getenv("PATH"));
        Shell.Ended ended = shell.run(path, "scripts/release/release-check", arguments);
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
        return found("^\\| [abc] +\\| (.*?) +\\|", ended.output());
    }

    private String ran() throws IOException {
        return String.join("", Files.readAllLines(shell.root().resolve("ran")));
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
