package dev.longboat.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Key;
import dev.longboat.backup.internal.BackupSource;
import dev.longboat.backup.internal.Image;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.SyncKind;
import dev.longboat.engine.internal.compaction.SegmentCollector;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests that an image has all its files (E4) when it is taken while segments leave the journal:
/// their edit of the manifest is on its way to the disk, and everybody still sees them listed.
final class ImageWhileWritingTest {
    private static final int KEYS = 60;

    private final AtomicReference<@Nullable CompletableFuture<Image>> taken = new AtomicReference<>();
    private final CompletableFuture<Store> store = new CompletableFuture<>();

    private final DelegatingDisk disk = new DelegatingDisk(new SimDisk()) {
        @Override
        protected DiskFile written(DiskFile file) {
            return !file.name().startsWith("manifest/")
                    ? file
                    : new DelegatingFile(file) {
                        @Override
                        public void sync(SyncKind kind) throws IOException {
                            if (taken.get() == null && isOfCollector()) {
                                takeImage();
                            }
                            super.sync(kind);
                        }
                    };
        }
    };

    private static boolean isOfCollector() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().equals(SegmentCollector.class.getName())));
    }

    /// Another thread asks for an image just now. It gets one at once, or, as it should, when the
    /// edit is on the disk.
    private void takeImage() throws IOException {
        CompletableFuture<Image> image =
                CompletableFuture.supplyAsync(() -> store.join().core().image());
        taken.set(image);
        try {
            image.get(300, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            // It waits.
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException(e);
        }
    }

    @Test
    void imageThatIsTakenWhileSegmentsLeave_hasAllItsFiles() {
        try (Store open =
                Store.open(new StorePorts(disk, new SimClock(), new SimRandomness(7), false), StorePinsTest.OPTIONS)) {
            store.complete(open);
            for (int i = 0; taken.get() == null; i++) {
                open.put(Key.of("key" + i % KEYS), new byte[6000]);
            }
            try (BackupSource source = new BackupSource(taken.get().join(), List.of())) {
                int parts = 0;
                while (source.next().isPresent()) {
                    parts++;
                }
                assertThat(parts).isPositive();
            }
        }
    }
}
