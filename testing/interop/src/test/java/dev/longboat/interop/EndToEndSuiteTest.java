package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.interop.GoTestOutput.Result;
import dev.longboat.rig.Child;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Runs the end-to-end tests of etcd 3.4.23, which drive `etcdctl`, through `scripts/test/as-etcd`.
///
/// Those that cannot pass are listed with their reasons in `cannot-pass-on-longboat.properties`.
/// They run too and must fail, so that the list stays true. `-Dlongboat.e2e=REGEX` selects tests.
final class EndToEndSuiteTest {
    private static final int TESTS = 171;
    private static final Duration TEST_MAX = Duration.ofMinutes(5);

    /// This test must hash 100 passwords within a minute, so no other one runs beside it.
    private static final String ALONE = "TestCtlV3AuthCertCNWithWithConcurrentOperation";

    private final Path program = Installed.tool("e2e.test", "etcd-tests");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void etcdsOwnTests_exceptThoseListed_pass() throws IOException {
        List<String> all =
                Program.of(program).run("-test.list=^TestCtlV3").lines().toList();
        Map<String, String> listed = cannotPass();
        assertThat(all).hasSize(TESTS).contains(ALONE).containsAll(listed.keySet());
        String selection = System.getProperty("longboat.e2e", ".*");
        List<String> selected =
                all.stream().filter(name -> name.matches(selection)).toList();
        List<Path> links = linkPrograms();

        List<String> failed = new ArrayList<>(selected.parallelStream()
                .filter(name -> !name.equals(ALONE) && !passes(name))
                .toList());
        if (selected.contains(ALONE) && !passes(ALONE)) {
            failed.add(ALONE);
        }

        for (String name : failed) {
            System.out.println(name + " fails: " + listed.getOrDefault(name, "NOT LISTED, see " + log(name)));
        }
        System.out.printf(
                "etcd's end-to-end tests: %d of %d pass.%n", selected.size() - failed.size(), selected.size());
        for (Path link : links) {
            Files.delete(link);
        }
        assertThat(selected).isNotEmpty();
        assertThat(failed)
                .containsExactlyInAnyOrderElementsOf(
                        selected.stream().filter(listed::containsKey).toList());
    }

    private Map<String, String> cannotPass() throws IOException {
        String file = "/cannot-pass-on-" + Product.underTest().name().toLowerCase(Locale.ROOT) + ".properties";
        Properties lines = new Properties();
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(file), file)) {
            lines.load(in);
        }
        Map<String, String> reasons = new TreeMap<>();
        lines.stringPropertyNames().forEach(name -> reasons.put(name, lines.getProperty(name)));
        assertThat(reasons).doesNotContainValue("");
        return reasons;
    }

    /// Links what the tests look for: the programs, and their certificates in `../../integration`.
    private List<Path> linkPrograms() throws IOException {
        Path server = Product.underTest() == Product.ETCD
                ? program.resolveSibling("etcd")
                : Path.of(Program.script("test/as-etcd").words().getFirst());
        return List.of(
                Files.createSymbolicLink(directory.resolve("etcd"), server),
                Files.createSymbolicLink(directory.resolve("etcdctl"), program.resolveSibling("etcdctl")),
                Files.createSymbolicLink(directory.resolve("integration"), program.resolveSibling("../integration")));
    }

    private boolean passes(String name) {
        try {
            return run(name).results().get(name) == Result.PASS;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted in " + name, e);
        }
    }

    /// Runs one test. Its ports are fixed and a failure may leave servers behind, so it gets
    /// namespaces of its own for both.
    private GoTestOutput run(String name) throws IOException, InterruptedException {
        Path own = Files.createDirectories(directory.resolve("tests").resolve(name));
        Program test = Program.script("isolated")
                .with("unshare", "--pid", "--mount-proc", "--kill-child")
                .with("env", "--chdir=" + own, "TMPDIR=" + own, "EXPECT_DEBUG=1")
                .with(program.toString(), "-bin-dir=" + directory, "-test.v", "-test.run=^" + name + "$");
        try (Child running = test.start(log(name))) {
            running.awaitEnd(TEST_MAX);
        }
        return new GoTestOutput(new String(Files.readAllBytes(log(name)), StandardCharsets.UTF_8));
    }

    private Path log(String name) {
        return directory.resolve(name + ".log");
    }
}
