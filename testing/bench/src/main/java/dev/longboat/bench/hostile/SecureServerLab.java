package dev.longboat.bench.hostile;

import dev.longboat.bench.checking.Lab;
import dev.longboat.bench.checking.Trial;
import dev.longboat.rig.Child;
import dev.longboat.rig.Network;
import dev.longboat.rig.Network.Machine;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import dev.longboat.rig.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;

/// A server that was started with `--secure`, and two other machines. One logs in by the line that
/// the start screen shows. The other has no credentials, and must get nothing. Everything that goes
/// over the network is recorded, and nothing secret may be in it. Confined to the main thread.
public final class SecureServerLab extends Lab {

    private static final String KEY = "harbour/secret-key";
    private static final String VALUE = "a value that nobody reads along";

    /// What a client without TLS sends first. The recording is complete only if this is in it.
    private static final String GREETING = "PRI * HTTP/2.0";

    /// A key that the stranger sends in plaintext.
    private static final String GUESS = "harbour/guess";

    private final Volume volume;

    public SecureServerLab(Volume volume, Trial trial) {
        super(trial);
        this.volume = volume;
    }

    /// Says what this machine lacks for this; empty when it has everything.
    public static Optional<String> missing() {
        return Network.missing().or(() -> Tool.missing("tcpdump"));
    }

    public void run() throws IOException, InterruptedException {
        volume.renew();
        findings.count("stores", 1);
        findings.round();
        Path recording = volume.directory().resolve("recording");
        try (Network network = new Network()) {
            Machine home = network.add();
            String tcpdump = Tool.find("tcpdump").orElseThrow().toString();
            List<String> record = List.of(tcpdump, "-i", Network.SWITCH, "-U", "-Z", "root", "-w", "" + recording);
            List<String> serve = List.of(
                    ServerSettings.ours().toString(),
                    "--secure",
                    "--listen=" + home.address(),
                    "--memory=64MiB",
                    "--data=" + volume.data());
            Path screen = volume.settings().log();
            try (Child listener =
                            new Child(network.middle().command(record), Map.of(), screen.resolveSibling("tcpdump"));
                    Child server = new Child(home.command(serve), Map.of(), screen)) {
                listener.awaitLog("listening on");
                server.awaitLog("ready on");
                MatchResult login = server.awaitLog("lbclient login (longboat://\\S+) --ca-fingerprint (\\S+)");
                String file = server.awaitLog("The password of the user root is in (.+)")
                        .group(1);
                String password = Files.readString(Path.of(file)).strip();
                logIn(network.add(), login, password);
                pry(network.add(), login.group(1));
                listener.stop(0);
                String heard = Files.readString(recording, StandardCharsets.ISO_8859_1);
                tally.compared(heard.contains(GREETING), () -> "the recording lacks what was sent in plaintext");
                List.of(KEY, VALUE, password)
                        .forEach(secret -> tally.compared(
                                !heard.contains(secret), () -> "'" + secret + "' was sent in plaintext"));
                findings.count("bytes recorded", heard.length());
            }
        }
    }

    /// Logs in from another machine, writes a value there, and reads it.
    private void logIn(Machine machine, MatchResult login, String password) throws IOException {
        Path home = Files.createDirectories(volume.directory().resolve("client"));
        Path file = Files.writeString(home.resolve("password"), password);
        Map<String, String> settings = Map.of("XDG_CONFIG_HOME", home.toString());
        String line = "login %s --ca-fingerprint %s --password-file=%s".formatted(login.group(1), login.group(2), file);
        ask(machine, settings, List.of(line.split(" ", 5)));
        ask(machine, settings, List.of("set", KEY, VALUE));
        String read = ask(machine, settings, List.of("get", KEY));
        tally.acknowledged(1);
        tally.compared(read.contains(VALUE), () -> "the other machine read " + read);
    }

    /// Asks from a machine without credentials: once in plaintext, and once with the certificate of
    /// the authority, which everybody may have.
    private void pry(Machine machine, String address) {
        String url = address.replace("root@", "");
        String authority = volume.data().resolve("tls/authority.crt").toString();
        pry(machine, Map.of("LONGBOAT_URL", url), GUESS);
        pry(machine, Map.of("LONGBOAT_URL", url, "LONGBOAT_CA", authority), KEY);
    }

    private void pry(Machine machine, Map<String, String> settings, String key) {
        List<List<String>> questions = List.of(
                List.of("get", key),
                List.of("keys", "--count"),
                List.of("history", key),
                List.of("stat"),
                List.of("tree"),
                List.of("timeline"),
                List.of("set", key, "mine"));
        for (List<String> question : questions) {
            try {
                String answer = ask(machine, settings, question);
                tally.compared(false, () -> "an unauthenticated client asked " + question + " and got " + answer);
            } catch (IOException refusal) {
                tally.refused();
                tally.compared(
                        !String.valueOf(refusal.getMessage()).contains(VALUE),
                        () -> "an unauthenticated client asked " + question + " and was refused with the value");
            }
        }
    }

    private static String ask(Machine machine, Map<String, String> settings, List<String> words) throws IOException {
        List<String> command = new ArrayList<>(List.of("env"));
        settings.forEach((name, value) -> command.add(name + "=" + value));
        command.add(ServerSettings.ours().resolveSibling("lbclient").toString());
        command.addAll(words);
        return new Tool(machine.command(command)).run();
    }
}
