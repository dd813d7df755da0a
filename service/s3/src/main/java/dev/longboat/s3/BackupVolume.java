package dev.longboat.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.BackupException;
import dev.longboat.disk.internal.Platform;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Tells whether the volume of a directory for backups is mounted. Otherwise an initialisation
/// or a manual backup would go to the disk below it. Safe for concurrent use.
///
/// A volume is expected where `/etc/fstab` or a mount unit of systemd has one, and where an earlier
/// check has seen one. A system without `/proc` is not checked.
final class BackupVolume {
    private static final Pattern FSTAB_LINE = Pattern.compile("(?m)^\\h*([^#\\s]\\S*)\\h+(/\\S*)");
    private static final Pattern WHAT = Pattern.compile("(?m)^What\\h*=\\h*(/.*\\S)");
    private static final Pattern WHERE = Pattern.compile("(?m)^Where\\h*=\\h*(/.*\\S)");
    private static final Pattern OCTAL = Pattern.compile("\\\\([01][0-7]{2})");

    private final Path directory;
    private final Path system;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /// @param system the directory that has `etc` and `proc`
    BackupVolume(Path directory, Path system) {
        this.directory = directory.toAbsolutePath().normalize();
        this.system = system;
    }

    /// @throws BackupException when a volume above the directory is expected, and is not mounted
    void requireMounted() throws IOException {
        Path real = resolved(directory);
        List<String> mounted = Mount.volumePoints(read(system.resolve("proc/self/mountinfo"))).stream()
                .map(BackupVolume::unescaped)
                .toList();
        if (mounted.isEmpty()) {
            return;
        }
        mounted.stream().filter(point -> isBelow(real, point)).forEach(seen::add);
        for (Map.Entry<String, String> expected : expected().entrySet()) {
            String point = expected.getKey();
            if ((isBelow(directory, point) || isBelow(real, point))
                    && !mounted.contains(resolved(Path.of(point)).toString())) {
                throw new BackupException("the volume of " + directory + " is not mounted: mount " + point
                        + ". If it is gone permanently, " + expected.getValue());
            }
        }
    }

    /// Returns the mount points, each with the way to make it no longer expected. A directory that
    /// is to be bound onto itself is left out.
    private Map<String, String> expected() {
        Map<String, String> expected = new TreeMap<>();
        seen.forEach(point -> expected.put(point, "start this program again"));
        Path table = system.resolve("etc/fstab");
        FSTAB_LINE
                .matcher(read(table))
                .results()
                .filter(line -> !line.group(1).equals(line.group(2)))
                .map(line -> unescaped(line.group(2)))
                .forEach(point -> expected.put(point, "remove it from " + table));
        try (DirectoryStream<Path> units = Files.newDirectoryStream(system.resolve("etc/systemd/system"), "*.mount")) {
            for (Path unit : units) {
                paths(unit, WHERE).stream()
                        .filter(point -> !paths(unit, WHAT).contains(point))
                        .forEach(point -> expected.put(point, "remove " + unit));
            }
        } catch (IOException _) {
            // This system has no systemd.
        }
        expected.remove("/"); // A chroot does not list it as mounted.
        return expected;
    }

    /// Compares texts, because the locale may not allow the name of some other volume as a path.
    private static boolean isBelow(Path path, String point) {
        return (path + "/").startsWith(point.endsWith("/") ? point : point + "/");
    }

    private static List<String> paths(Path unit, Pattern line) {
        return line.matcher(read(unit))
                .results()
                .map(found -> unescaped(found.group(1)))
                .toList();
    }

    /// Returns an empty text if the file cannot be read.
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    private static String unescaped(String field) {
        return OCTAL.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /// Follows links as far as the path exists. The look into it wakes an automounter.
    private static Path resolved(Path path) throws IOException {
        Path parent = path.getParent();
        return parent == null || Files.exists(path.resolve("."))
                ? path.toRealPath()
                : resolved(parent).resolve(path.getFileName());
    }

    /// Whether the directory is, or would be made, on the file system of an existing path.
    boolean isShared(Path other) {
        try {
            Path existing = directory;
            while (Files.notExists(existing) && existing.getParent() != null) { // A drive may be missing.
                existing = existing.resolve("..").normalize();
            }
            Platform platform = Platform.here();
            return platform.numbersOf(existing).device()
                    == platform.numbersOf(other).device();
        } catch (IOException _) {
            return false; // The first backup reports it.
        }
    }
}
