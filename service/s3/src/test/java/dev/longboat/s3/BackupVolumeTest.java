package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.backup.ObjectStore;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A directory is refused while its volume is missing. The system's tables are made up.
final class BackupVolumeTest {
    private final Path system;
    private final Path point;
    private final String line;

    BackupVolumeTest(@TempDir Path directory) throws IOException {
        system = directory.toRealPath();
        point = Files.createDirectory(system.resolve("my nas"));
        line = "nas:/export " + system + "/my\\040nas nfs defaults 0 0\n";
        Files.createDirectories(system.resolve("proc/self"));
        Files.createDirectories(system.resolve("etc/systemd/system"));
        mount("");
    }

    private void mount(String lines) throws IOException {
        Files.writeString(system.resolve("proc/self/mounts"), "proc /proc proc rw 0 0\n" + lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my nas", "my nas/a/b", "link/a"})
    void volumeOfFstab_mustBeMounted(String name) throws IOException {
        Files.createSymbolicLink(system.resolve("link"), point);
        Files.writeString(system.resolve("etc/fstab"), "UUID=1 / ext4 defaults\n" + line);
        BackupVolume volume = new BackupVolume(system.resolve(name), system);

        assertThatThrownBy(volume::requireMounted).hasMessageContainingAll("mount " + point, "fstab");
        new BackupVolume(system.resolve("my nas2"), system).requireMounted();
        mount(line);
        volume.requireMounted();
    }

    @Test
    void mountUnit_counts_andACommentDoesNot() throws IOException {
        BackupVolume volume = new BackupVolume(point, system);
        Files.writeString(system.resolve("etc/fstab"), "#" + line);
        volume.requireMounted();

        Files.writeString(system.resolve("etc/systemd/system/nas.mount"), "[Mount]\nWhere=" + point + "\n");

        assertThatThrownBy(volume::requireMounted).hasMessageContaining("nas.mount");
    }

    @Test
    void volumeThatIsUnmountedMeanwhile_stopsTheNextWrite() throws IOException {
        ObjectStore objects = new SharedDirectory(ObjectStore.on(new SimDisk()), new BackupVolume(point, system));
        mount(line);
        objects.create("f/first", new byte[1]);

        mount("");

        assertThatThrownBy(() -> objects.create("f/second", new byte[1])).hasMessageContaining("not mounted");
        assertThat(objects.list("f")).containsOnlyKeys("first");
    }
}
