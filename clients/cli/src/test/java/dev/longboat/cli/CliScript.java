package dev.longboat.cli;

import dev.longboat.cli.language.Words;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.client.Fault;
import dev.longboat.client.Faults;
import dev.longboat.client.MemoryServer;
import dev.longboat.testkit.HangTimeout;
import dev.longboat.testkit.ScriptCommand;
import dev.longboat.testkit.ScriptInterpreter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs the program in this process against a server in memory. Commands:
///
///     lbclient ARGUMENTS   runs it; '…' quotes, $PORT is the server's port, DIR a directory
///     env NAME=VALUE       sets a variable for the following runs
///     terminal             makes both outputs a terminal from now on
///     stdin TEXT           sets the input of the next run; % is a line feed
///     fault NAME           makes the next call fail in this way
///     leading              makes the server say that it leads a cluster
///     lose COUNT           makes it say that so many of three nodes do not answer
///     full                 makes it say that its cluster takes no writes
///     invited NAME…        makes it say that there are tickets for these names
///     site HEALTH          makes it say that it is a site with this health
///     freshness            shows how fresh the last call wanted its answer
///     file NAME BYTES      creates a file in DIR
///     show NAME            shows its length and first bytes, or that it does not exist
///     chmod RIGHTS NAME    sets who may do what with it, such as `rw-r--r--`
///
/// Standard output is shown as it is, with `<no newline>` if the last line has none, and in
/// hexadecimal if it is not UTF-8. The escape character is shown as `<esc>`. Lines of standard
/// error begin with `! `. An exit code other than 0 comes last. Confined to its test's thread.
final class CliScript implements ScriptInterpreter, AutoCloseable {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final MemoryServer server = MemoryServer.start();
    private final Map<String, String> env = new TreeMap<>();
    private final Path directory;
    private byte[] stdin = new byte[0];
    private boolean terminal;

    CliScript() {
        try {
            directory = Files.createTempDirectory("lbclient");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        env.put("LB_TIMEOUT", HangTimeout.TEXT);
        env.put("LB_ENDPOINT", server.endpoint());
        env.put("XDG_CONFIG_HOME", directory.toString());
    }

    @Override
    public String run(ScriptCommand command) throws IOException {
        List<String> words = words(command.line());
        switch (command.name()) {
            case "lbclient" -> {
                return lbclient(words.subList(1, words.size()));
            }
            case "freshness" -> {
                return "asked for: " + (server.freshness().isEmpty() ? "the newest" : server.freshness()) + "\n";
            }
            case "env" -> {
                String[] pair = words.get(1).split("=", 2);
                env.put(pair[0], pair[1]);
            }
            case "terminal" -> terminal = true;
            case "stdin" -> stdin = words.get(1).replace('%', '\n').getBytes(StandardCharsets.UTF_8);
            case "fault" -> server.order(fault(words.get(1)));
            case "leading" -> server.node().lead(4);
            case "invited" -> server.node().invite(words.subList(1, words.size()));
            case "site" -> server.sites().be(words.get(1));
            case "full" -> server.node().fill();
            case "lose" -> lose(Integer.parseInt(words.get(1)));
            case "file" -> Files.write(directory.resolve(words.get(1)), new byte[Integer.parseInt(words.get(2))]);
            case "chmod" ->
                Files.setPosixFilePermissions(
                        directory.resolve(words.get(2)), PosixFilePermissions.fromString(words.get(1)));
            case "show" -> {
                return show(directory.resolve(words.get(1)));
            }
            default -> throw command.unknown();
        }
        return "";
    }

    private void lose(int nodes) {
        server.node().lose(nodes);
        if (nodes > 1) {
            server.node().loseLeader();
        }
    }

    private List<String> words(String line) {
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(line); word.find(); ) {
            words.add((word.group(1) != null ? word.group(1) : word.group(2))
                    .replace("$PORT", "" + server.port())
                    .replace("DIR/", directory + "/"));
        }
        return words;
    }

    private static Fault fault(String name) {
        return switch (name) {
            case "disk-full" -> new Fault.Refuse(Faults.diskFull());
            case "denied" -> new Fault.Refuse(Faults.denied());
            case "incident" -> new Fault.Refuse(Faults.incident());
            case "damaged" -> new Fault.Refuse(Faults.damaged());
            case "store-failed" -> new Fault.Refuse(Faults.storeFailed());
            case "lose-answer" -> new Fault.LoseAnswer(Faults.lost());
            case "no-leader" -> new Fault.Refuse(Faults.noLeader("no"));
            case "leader-lost" -> new Fault.LoseAnswer(Faults.noLeader("unknown"));
            case "hang" -> new Fault.Hang();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private String lbclient(List<String> arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = LbClient.run(
                arguments,
                new ProcessEnvironment(
                        new ByteArrayInputStream(stdin),
                        out,
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        env,
                        false,
                        terminal,
                        terminal,
                        ZoneOffset.UTC,
                        Words.ENGLISH));
        stdin = new byte[0];
        StringBuilder shown = new StringBuilder(shown(out.toByteArray()));
        err.toString(StandardCharsets.UTF_8)
                .replace("\r\033[K", "<line>")
                .lines()
                .forEach(line -> shown.append("! ").append(line).append('\n'));
        if (code != 0) {
            shown.append("exit ").append(code).append('\n');
        }
        return shown.toString()
                .replace("" + server.port(), "$PORT")
                .replace(directory + "/", "DIR/")
                .replaceAll("(microseconds +)\\d+", "$1TIME");
    }

    private static String shown(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return (text.isEmpty() || text.endsWith("\n") ? text : text + "<no newline>\n").replace("\033", "<esc>");
        } catch (CharacterCodingException _) {
            return "hex " + HexFormat.ofDelimiter(" ").formatHex(bytes) + "\n";
        }
    }

    private static String show(Path file) throws IOException {
        if (!Files.exists(file)) {
            return "no file\n";
        }
        byte[] bytes = Files.readAllBytes(file);
        return bytes.length + " bytes: "
                + new String(bytes, 0, Math.min(20, bytes.length), StandardCharsets.UTF_8).replace('\0', '.')
                + "\n";
    }

    @Override
    public void close() throws IOException {
        server.close();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
