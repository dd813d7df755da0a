package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the scripts that find and count the named tests, and that set the version.
final class ContributorScriptsTest {
    private final Shell shell;

    ContributorScriptsTest(@TempDir Path directory) {
        shell = new Shell(directory);
    }

    @Test
    void namesOfTests_giveTheirModules_unlessOneIsUnknown() throws Exception {
        shell.copy("scripts/test/find-tests");
        shell.write("store/disk/src/test/java/a/LockTest.java", "");
        shell.write("store/table/src/test/java/a/FileLockTest.java", "");
        shell.write("examples/src/test/java/a/TourTest.java", "");

        Shell.Ended found = shell.run(Map.of(), "scripts/test/find-tests", "LockTest#is*,Tour*,a.LockTest");
        Shell.Ended unknown = shell.run(Map.of(), "scripts/test/find-tests", "LockTest,NoTest");

        assertThat(found.output()).isEqualTo("examples,store/disk\n");
        assertThat(unknown.output()).startsWith("There is no test class NoTest.");
        assertThat(unknown.code()).isEqualTo(2);
    }

    @Test
    void nameThatMatchesNoTest_failsTheRun_thoughOthersHavePassed() throws Exception {
        shell.copy("scripts/test/count-tests");
        shell.write("disk/target/surefire-reports/TEST-a.LockTest.xml", """
                <testsuite name="a.LockTest" tests="2" errors="0" skipped="0" failures="0">
                  <testcase name="isHeld(Path)[1]" classname="a.LockTest" time="1"/>
                  <testcase name="isFree" classname="a.LockTest$Later" time="1"/>
                """);

        Shell.Ended right = count("LockTest,Lock*#is*,a/LockTest#isHeld+isFree");
        Shell.Ended misspelt = count("LockTest#isHeld+isHeId");

        assertThat(right.code()).as(right.output()).isZero();
        assertThat(misspelt.output()).contains("No test matches LockTest#isHeId.");
        assertThat(misspelt.code()).isEqualTo(1);
    }

    private Shell.Ended count(String names) throws Exception {
        return shell.run(Map.of("SOME_MODULES", "1", "NAMED_TESTS", names), "scripts/test/count-tests", "0");
    }

    @Test
    void newVersion_leavesLibrariesAndSentencesAlone() throws Exception {
        String pom = """
                  <artifactId>longboat</artifactId>
                  <version>OURS</version>
                    <artifactId>library</artifactId><version>1.4.0</version>
                """;
        String page = "Since 1.4.0, run longboat:OURS or longboat_OURS_amd64.deb.\n";
        shell.copy("scripts/release/set-version", "scripts/release/version");
        shell.write("pom.xml", pom.replace("OURS", "1.4.0"));
        shell.write("a.md", page.replace("OURS", "1.4.0"));

        assertThat(shell.run(Map.of(), "scripts/release/set-version", "v2").code())
                .isEqualTo(2);
        assertThat(shell.run(Map.of(), "scripts/release/set-version", "2.0.0").code())
                .isZero();

        assertThat(shell.root().resolve("pom.xml")).hasContent(pom.replace("OURS", "2.0.0"));
        assertThat(shell.root().resolve("a.md")).hasContent(page.replace("OURS", "2.0.0"));
    }
}
