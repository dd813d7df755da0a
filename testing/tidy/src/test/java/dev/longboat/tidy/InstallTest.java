package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `scripts/build/install` with an installation whose `java` only prints its path and
/// arguments.
/// `make test-packages` runs the real ones.
final class InstallTest {
    private static final FileTime TRAINED = FileTime.fromMillis(1_000_000_000_000L);

    private final Shell shell;
    private final Path prefix;

    InstallTest(@TempDir Path directory) throws IOException {
        shell = new Shell(directory.toRealPath());
        prefix = shell.root().resolve("my prefix");
        shell.copy("scripts/build/install");
    }

    @Test
    void installedCommand_runsItsOwnRuntime_afterItWasMoved() throws Exception {
        install("1", Map.of("PREFIX", "/usr", "DESTDIR", shell.root() + "/staged"));
        Files.move(shell.root().resolve("staged/usr"), prefix);

        assertThat(shell.run(Map.of(), "my prefix/bin/lbclient", "get").output())
                .startsWith(prefix + "/lib/longboat/runtime/bin/java ")
                .endsWith(prefix + "/lib/longboat/lib/longboat-cli-1.jar get\n");
        assertThat(Files.getLastModifiedTime(prefix.resolve("lib/longboat/lib/longboat-cli-1.jar")))
                .isEqualTo(TRAINED);
    }

    @Test
    void upgradeAndRemoval_leaveNoOldFile_andKeepThoseOfOthers() throws Exception {
        Map<String, String> environment = Map.of("PREFIX", "~/my prefix", "HOME", shell.root() + "", "DESTDIR", "");
        install("2", environment);
        shell.write("my prefix/lib/longboat/data/MANIFEST", "a store");
        shell.write("my prefix/bin/other", "a program");

        install("1", environment);
        assertThat(files())
                .contains("lib/longboat/lib/longboat-cli-1.jar", "share/doc/longboat/README.md")
                .noneMatch(file -> file.contains("-2.jar") || file.contains(".new"));

        assertThat(shell.run(environment, "scripts/build/install", "--remove").code())
                .isZero();
        assertThat(files()).containsExactlyInAnyOrder("lib/longboat/data/MANIFEST", "bin/other");
    }

    @Test
    void storeAmongTheInstalledFiles_stopsAnUpgradeAndARemoval() throws Exception {
        Map<String, String> environment = Map.of("PREFIX", prefix.toString(), "DESTDIR", "");
        install("1", environment);
        shell.write("my prefix/lib/longboat/bin/data/MANIFEST", "a store");
        List<String> before = files();

        for (String argument : List.of(shell.root() + "/tree-1", "--remove")) {
            Shell.Ended ended = shell.run(environment, "scripts/build/install", argument);
            assertThat(ended.code()).isEqualTo(1);
            assertThat(ended.output()).contains("bin/data/MANIFEST is not from make install");
            assertThat(files()).isEqualTo(before);
        }
    }

    @Test
    void checkoutInThePlaceOfAnInstallation_isNotRemoved() throws Exception {
        shell.write("my prefix/lib/longboat/scripts/launch", "a source");

        Shell.Ended ended =
                shell.run(Map.of("PREFIX", prefix.toString(), "DESTDIR", ""), "scripts/build/install", "--remove");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(files()).containsExactly("lib/longboat/scripts/launch");
    }

    @Test
    void failedInstall_keepsTheOlderOne() throws Exception {
        Map<String, String> environment = Map.of("PREFIX", prefix.toString(), "DESTDIR", "");
        install("1", environment);
        List<String> before = files();
        shell.program("scripts/build/assemble", "#!/bin/sh\nmkdir \"$1\" && touch \"$1/half\" && exit 1\n");

        assertThat(shell.run(environment, "scripts/build/install").code()).isEqualTo(1);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void removal_fromAnotherPrefix_saysSo() throws Exception {
        Shell.Ended ended = shell.run(Map.of("PREFIX", prefix.toString()), "scripts/build/install", "--remove");

        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("is not installed in");
    }

    private void install(String version, Map<String, String> environment) throws IOException, InterruptedException {
        Shell tree = new Shell(shell.root().resolve("tree-" + version));
        tree.copy("bin/lbserver", "bin/lbclient", "scripts/launch", "scripts/jdk", "scripts/jvm", "README.md");
        tree.program("runtime/bin/java", "#!/bin/sh\necho \"$0 $*\"\n");
        String jar = "lib/longboat-cli-" + version + ".jar";
        tree.write(jar, "");
        Files.setLastModifiedTime(tree.root().resolve(jar), TRAINED);
        for (String program : List.of("lbserver", "lbclient")) {
            tree.write("share/man/man1/" + program + ".1", "");
            tree.write("share/bash-completion/completions/" + program, "");
            tree.write("share/fish/vendor_completions.d/" + program + ".fish", "");
        }
        Shell.Ended ended =
                shell.run(environment, "scripts/build/install", tree.root().toString());
        assertThat(ended.code()).as(ended.output()).isZero();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(prefix)) {
            return files.filter(file -> !Files.isDirectory(file))
                    .map(file -> prefix.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }
}
