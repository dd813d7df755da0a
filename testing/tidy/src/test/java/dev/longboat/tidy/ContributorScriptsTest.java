package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the scripts that find the module of a test, and that set the version.
final class ContributorScriptsTest {
    private final Shell shell;

    ContributorScriptsTest(@TempDir Path directory) {
        shell = new Shell(directory);
    }

    @Test
    void namesOfTests_giveTheirModules_unlessOneIsUnknown() throws Exception {
        shell.copy("scripts/find-tests");
        shell.write("store/disk/src/test/java/a/LockTest.java", "");
        shell.write("store/table/src/test/java/a/FileLockTest.java", "");
        shell.write("examples/src/test/java/a/TourTest.java", "");

        Shell.Ended found = shell.run(Map.of(), "scripts/find-tests", "LockTest#is*,Tour*,a.LockTest");
        Shell.Ended unknown = shell.run(Map.of(), "scripts/find-tests", "LockTest,NoTest");

        assertThat(found.output()).isEqualTo("examples,store/disk\n");
        assertThat(unknown.output()).startsWith("There is no test class NoTest.");
        assertThat(unknown.code()).isEqualTo(2);
    }

    @Test
    void newVersion_leavesLibrariesAndSentencesAlone() throws Exception {
        String pom = """
                  <artifactId>longboat</artifactId>
                  <version>OURS</version>
                    <artifactId>library</artifactId><version>1.4.0</version>
                """;
        String page = "Since 1.4.0, run longboat:OURS or longboat_OURS_amd64.deb.\n";
        shell.copy("scripts/set-version", "scripts/version");
        shell.write("pom.xml", pom.replace("OURS", "1.4.0"));
        shell.write("a.md", page.replace("OURS", "1.4.0"));

        assertThat(shell.run(Map.of(), "scripts/set-version", "v2").code()).isEqualTo(2);
        assertThat(shell.run(Map.of(), "scripts/set-version", "2.0.0").code()).isZero();

        assertThat(shell.root().resolve("pom.xml")).hasContent(pom.replace("OURS", "2.0.0"));
        assertThat(shell.root().resolve("a.md")).hasContent(page.replace("OURS", "2.0.0"));
    }
}
