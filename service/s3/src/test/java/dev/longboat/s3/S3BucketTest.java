package dev.longboat.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupPart;
import dev.longboat.backup.internal.BackupRepository;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.FinishedBackup;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.RepositoryUpload;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.StoreRestore;
import dev.longboat.testkit.SeaweedFs;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A bucket of SeaweedFS does what a repository needs.
@Tag("ci")
final class S3BucketTest {
    private static final StoreOptions OPTIONS =
            StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build();

    private static @Nullable SeaweedFs service;
    private static Map<String, String> variables = Map.of();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, InterruptedException {
        service = SeaweedFs.start(directory);
        variables = service.variables();
    }

    @AfterAll
    static void stop() {
        if (service != null) {
            service.close();
        }
    }

    private static BackupLocation location(String prefix) {
        return BackupLocation.parse("s3://" + SeaweedFs.BUCKET + prefix).orElseThrow();
    }

    private static S3Options options(Map<String, String> environment) {
        return new S3Options(environment, Optional.empty(), false);
    }

    @Test
    void create_ofATakenName_changesNothing() throws IOException {
        try (ObjectStore objects = location("/a prefix+é/").openToWrite(options(variables))) {
            assertThat(objects.create("f/x", new byte[] {1})).isTrue();
            assertThat(objects.create("f/x", new byte[] {2})).isFalse();
            assertThat(objects.create("f/x", new byte[] {1})).isTrue();
            assertThat(objects.read("f/x")).containsExactly(1);
            assertThat(objects.list("f")).isEqualTo(Map.of("x", 1L));

            objects.delete("f/x");
            objects.delete("f/x");

            assertThatThrownBy(() -> objects.read("f/x")).isInstanceOf(NoSuchFileException.class);
        }
    }

    /// The service may refuse such an upload before it has read the body.
    @Test
    void longUpload_thatIsRefused_getsItsResponse() throws IOException {
        byte[] piece = new byte[8 << 20];
        try (ObjectStore objects = location("/long").openToWrite(options(variables))) {
            assertThat(objects.create("f/x", piece)).isTrue();
            piece[0]++;
            assertThat(objects.create("f/x", piece)).isFalse();
        }
        Map<String, String> wrong = new HashMap<>(variables);
        wrong.put("AWS_SECRET_ACCESS_KEY", "wrong");
        try (ObjectStore objects = S3Bucket.open(SeaweedFs.BUCKET, "long/", options(wrong))) {
            assertThatThrownBy(() -> objects.create("f/y", piece)).hasMessageContaining("SignatureDoesNotMatch");
        }
    }

    @Test
    void listAfter_leavesOutEarlierNames() throws IOException {
        try (S3Bucket objects =
                S3Bucket.open(SeaweedFs.BUCKET, "after/", options(variables), S3Timeouts.DEFAULTS, new LoggedLines())) {
            objects.create("f/1", new byte[0]);
            objects.create("f/2", new byte[0]);

            assertThat(objects.listAfter("f", "1")).containsOnlyKeys("2");
            assertThat(objects.listAfter("f", "2")).isEmpty();
        }
    }

    @Test
    void list_goesBeyondOnePage() throws IOException {
        try (ObjectStore objects = location("").openToWrite(options(variables))) {
            for (int i = 0; i < 1001; i++) {
                objects.create("many/" + i, new byte[0]);
            }
            objects.create("many-more/0", new byte[0]);

            assertThat(objects.list("many")).hasSize(1001);
        }
    }

    @Test
    void refusals_nameTheBucketAndTheReason() throws IOException {
        Map<String, String> wrong = new HashMap<>(variables);
        wrong.put("AWS_SECRET_ACCESS_KEY", "wrong");
        try (ObjectStore objects = location("/p").openToWrite(options(wrong))) {
            assertThatThrownBy(() -> objects.create("f/x", new byte[1]))
                    .isInstanceOf(BucketException.class)
                    .hasMessageContainingAll("s3://backups/p at http://127.0.0.1", "SignatureDoesNotMatch");
        }
        assertThatThrownBy(() -> location("/empty").openBackup(options(variables), Optional.empty()))
                .hasMessageContaining("holds no backup");
    }

    @Test
    void backups_areTaken_pruned_andRestored(@TempDir Path directory) throws IOException {
        byte[] value = new byte[9 << 20];
        new Random(1).nextBytes(value);
        try (Store store = Store.open(directory.resolve("data"), OPTIONS);
                ObjectStore objects = location("/store").openToWrite(options(variables))) {
            store.put(Key.of("long"), value);
            backUp(store, objects);
            store.put("later", "yes");
            backUp(store, objects);
            assertThat(objects.list("backups")).containsOnlyKeys("0000000002");
        }

        try (BackupLocation.OpenBackup backup =
                location("/store/backups/0000000002").openBackup(options(variables), Optional.empty())) {
            StoreRestore.restore(
                    FinishedBackup.on(backup.disk()), directory.resolve("back"), OptionalLong.empty(), _ -> {});
        }

        try (Store back = Store.open(directory.resolve("back"), OPTIONS)) {
            assertThat(back.get("long").orElseThrow().value().bytes()).isEqualTo(value);
            assertThat(back.get("later")).isPresent();
        }
    }

    private static void backUp(Store store, ObjectStore objects) throws IOException {
        RepositoryUpload upload = new BackupRepository(objects).upload("test", Clock.system());
        try (BackupSource source = new BackupSource(store.core().image(), upload.held())) {
            for (Optional<BackupPart> part = source.next(); part.isPresent(); part = source.next()) {
                upload.accept(part.get());
            }
        }
        upload.publish(() -> {}).prune(1);
    }
}
