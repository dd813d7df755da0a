package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.backup.internal.BackupListing;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.SealedText;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an encrypted place shows, and what it refuses.
final class EncryptedObjectsTest {
    private static final byte[] SECRET = "a known secret".getBytes(StandardCharsets.UTF_8);
    private static final String FIRST = "backups/0000000001";

    private final ObjectStore stored = ObjectStore.on(new SimDisk());

    @TempDir
    private Path folder;

    private ObjectStore with(String key) throws IOException {
        Path file = folder.resolve(key);
        return new EncryptedObjects(stored, Files.exists(file) ? BackupKey.read(file) : BackupKey.create(file));
    }

    @Test
    void neitherBytesNorTheirHash_reachThePlace() throws IOException {
        Piece piece = Piece.of(1, SECRET);
        piece.write(with("key"), SECRET);

        String name = stored.list("pieces").firstKey();
        assertThat(name).doesNotContain(piece.name().substring(11, 27));
        assertThat(new String(stored.read("pieces/" + name), StandardCharsets.ISO_8859_1))
                .doesNotContain("secret");
        assertThat(piece.isIn(with("key").list("pieces"))).isTrue();
        assertThat(piece.read(with("key"))).isEqualTo(SECRET);
        assertThat(with("key").create(piece.place(), SECRET)).isTrue();
        assertThat(with("key").create(piece.place(), new byte[1])).isFalse();
    }

    @Test
    @Tag("ci")
    void longPiece_isReadBack() throws IOException {
        byte[] bytes = Arrays.copyOf(SECRET, 1 << 20);
        Piece piece = Piece.of(1, bytes);
        piece.write(with("key"), bytes);

        assertThat(piece.isIn(with("key").list("pieces"))).isTrue();
        assertThat(piece.read(with("key"))).isEqualTo(bytes);
    }

    @Test
    void wrongOrMissingKey_isNoDamage() throws IOException {
        with("key").create(FIRST, SECRET);

        assertThatThrownBy(() -> BackupListing.of(with("other"))).hasMessageContainingAll("wrong key", FIRST);
        assertThatThrownBy(() -> BackupListing.of(stored)).hasMessageContainingAll("--backup-key-file", FIRST);
    }

    @Test
    void changedSwappedOrPlainObject_isRefusedByName() throws IOException {
        ObjectStore objects = with("key");
        objects.create("backups/0000000002", SECRET);
        objects.create(FIRST, SECRET);
        byte[] whole = stored.read(FIRST);
        List<byte[]> others =
                new ArrayList<>(List.of(SECRET, stored.read("backups/0000000002"), SealedText.of(IndexCodec.TITLE)));
        for (int at = 0; at < whole.length; at++) {
            others.add(Arrays.copyOf(whole, at));
            others.add(whole.clone());
            others.getLast()[at] ^= 1;
        }
        for (byte[] other : others) {
            stored.delete(FIRST);
            stored.create(FIRST, other);
            assertThatThrownBy(() -> objects.read(FIRST))
                    .hasMessageContaining(FIRST)
                    .hasMessageNotContaining("wrong key");
        }
    }

    @Test
    @Tag("ci")
    void rotatedKey_readsOldObjects_whileTheOldFileReadsNoNewOne() throws IOException {
        Piece piece = Piece.of(1, SECRET);
        ObjectStore old = with("key");
        piece.write(old, SECRET);

        BackupKey.read(folder.resolve("key")).rotate();
        with("key").create(FIRST, SECRET);

        assertThat(piece.read(with("key"))).isEqualTo(SECRET);
        assertThatThrownBy(() -> old.read(FIRST)).hasMessageContaining("wrong key");
    }

    @Test
    void keyFile_isNeverOverwritten_norShown() throws IOException {
        Path file = Files.writeString(folder.resolve("key"), "hunter2");

        assertThatThrownBy(() -> BackupKey.create(file)).hasMessageContaining("exists");
        assertThatThrownBy(() -> BackupKey.read(file))
                .hasMessageContaining("is no backup key")
                .hasMessageNotContaining("hunter2");
    }
}
