package dev.longboat.cli.source.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.RangeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Snapshots that the usual tools have packed are read, or refused with the reason.
final class PackedSnapshotTest {
    private final Path directory;

    PackedSnapshotTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        MadeSnapshot made = new MadeSnapshot();
        made.put("key", "value".repeat(30_000));
        Files.write(directory.resolve("one.db"), made.snapshot());
        Files.write(directory.resolve("two.db"), made.snapshot());
        Files.writeString(directory.resolve("notes"), "something else");
    }

    private Path pack(String command) throws IOException, InterruptedException {
        Path packed = directory.resolve("packed");
        List<String> words = List.of(command.split(" "));
        if (words.getFirst().equals("zip")) {
            try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(packed))) {
                for (String name : words.subList(1, words.size())) {
                    zip.putNextEntry(new ZipEntry("backup/" + name));
                    Files.copy(directory.resolve(name), zip);
                }
            }
        } else {
            assertThat(new ProcessBuilder(words)
                            .directory(directory.toFile())
                            .redirectOutput(packed.toFile())
                            .start()
                            .waitFor())
                    .isZero();
        }
        return packed;
    }

    private EtcdSnapshot open(Path file) throws IOException {
        return EtcdSnapshot.open(file, directory, _ -> {});
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zip notes one.db",
                "gzip -c one.db",
                "tar cf - one.db notes",
                "tar czf - --format=pax notes one.db"
            })
    void packedSnapshot_isRead_withinTheLimit_andOnlyWhole(String command) throws Exception {
        Path file = pack(command);

        assertThat(EtcdSnapshot.isAt(file)).isTrue();
        try (EtcdSnapshot snapshot = open(file)) {
            assertThat(snapshot.hasChecksum()).isTrue();
            assertThat(snapshot.range(RangeQuery.prefix("key")))
                    .map(pair -> pair.value().text())
                    .containsExactly("value".repeat(30_000));
        }
        assertThatThrownBy(() -> PackedFile.walk(file, 100_000, (_, _) -> true)).hasMessageContaining("limit");
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) * 3 / 4));
        assertThatThrownBy(() -> open(file)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void fileWithNoSnapshotOrSeveral_isNotGuessedAt() throws Exception {
        assertThat(EtcdSnapshot.isAt(pack("gzip -c notes"))).isFalse();
        assertThatThrownBy(() -> open(pack("zip one.db two.db"))).hasMessageContaining("several snapshots");
    }
}
