package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `scripts/setup` as an ordinary user, on a path whose package managers are stand-ins.
final class SetupTest {
    private static final String CONDA = "#!/bin/sh\necho \"conda $*\"\nmkdir -p \"$4/bin\"\n";

    private final Shell shell;

    SetupTest(@TempDir Path directory) {
        shell = new Shell(directory);
    }

    @BeforeEach
    void layOutAMachine() throws IOException {
        shell.copy("scripts/setup", "scripts/tool");
        shell.write("scripts/tools.txt", """
                # name purpose machine's conda-forge Debian
                saw    build,ci  saw    saw=2  saw-bin
                drill  ci        drill  -      drill-bin
                file   ci        /none  -      file-dev
                """);
        shell.program("path/id", "#!/bin/sh\necho 1000\n");
        shell.program("path/apt-get", "#!/bin/sh\necho \"apt-get was told $*\" >&2\n");
        shell.program("path/micromamba", CONDA);
        for (String name : new String[] {"awk", "cat", "dirname", "mkdir", "rm", "sed", "sort", "tr"}) {
            Path real = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                    .map(place -> Path.of(place, name))
                    .filter(Files::isExecutable)
                    .findFirst()
                    .orElseThrow();
            Files.createSymbolicLink(shell.root().resolve("path/" + name), real);
        }
    }

    @Test
    void missingTool_isAnnounced_andInstalledOnceForEachVersion() throws Exception {
        assertThat(setup("build", 0)).startsWith("First installing");
        assertThat(shell.root().resolve("my cache/longboat/tools/saw.log"))
                .content()
                .contains("conda-forge saw=2");
        assertThat(shell.root().resolve("my cache/longboat/tools/saw/bin")).exists();
        assertThat(setup("build", 0)).isEmpty();

        shell.write("scripts/tools.txt", "saw build saw saw=3 -\n");
        assertThat(setup("build", 0)).contains("Installing saw=3");
    }

    @Test
    void toolOfTheMachine_isEnough() throws Exception {
        shell.program("path/saw", "");
        assertThat(setup("build", 0)).isEmpty();
    }

    @Test
    void systemPackages_areNamedInOneCommand_beforeAnythingIsInstalled() throws Exception {
        assertThat(setup("ci", 1))
                .contains("sudo apt-get install --no-install-recommends drill-bin file-dev\n")
                .doesNotContain("was told", "saw");
    }

    @Test
    void systemPackages_areInstalledForRoot() throws Exception {
        shell.program("path/id", "#!/bin/sh\necho 0\n");
        assertThat(setup("ci", 0)).containsPattern("was told install .* drill-bin file-dev\n");
    }

    @Test
    void installationThatFails_givesTheCommand_andIsNotTakenAsDone() throws Exception {
        shell.program("path/micromamba", CONDA + "exit 1\n");
        assertThat(setup("build", 1)).contains("conda create", "--no-install-recommends saw-bin\n");

        shell.program("path/micromamba", CONDA);
        assertThat(setup("build", 0)).contains("Installing saw=2");
    }

    @Test
    void aptThatFailsForRoot_givesTheCommand() throws Exception {
        shell.program("path/id", "#!/bin/sh\necho 0\n");
        shell.program("path/apt-get", "#!/bin/sh\nexit 100\n");
        assertThat(setup("ci", 1)).contains("&& apt-get install --no-install-recommends drill-bin file-dev\n");
    }

    @Test
    void commandForDnf_isGivenOnlyWhereItsNamesAreKnown() throws Exception {
        Files.move(shell.root().resolve("path/apt-get"), shell.root().resolve("path/dnf"));
        assertThat(setup("ci", 1)).contains("Install what Debian calls drill-bin file-dev.");

        shell.write("scripts/tools.txt", "jdk build - - unpack:openjdk-25-jdk-headless\n");
        assertThat(setup("build", 1)).contains("sudo dnf install java-25-openjdk-devel\n");
    }

    @Test
    void jdkThatAptLacks_isNotAskedOfAptAgain() throws Exception {
        Files.delete(shell.root().resolve("path/micromamba"));
        shell.program("scripts/build/unpack-debian", "#!/bin/sh\nexit 100\n");
        shell.write("scripts/tools.txt", "jdk build - openjdk=25 unpack:openjdk-25-jdk-headless\n");
        assertThat(setup("build", 1))
                .contains("micromamba-releases", "JAVA_HOME")
                .doesNotContain("apt-get install");
    }

    @Test
    void cacheThatCannotBeWritten_isNamed() throws Exception {
        shell.write("my cache", "");
        assertThat(setup("build", 1)).contains("Set XDG_CACHE_HOME").doesNotContain("apt-get");
    }

    @Test
    void unknownPurpose_isRefused() throws Exception {
        assertThat(setup("biuld", 2)).endsWith("of: build ci\n");
    }

    private String setup(String purpose, int code) throws Exception {
        Map<String, String> environment =
                Map.of("PATH", shell.root() + "/path", "XDG_CACHE_HOME", shell.root() + "/my cache");
        Shell.Ended ended = shell.run(environment, "scripts/setup", purpose);
        assertThat(ended.code()).as(ended.output()).isEqualTo(code);
        return ended.output();
    }
}
