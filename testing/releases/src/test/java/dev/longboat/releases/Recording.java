package dev.longboat.releases;

import dev.longboat.testkit.Effort;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Files that a release wrote, and what it read back from them. Immutable.
record Recording(String release, String name) {
    /// The release whose stores have the older format.
    static final String OLDER = "748e4b7";

    /// Every release from the oldest on, with the SHA-256 of its `SHA256SUMS`.
    static final Map<String, String> RELEASES = inOrder(
            OLDER,
            "2b9c329f5ce48d4b2974ba84b6c1029d384de615d02c3f169680fba577c078fb",
            "241a98a9",
            "33ff1331cd8e164a251dc586c93c23f5662d52578d6c6235dc5e33237d225f4c",
            "aa32113c",
            "6cc71f7dc3f668de02624ed52bae93b8905d2f6cce9ac39ec27c583fb57b7b70",
            "17e09a54",
            "77afe6f3aa3b11ba10d58509720a2114db1ec463f7e2ee18f1be07758bf7b475",
            "91d0823c",
            "4f2725c0cfc96e9d2f69ceb9d94bba9792fb139cc77ff2172d6455a05423ce4f",
            "91a0c668",
            "e8ba82b985ace8a6f258c508a9bbcd8c549151f1ef72c12ed398761796df3141",
            "7b33b3b1",
            "1e62cc0d278a8ed78757d820f4cf99d9f1c9215b6cc3974d3449980a6c01f339");

    private static Map<String, String> inOrder(String... releasesAndSums) {
        Map<String, String> sums = new LinkedHashMap<>();
        for (int i = 0; i < releasesAndSums.length; i += 2) {
            sums.put(releasesAndSums[i], releasesAndSums[i + 1]);
        }
        return Collections.unmodifiableMap(sums);
    }

    /// Returns the recordings of all releases.
    static Stream<Recording> all() {
        return RELEASES.keySet().stream()
                .flatMap(release -> lines(directory(release).resolve("SHA256SUMS")).stream()
                        .filter(line -> line.endsWith(".zip"))
                        .map(line -> new Recording(release, line.replaceAll(".* |\\.zip$", ""))));
    }

    /// Returns the recordings whose names match a regular expression.
    static Stream<Recording> named(String pattern) {
        return all().filter(recording -> recording.name().matches(pattern));
    }

    /// Like [#named], for a test that starts processes. Except in the long tier, it takes only the
    /// oldest and the newest recording of each name, so that the gate does not grow with each
    /// release.
    static Stream<Recording> sampled(String pattern) {
        if (Effort.isLong()) {
            return named(pattern);
        }
        return named(pattern)
                .collect(Collectors.groupingBy(Recording::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> Stream.of(same.getFirst(), same.getLast()).distinct());
    }

    /// Returns the directory with the recordings of a release.
    static Path directory(String release) {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("mvnw"))) {
            root = root.resolve("..").normalize();
        }
        return root.resolve("testing/testdata/releases").resolve(release);
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    /// The lines that the release read back.
    List<String> text() {
        return lines(directory(release).resolve(name + ".txt"));
    }

    /// Unpacks the files into a directory, and returns it.
    Path unpack(Path target) throws IOException {
        forEachFile((path, bytes) -> {
            Files.createDirectories(target.resolve(path).resolve("..").normalize());
            Files.write(target.resolve(path), bytes);
        });
        return target;
    }

    /// Returns a simulated disk whose root is the one directory of this recording.
    SimDisk disk() throws IOException {
        SimDisk disk = new SimDisk();
        forEachFile((path, bytes) -> disk.atRest().put(path.substring(path.indexOf('/') + 1), bytes));
        return disk;
    }

    private interface FileVisitor {
        void file(String path, byte[] bytes) throws IOException;
    }

    private void forEachFile(FileVisitor visitor) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(directory(release).resolve(name + ".zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    visitor.file(entry.getName(), zip.readAllBytes());
                }
            }
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return release + "/" + name;
    }
}
