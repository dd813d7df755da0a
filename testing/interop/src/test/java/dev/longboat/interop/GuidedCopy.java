package dev.longboat.interop;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Child;
import dev.longboat.rig.Ports;
import dev.longboat.testkit.HangTimeout;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;

/// The live copy that the first commands of `docs/kubernetes.md` set up. Only its places and ports
/// are others. Confined to one thread.
final class GuidedCopy implements Closeable {
    private final List<Integer> ports = Ports.free(2);
    private final Path directory;
    private final Server etcd;
    private final Program lbserver;
    private final Program lbclient;
    private Child process;

    /// Starts the server, and does not wait for it.
    GuidedCopy(Path directory, Server etcd, Path certificates) throws IOException {
        this.directory = directory;
        this.etcd = etcd;
        String command = Files.readString(Program.checkout().resolve("docs/kubernetes.md"))
                .replace("\\\n", "")
                .lines()
                .filter(line -> line.contains("lbserver --"))
                .findFirst()
                .orElseThrow()
                .replaceAll("^.*lbserver |\\s*[#&].*", "")
                .replaceFirst("--data \\S+", "--data " + directory.resolve("longboat"))
                .replaceFirst("etcd://\\S+", "etcd://127.0.0.1:" + etcd.port())
                .replaceFirst("--follow-certs \\S+", "--follow-certs " + certificates);
        this.lbserver = Program.ours("lbserver")
                .with(command.split(" +"))
                .with("--port=" + ports.getFirst(), "--http-port=" + ports.getLast());
        this.lbclient = Program.ours("lbclient")
                .withVariables(Map.of("XDG_CONFIG_HOME", directory.toString()))
                .with("--timeout=2m");
        this.process = lbserver.start(log());
    }

    private Path log() {
        return directory.resolve("longboat.log");
    }

    /// Waits until the server has printed something, and returns the first group of its pattern.
    private String printed(String pattern) {
        return waiting(pattern)
                .until(() -> Pattern.compile(pattern).matcher(Files.readString(log())), Matcher::find)
                .group(1);
    }

    private ConditionFactory waiting(String what) {
        return await(what)
                .atMost(HangTimeout.DURATION)
                .failFast("lbserver has ended; see " + log(), () -> !process.isAlive());
    }

    String password() throws IOException {
        return Files.readString(Path.of(printed("password of the user root is in (.+)\n")))
                .strip();
    }

    /// Waits until the server serves, and returns the arguments that it proposes for a login.
    private String loginCommand() {
        return printed("lbclient (login .*)\n");
    }

    void logIn() throws IOException {
        lbclient(loginCommand() + " --password-file=" + Files.writeString(directory.resolve("password"), password()));
    }

    /// Reads a key as a local user who trusts the server, and has not logged in.
    String readAsStranger(String key) throws IOException {
        return Program.ours("lbclient")
                .withVariables(Map.of(
                        "XDG_CONFIG_HOME",
                        directory.resolve("stranger").toString(),
                        "LONGBOAT_CA",
                        directory.resolve("longboat/tls/authority.crt").toString()))
                .run("--port=" + ports.getFirst(), "get", key);
    }

    String console() {
        return "https://localhost:" + ports.getLast() + "/";
    }

    String lbclient(String line) throws IOException {
        return lbclient.run(line.split(" "));
    }

    /// Waits until the copy has all that etcd has now.
    void awaitCopied() throws IOException {
        long revision = Migration.revision(etcd);
        Pattern following = Pattern.compile("stage=following revision=(\\d+)");
        waiting("the copy")
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> following.matcher(lbclient("get .longboat/import/checkpoint")),
                        found -> found.find() && Long.parseLong(found.group(1)) >= revision);
    }

    void kill() {
        process.kill();
    }

    /// Starts the server again, and waits until it has bridged a gap.
    void startAfterGap() throws IOException {
        process = lbserver.start(log());
        printed("(?s)has a gap.*(the copy is complete)");
    }

    @Override
    public void close() {
        process.close();
    }
}
