package dev.longboat.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// D4, with real processes: there is one owner at a time, whatever a second one in this process or
/// another tries, and the directory is free as soon as the owner ends.
final class ProcessLocksTest {
    @TempDir
    Path temporary;

    private Path root = Path.of("");

    @BeforeEach
    void findRoot() throws IOException {
        root = temporary.toRealPath();
    }

    @Test
    void directory_heldByAnotherProcess_isRefusedUntilThatDies() throws Exception {
        try (LockProbe other = LockProbe.start(root)) {
            String store = other.answer();
            assertThat(store).startsWith("opened ");
            assertThatThrownBy(() -> DataDirectory.open(root))
                    .isInstanceOf(LockedException.class)
                    .hasMessage(root.resolve("LOCK") + " is held by process " + other.pid()
                            + ": stop it, or use another directory");
            other.kill();
            try (DataDirectory ours = DataDirectory.open(root)) {
                assertThat(store).isEqualTo("opened " + ours.identity().store());
            }
        }
    }

    @Test
    void directory_whoseLastOwnerHadTheIdOfOneOfOurThreads_opens() throws Exception {
        DataDirectory.open(root).close();
        Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
        Files.writeString(root.resolve("LOCK"), thread + "\n");
        try (DataDirectory _ = DataDirectory.open(root)) {
            assertThat(Files.readString(root.resolve("LOCK")))
                    .isEqualTo(ProcessHandle.current().pid() + "\n")
                    .isNotEqualTo(thread + "\n");
        }
    }

    @Test
    @Tag("ci")
    void directory_heldHere_isRefusedToAnotherProcess_evenAfterASecondTryHere() throws Exception {
        try (DataDirectory _ = DataDirectory.open(root)) {
            assertThatThrownBy(() -> DataDirectory.open(root)).isInstanceOf(LockedException.class);
            Path alias = Files.createSymbolicLink(temporary.resolve("alias"), root);
            assertThatThrownBy(() -> DataDirectory.open(alias)).isInstanceOf(LockedException.class);
            try (LockProbe other = LockProbe.start(root)) {
                assertThat(other.answer())
                        .isEqualTo("LockedException %s is held by process %d: stop it, or use another directory"
                                .formatted(
                                        root.resolve("LOCK"),
                                        ProcessHandle.current().pid()));
            }
        }
        try (LockProbe other = LockProbe.start(root)) {
            assertThat(other.answer()).startsWith("opened ");
        }
    }

    @Test
    void directory_whoseOwnerReadsItsLockFile_isRefusedToAnotherProcess() throws Exception {
        try (DataDirectory _ = DataDirectory.open(root);
                LockProbe other = LockProbe.start(root)) {
            CompletableFuture<String> answer = CompletableFuture.supplyAsync(other::answer);
            while (!answer.isDone()) {
                assertThat(Files.readString(root.resolve("LOCK")))
                        .isEqualTo(ProcessHandle.current().pid() + "\n");
            }
            assertThat(answer.get()).startsWith("LockedException");
        }
    }

    @Test
    void recordLock_droppedByARead_isTakenAgain() throws Exception {
        try (DataDirectory _ = DataDirectory.open(root)) {
            var _ = Files.readAllBytes(root.resolve("LOCK"));
            String answer = "locked";
            for (int tries = 0; tries < 20 && answer.equals("locked"); tries++) {
                try (LockProbe release = LockProbe.start(LockProbe.RecordLock.class, root)) {
                    answer = release.answer();
                }
            }
            assertThat(answer).isEqualTo("refused");
        }
    }

    @Test
    void recordLock_ofAnEarlierRelease_keepsOwnersAndReadersOut() throws Exception {
        DataDirectory.open(root).close();
        try (LockProbe release = LockProbe.start(LockProbe.RecordLock.class, root)) {
            assertThat(release.answer()).isEqualTo("locked");
            assertThatThrownBy(() -> DataDirectory.open(root)).isInstanceOf(LockedException.class);
            assertThatThrownBy(() -> LinuxDisk.at(root).lockToRead("LOCK")).isInstanceOf(LockedException.class);
        }
    }

    @Test
    void directory_thatNobodyRefersTo_staysLocked_evenAfterATryByAnotherClassLoader() throws Exception {
        var _ = DataDirectory.open(root);
        URL classes = LinuxDisk.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
            Method open = loader.loadClass(DataDirectory.class.getName()).getMethod("open", Path.class);
            assertThatThrownBy(() -> open.invoke(null, root)).cause().hasMessageContaining("this very process");
        }
        System.gc();
        try (LockProbe release = LockProbe.start(LockProbe.RecordLock.class, root)) {
            assertThat(release.answer()).isEqualTo("refused");
        }
    }

    @Test
    void copy_ofADirectoryThatIsOpen_isFree() throws Exception {
        Path original = Files.createDirectory(root.resolve("original"));
        Path copy = Files.createDirectory(root.resolve("copy"));
        try (LockProbe other = LockProbe.start(original)) {
            String store = other.answer();
            Files.copy(original.resolve("LOCK"), copy.resolve("LOCK"));
            Files.copy(original.resolve("IDENTITY"), copy.resolve("IDENTITY"));
            try (DataDirectory copied = DataDirectory.open(copy)) {
                assertThat(store).isEqualTo("opened " + copied.identity().store());
            }
        }
    }

    @Test
    void lockToRead_writesNothing_andKeepsAnOwnerOut() throws Exception {
        DataDirectory.open(root).close();
        Path file = Files.writeString(root.resolve("LOCK"), "as it was");
        try (Closeable _ = LinuxDisk.at(root).lockToRead("LOCK");
                LockProbe other = LockProbe.start(root)) {
            assertThat(Descriptors.OWN.writeTo(file)).isFalse();
            assertThat(other.answer()).startsWith("LockedException");
        }
        assertThat(file).hasContent("as it was");
    }

    /// Another part of this process has locked the file without using the disk. Our attempt must
    /// not release its lock.
    @Test
    void file_lockedByOtherMeansHere_staysLocked() throws Exception {
        DataDirectory.open(root).close();
        try (FileChannel channel = FileChannel.open(root.resolve("LOCK"), StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            assertThatThrownBy(() -> LinuxDisk.at(root).lock("LOCK"))
                    .isInstanceOf(LockedException.class)
                    .hasMessageContaining("this very process");
            try (LockProbe other = LockProbe.start(root)) {
                assertThat(other.answer()).startsWith("LockedException");
            }
        }
    }

    @Test
    void lock_triedByManyThreadsAtOnce_hasOneOwner() throws Exception {
        LinuxDisk disk = LinuxDisk.at(root);
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (int round = 0; round < 50; round++) {
                Callable<Optional<Closeable>> attempt = () -> {
                    try {
                        return Optional.of(disk.lock("LOCK"));
                    } catch (LockedException _) {
                        return Optional.empty();
                    }
                };
                List<Future<Optional<Closeable>>> outcomes = threads.invokeAll(
                        IntStream.range(0, 8).mapToObj(_ -> attempt).toList());
                int owners = 0;
                for (Future<Optional<Closeable>> outcome : outcomes) {
                    if (outcome.get().isPresent()) {
                        owners++;
                        outcome.get().get().close();
                    }
                }
                assertThat(owners).as("round %d", round).isEqualTo(1);
            }
        }
    }

    @Test
    void lock_ofAnInterruptedThread_isTaken_andTheInterruptStays() throws IOException {
        Thread.currentThread().interrupt();
        Closeable lock = LinuxDisk.at(root).lock("LOCK");
        assertThat(Thread.interrupted()).isTrue();
        lock.close();
        lock.close();
        LinuxDisk.at(root).lock("LOCK").close();
    }
}
