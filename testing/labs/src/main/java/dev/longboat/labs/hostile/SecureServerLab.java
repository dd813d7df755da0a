package dev.longboat.labs.hostile;

import dev.longboat.labs.checking.Tally;
import dev.longboat.labs.run.Findings;
import dev.longboat.labs.volumes.Volume;
import dev.longboat.rig.Child;
import dev.longboat.rig.Network;
import dev.longboat.rig.Network.Machine;
import dev.longboat.rig.ServerSettings;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A server that was started with `--secure`, and two other machines. One logs in by the line that
/// the start screen shows. The other has no credentials, and must get nothing. Everything that goes
/// over the network is recorded, and nothing secret may be in it. Confined to the main thread.
public final class SecureServerLab {
    private static final Duration START_MAX = Duration.ofSeconds(60);
    private static final Pattern LOGIN = Pattern.compile("lbclient login (longboat://\\S+) --ca-fingerprint (\\S+)");
    private static final Pattern PASSWORD = Pattern.compile("The password of the user root is in (.+)");

    private static final String KEY = "harbour/secret-key";
    private static final String VALUE = "a value that nobody reads along";

    /// What a client without TLS sends first. The recording is complete only if this is in it.
    private static final String GREETING = "PRI * HTTP/2.0";

    /// A key that the stranger sends in plaintext.
    private static final String GUESS = "harbour/guess";

    private final Volume volume;
    private final Findings findings = new Findings("Longboat");
    private final Tally tally = findings.tally();

    public SecureServerLab(Volume volume) {
        this.volume = volume;
    }

    /// Says what this machine lacks for this; empty when it has everything.
    public static Optional<String> missing() {
        return Network.missing().or(() -> Tool.missing("tcpdump"));
    }

    public Findings run() throws IOException, InterruptedException {
        volume.renew();
        findings.store();
        findings.round();
        Path recording = volume.log().resolveSibling("recording");
        try (Network network = new Network()) {
            Machine home = network.add();
            List<String> record = List.of(
                    Tool.find("tcpdump").orElseThrow().toString(),
                    "-i",
                    Network.SWITCH,
                    "-U",
                    "-Z",
                    "root",
                    "-w",
                    recording.toString());
            List<String> serve = List.of(
                    ServerSettings.ours().toString(),
                    "--secure",
                    "--listen=" + home.address(),
                    "--memory=64MiB",
                    "--data=" + volume.data());
            Path screen = volume.log();
            try (Child listener =
                            new Child(network.middle().command(record), Map.of(), screen.resolveSibling("tcpdump"));
                    Child server = new Child(home.command(serve), Map.of(), screen)) {
                awaitText(listener, screen.resolveSibling("tcpdump"), "listening on");
                awaitText(server, screen, "ready on");
                String shown = Files.readString(screen);
                Matcher login = found(LOGIN, shown);
                String password = Files.readString(
                                Path.of(found(PASSWORD, shown).group(1)))
                        .strip();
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
        findings.keepWhatIsWrong(volume);
        return findings;
    }

    /// Logs in from another machine, writes a value there, and reads it.
    private void logIn(Machine machine, Matcher login, String password) throws IOException {
        Path home = Files.createDirectories(volume.log().resolveSibling("client"));
        Path file = Files.writeString(home.resolve("password"), password);
        Map<String, String> settings = Map.of("XDG_CONFIG_HOME", home.toString());
        ask(
                machine,
                settings,
                List.of(
                        "login",
                        login.group(1),
                        "--ca-fingerprint",
                        login.group(2),
                        "--password-file",
                        file.toString()));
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

    private static Matcher found(Pattern pattern, String screen) throws IOException {
        Matcher matcher = pattern.matcher(screen);
        if (!matcher.find()) {
            throw new IOException("the start screen shows no " + pattern);
        }
        return matcher;
    }

    private static void awaitText(Child child, Path log, String text) throws IOException, InterruptedException {
        while (!Files.readString(log).contains(text)) {
            if (!child.isAlive() || child.sinceStart().compareTo(START_MAX) > 0) {
                throw child.failure("did not begin");
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }
}
