package dev.longboat.engine;

import dev.longboat.api.Key;
import dev.longboat.api.StoreLockedException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.DiskFullException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.WriteMode;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Tries the embedded store and its disk on Windows, where `make test` does not run. It needs only
/// the product's jars. It takes an empty directory, or `--full` and one with less than 8 MiB free.
final class WindowsFileSteps {
    private static final int KEYS = 1_000;

    private WindowsFileSteps() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("--full")) {
            fullDisk(LinuxDisk.at(Path.of(arguments[1])));
            return;
        }
        Path root = Files.createDirectories(Path.of(arguments[0], "día a día", "long".repeat(60)));
        heldFiles(root.resolve("held"));
        openFiles(root.resolve("open"));
        scannedStore(root.resolve("store"), root.resolve("checkpoint"));
        sharedParent(Path.of(arguments[0], "shared"));
        try (Store store = Store.open(Path.of(arguments[0], "Acme Inc.", "data"), StoreOptions.tiny())) {
            store.put("a folder", "may end in a dot");
        }
        System.out.println("the files behave");
    }

    /// A `RandomAccessFile` lets nobody delete or rename its file, as a virus scanner may.
    private static void heldFiles(Path root) throws IOException {
        LinuxDisk disk = disk(root, "a", "b", "c");
        holdBriefly(new RandomAccessFile(root.resolve("a").toFile(), "r"));
        disk.delete("a");
        holdBriefly(new RandomAccessFile(root.resolve("b").toFile(), "r"));
        disk.rename("b", "a");
        holdBriefly(FileChannel.open(root.resolve("c")));
        disk.rename("a", "c");
        check(disk.list("").equals(List.of("c")), "a held file is deleted");
        check(Files.readString(root.resolve("c")).equals("b"), "a held file is renamed");
    }

    private static void openFiles(Path root) throws IOException {
        LinuxDisk disk = disk(root, "damaged", "sound");
        try (DiskFile reader = disk.openToRead("damaged")) {
            disk.replaceByCopy("damaged", "sound");
            check(reader.size() == "sound".length(), "a reader goes on with the copy");
            disk.link("damaged", "link");
            check(disk.linkCount("link") == 2, "links are counted");
            disk.delete("damaged");
            reader.readFully(ByteBuffer.allocate("sound".length()), 0);
        }
        try {
            disk.exists("..\\outside");
            check(false, "a backslash is refused");
        } catch (IllegalArgumentException _) {
            // No name leads out of the root.
        }
    }

    /// Writes through flushes and merges, while another thread keeps opening every file.
    private static void scannedStore(Path data, Path checkpoint) throws Exception {
        StoreOptions options =
                StoreOptions.tiny().toBuilder().memtableRowsMax(100).build();
        try (Store store = Store.open(data, options)) {
            CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
                for (int i = 0; i < KEYS; i++) {
                    store.put(Key.of("k" + i), value(i));
                }
            });
            while (!writes.isDone()) {
                scan(data);
            }
            writes.join();
            store.checkpoint(checkpoint);
            check(
                    Files.readString(data.resolve("LOCK"))
                            .contains("" + ProcessHandle.current().pid()),
                    "LOCK is read");
            try (Store _ = Store.open(data, options)) {
                check(false, "a second owner is refused");
            } catch (StoreLockedException _) {
                // The first keeps the directory.
            }
        }
        for (Path place : List.of(data, checkpoint)) {
            try (Store store = Store.open(place, options)) {
                for (int i = 0; i < KEYS; i++) {
                    check(
                            Arrays.equals(
                                    store.get(Key.of("k" + i))
                                            .orElseThrow()
                                            .value()
                                            .bytes(),
                                    value(i)),
                            "k" + i);
                }
            }
        }
        checkPrivate(data.resolve("IDENTITY"));
    }

    /// Rights that a folder gets later are passed down to all files that are not protected.
    private static void sharedParent(Path parent) throws Exception {
        LinuxDisk disk = LinuxDisk.at(Files.createDirectory(parent));
        disk.createDirectory("directory");
        disk.create("file", WriteMode.BUFFERED).close();
        String users = "*S-1-5-32-545:(OI)(CI)R";
        Process icacls = new ProcessBuilder("icacls", parent.toString(), "/grant", users)
                .inheritIO()
                .start();
        check(icacls.waitFor() == 0, "the folder is shared");
        checkPrivate(parent.resolve("directory"));
        checkPrivate(parent.resolve("file"));
    }

    private static void checkPrivate(Path file) throws IOException {
        // Wine adds the system to every list.
        check(
                Files.getFileAttributeView(file, AclFileAttributeView.class).getAcl().stream()
                        .map(entry -> entry.principal().getName())
                        .allMatch(name -> name.endsWith(System.getProperty("user.name")) || name.endsWith("SYSTEM")),
                "the files are private");
    }

    private static void scan(Path directory) throws InterruptedException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (RandomAccessFile _ = new RandomAccessFile(file.toFile(), "r")) {
                    Thread.sleep(5); // The time for which a scanner holds a file.
                }
            }
        } catch (IOException | UncheckedIOException _) {
            // The store has deleted a file meanwhile.
        }
    }

    private static void fullDisk(Disk disk) throws IOException {
        try (DiskFile file = disk.create("filler", WriteMode.BUFFERED)) {
            file.writeFully(ByteBuffer.allocate(8 << 20), 0);
            check(false, "a write to a full disk fails");
        } catch (DiskFullException e) {
            System.out.println("recognized as a full disk: " + e.getMessage());
        }
    }

    /// Returns a disk with files that hold their own names.
    private static LinuxDisk disk(Path root, String... names) throws IOException {
        LinuxDisk disk = LinuxDisk.at(root);
        disk.createRoot();
        for (String name : names) {
            Files.writeString(root.resolve(name), name);
        }
        return disk;
    }

    private static void holdBriefly(Closeable handle) {
        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS).execute(() -> {
            try {
                handle.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static byte[] value(int index) {
        return ("value " + index + ";").repeat(1 + index % 40).getBytes(StandardCharsets.US_ASCII);
    }

    private static void check(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError("not so: " + what);
        }
    }
}
