package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the maintainer scripts of the Debian package below a temporary root, with system commands
/// that only print their arguments.
final class DebianScriptsTest {
    private final Shell shell;

    DebianScriptsTest(@TempDir Path directory) throws IOException {
        shell = new Shell(directory);
        for (String script : List.of("postinst", "prerm", "postrm")) {
            String text = Repository.read(Repository.here().root().resolve("packaging/debian/" + script));
            shell.program(script, text.replaceAll(" /(run|var|etc)/", " " + directory + "/$1/"));
        }
        for (String command : List.of("systemctl", "deb-systemd-invoke", "getent", "adduser", "install")) {
            shell.program("bin/" + command, "#!/bin/sh\necho \"${0##*/} $*\"\n[ \"$2\" != is-active ] || $ACTIVE\n");
        }
        shell.write("run/systemd/system/.keep", "");
    }

    @Test
    void firstInstallation_makesTheDirectoriesAndStartsNothing() throws Exception {
        assertThat(run(false, "postinst", "configure", ""))
                .contains("-o longboat -g longboat " + shell.root() + "/var/lib/longboat")
                .doesNotContain("start longboat");
    }

    @Test
    void upgrade_startsOnlyAServerThatWasRunning() throws Exception {
        assertThat(run(true, "prerm", "upgrade", "2")).contains("stop longboat.service");
        assertThat(run(false, "postinst", "configure", "1")).contains("start longboat.service");

        run(false, "prerm", "upgrade", "3");
        assertThat(run(false, "postinst", "configure", "2")).doesNotContain("start longboat");
    }

    @Test
    void upgradeAndPurge_leaveTheDataAlone() throws Exception {
        shell.write("var/lib/longboat/IDENTITY", "a store");
        shell.write("var/backups/longboat/LOCK", "a backup");

        assertThat(run(false, "postinst", "configure", "1")).doesNotContain("/var/");
        assertThat(run(true, "prerm", "remove")).contains("stop longboat.service");
        run(false, "postrm", "remove");
        run(false, "postrm", "purge");

        assertThat(shell.root().resolve("var/lib/longboat/IDENTITY")).hasContent("a store");
        assertThat(shell.root().resolve("var/backups/longboat/LOCK")).hasContent("a backup");
    }

    private String run(boolean isActive, String script, String... arguments) throws IOException, InterruptedException {
        Map<String, String> environment =
                Map.of("PATH", shell.root() + "/bin:/usr/bin:/bin", "ACTIVE", String.valueOf(isActive));
        Shell.Ended ended = shell.run(environment, script, arguments);
        assertThat(ended.code()).as(ended.output()).isZero();
        return ended.output();
    }
}
