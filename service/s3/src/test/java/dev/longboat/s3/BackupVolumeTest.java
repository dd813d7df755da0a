package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A directory is refused while its volume is missing. The system's tables are made up.
final class BackupVolumeTest {
    private final Path system;
    private final Path point;
    private final String line;
    private final String escaped;
    private final String mounted;

    BackupVolumeTest(@TempDir Path directory) throws IOException {
        system = directory.toRealPath();
        point = Files.createDirectory(system.resolve("my nas"));
        escaped = system + "/my\\040nas";
        line = "nas:/export " + escaped + " nfs defaults 0 0\n";
        mounted = "3 1 0:50 / " + escaped + " rw - nfs nas:/export rw\n";
        Files.createDirectories(system.resolve("proc/self"));
        Files.createDirectories(system.resolve("etc/systemd/system"));
        mount("");
    }

    private void mount(String lines) throws IOException {
        Files.writeString(
                system.resolve("proc/self/mountinfo"),
                "1 0 0:9 /@ / rw shared:1 - btrfs /dev/a rw,subvolid=256\n" + lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"my nas", "my nas/a/b", "link/a"})
    void volumeOfFstab_mustBeMounted(String name) throws IOException {
        Files.createSymbolicLink(system.resolve("link"), point);
        Files.writeString(system.resolve("etc/fstab"), "UUID=1 / ext4 defaults\n" + line);
        BackupVolume volume = new BackupVolume(system.resolve(name), system);

        assertThatThrownBy(volume::requireMounted).hasMessageContainingAll("mount " + point, "fstab");
        new BackupVolume(system.resolve("my nas2"), system).requireMounted();
        mount(mounted);
        volume.requireMounted();
    }

    private String bound(String root, int subvolume) {
        return "2 1 0:9 " + root + " " + escaped + " rw - btrfs /dev/a rw,subvolid=" + subvolume + "\n";
    }

    @Test
    void directoryThatIsBoundOntoItself_isNoVolume() throws IOException {
        Files.writeString(system.resolve("etc/fstab"), line);
        String once = bound("/@" + escaped, 256);
        for (String lines : List.of(once, once + once.replaceFirst("2 1", "4 2"))) {
            mount(lines);
            assertThatThrownBy(new BackupVolume(point, system)::requireMounted).hasMessageContaining("not mounted");
        }
        for (String lines : List.of(
                mounted + mounted.replaceFirst("3 1", "4 3"), bound("/@/other", 256), bound("/@" + escaped, 257))) {
            mount(lines);
            new BackupVolume(point, system).requireMounted();
        }

        Files.writeString(system.resolve("etc/fstab"), escaped + " " + escaped + " none bind,noexec\n");
        mount(once);
        new BackupVolume(point, system).requireMounted();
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
        ObjectStore objects =
                new SharedDirectory(ObjectStore.on(new SimDisk()), new BackupVolume(point, system), false);
        mount(mounted);
        objects.create("f/first", new byte[1]);

        mount("");

        assertThatThrownBy(() -> objects.create("f/second", new byte[1])).hasMessageContaining("not mounted");
        assertThat(objects.list("f")).containsOnlyKeys("first");
    }

    /// A stop would otherwise say that no revision at all has a backup.
    @Test
    void emptyMountPoint_isNotTakenForALossOfAllBackups() throws IOException {
        Files.writeString(system.resolve("etc/fstab"), line);
        ObjectStore objects =
                new SharedDirectory(ObjectStore.on(new SimDisk()), new BackupVolume(point, system), false);

        assertThatThrownBy(() -> BackupListing.of(objects)).hasMessageContaining("not mounted");
        mount(mounted);
        assertThat(BackupListing.of(objects).isEmpty()).isTrue();
    }
}
