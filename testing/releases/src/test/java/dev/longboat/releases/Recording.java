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
            "e8fb961de56f0cec75997025629dbf39f3476708668421d55beabb00ce93916c",
            "241a98a9",
            "3bc51ba1d75341c7ae8ebe1ce944442f7a5eab7ec2823b8a6c5ed9812d4bb5b9",
            "aa32113c",
            "47d3d7899a5201ec989bd39837ff4175c49bbfe8df1f5b4092adffa96158f99e",
            "17e09a54",
            "177cc50607de794054d107ce6eeaa76016477e1a69ae376072adb0add0d73e8e",
            "91d0823c",
            "36336dc8c781bb3921f55735f35c49dd1fa386eed1ba43bc5e0c4adb3de19914",
            "91a0c668",
            "a64d554369d8859772a6812f3d8fafb22babc4433e31810f2c2a9c85bb124dc5",
            "7b33b3b1",
            "0a80ec0f851499e33d25e25f49152d5b97515fed0854e42fdddbb373dd4a8b86",
            "711ce9f55",
            "965c2587a0471936331bfb1ce9fc2fe0803ed151337401418ef808586a2069d0");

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
