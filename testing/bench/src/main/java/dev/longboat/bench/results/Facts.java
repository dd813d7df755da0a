package dev.longboat.bench.results;

import dev.longboat.bench.load.Bytes;
import dev.longboat.bench.systems.Contestant;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The facts that a reader needs to judge the figures: the machine and how busy it was, the commit,
/// the settings. They are kept beside the figures, as text of names and values. Immutable; holds no
/// state.
public final class Facts {
    private static final String FILE = "facts.properties";
    private static final String RESULTS = "testing/bench/results";

    private Facts() {}

    /// Keeps the facts of the experiment that has just ended, beside those of others.
    ///
    /// @param extent how much was measured, such as `3 slices of 0.7 s`
    public static void write(Results results, String experiment, String extent, List<Contestant> contestants)
            throws IOException {
        Map<String, String> facts = read(results.directory());
        facts.put("date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        facts.put("commit", commit());
        facts.put("machine", machine());
        facts.put(
                "system",
                System.getProperty("os.name") + " " + System.getProperty("os.version") + ", results on "
                        + Files.getFileStore(results.directory()).type() + ", data on "
                        + Files.getFileStore(Scratch.parent()).type());
        facts.put("java", System.getProperty("java.vendor") + " " + System.getProperty("java.vm.version"));
        facts.put(
                "capabilities in " + experiment,
                first("/proc/self/status", "CapEff").replaceFirst(".*\\s", ""));
        facts.put("measured, " + experiment, extent);
        facts.put("load average after " + experiment, first("/proc/loadavg", ""));
        contestants.forEach(contestant -> facts.put(
                "settings " + contestant.product().name(),
                contestant.product().settings().get()));
        StringBuilder text = new StringBuilder();
        facts.forEach(
                (name, value) -> text.append(name.replace(" ", "\\ ") + " = " + value.replace("\\", "\\\\") + "\n"));
        Files.writeString(results.directory().resolve(FILE), text);
    }

    /// Returns the facts beside the figures in a directory, by name; empty when there are none.
    public static Map<String, String> read(Path directory) throws IOException {
        Map<String, String> facts = new TreeMap<>();
        Path file = directory.resolve(FILE);
        if (Files.exists(file)) {
            Properties properties = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
            properties.forEach((name, value) -> facts.put(name.toString(), value.toString()));
        }
        return facts;
    }

    private static String commit() {
        String home = System.getProperty("longboat.home", ".");
        String commit = Tool.of("git", "-C", home, "rev-parse", "--short", "HEAD")
                .firstLine()
                .orElse("unknown");
        // The report itself rewrites the pages and the committed results.
        boolean changed = Tool.of("git", "-C", home, "diff", "--name-only", "HEAD", "--", ":!*.md", ":!" + RESULTS)
                .firstLine()
                .isPresent();
        return changed ? commit + ", with changes" : commit;
    }

    private static String machine() throws IOException {
        String processor = first("/proc/cpuinfo", "model name").replaceFirst(".*:\\s*", "");
        long memoryKib = Long.parseLong(first("/proc/meminfo", "MemTotal").replaceAll("\\D", ""));
        return Runtime.getRuntime().availableProcessors() + " processors (" + processor + "), "
                + Bytes.text(memoryKib << 10) + " of memory";
    }

    private static String first(String file, String start) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of(file))) {
            return lines.filter(line -> line.startsWith(start)).findFirst().orElse("0");
        }
    }
}
