package dev.longboat.labs.demo;

import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.run.Trial;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.SiteServer;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Shows that clients of the counter interface may use any of three servers that have stores of
/// their own. The servers are started by the classic script, and take turns with the writes of a
/// story. Confined to the main thread.
@Command(
        name = "demo-counter",
        description = "Starts a broker and three servers by scripts/classic, makes every call of the counter interface"
                + " at one of them, and checks that all show it within 2 s.")
public final class CounterDemo implements Callable<Integer> {
    private static final int SERVERS = 3;
    private static final Duration SEEN_MAX = Duration.ofSeconds(2);

    /// Each line is a [CounterCall] and its replies. The next server in turn makes a write. All
    /// servers must come to answer the reads that are indented below it.
    private static final String STORY = """
            remove nada -> -1
              snapshot 0 -> -
            insere fruta=banana -> 1
              consulta fruta -> fruta=banana@1
            insere fruta=manga -> 2
              consulta fruta -> fruta=manga@2
              consulta fruta@1 -> fruta=banana@1
              consulta fruta@9 -> fruta=manga@2
            insere fruta=pera -> 3
              consulta fruta@0 -> fruta=pera@3
            remove fruta@2 -> 2
              consulta fruta@2 -> fruta=banana@1
              consulta fruta -> fruta=pera@3
            remove fruta@2 -> -1
              consulta-v fruta@1 fruta@3 -> fruta=banana@1 fruta=pera@3
            remove fruta@3 -> 3
              consulta fruta -> fruta=banana@1
            insere fruta=uva -> 4
              consulta-v fruta fruta@3 -> fruta=uva@4 fruta=banana@1
            remove fruta -> 0
              consulta-v fruta fruta@1 -> - -
            remove fruta -> -1
              snapshot 0 -> -
            insere fruta=caju -> 5
              consulta-v fruta fruta@4 -> fruta=caju@5 -
            insere-v cor=azul mar=calmo cor=verde ab=curta sol=no -> 1 1 2 -1 -1
              consulta-v cor mar cor@1 sol -> cor=verde@2 mar=calmo@1 cor=azul@1 -
              snapshot 0 -> cor=verde@2 fruta=caju@5 mar=calmo@1
              snapshot 1 -> cor=azul@1 mar=calmo@1
            remove-v cor@1 mar nada cor@7 -> 1 0 -1 -1
              snapshot 0 -> cor=verde@2 fruta=caju@5
              snapshot 1 -> -
            insere-v mar=bravo cor=roxo -> 2 3
              snapshot 2 -> cor=verde@2 mar=bravo@2
              snapshot -1 -> cor=roxo@3 fruta=caju@5 mar=bravo@2
            remove-v cor fruta mar -> 0 0 0
              snapshot 0 -> -
            """;

    private final Durations delays = new Durations();

    @Override
    public Integer call() {
        Optional<String> missing = Mosquitto.missing();
        if (missing.isPresent()) {
            System.out.println("Not run: " + missing.get());
            return Trial.NOT_RUN;
        }
        System.out.println("Starting a broker and three servers with temporary stores of their own ...");
        try (Scratch scratch = new Scratch();
                Fleet fleet = Fleet.onLoopback(scratch.directory())) {
            start(fleet, scratch.directory());
            tell(fleet.sites());
            useTheScript(fleet.sites());
        } catch (IOException e) {
            System.out.println("FAILURE: " + e.getMessage());
            return 1;
        }
        boolean isInTime = delays.longest().compareTo(SEEN_MAX) < 0;
        System.out.printf(
                "%sEvery answer was right. The slowest write was seen by all after %s, of less than %s that are allowed.%n",
                isInTime ? "" : "FAILURE: ", Durations.seconds(delays.longest()), Durations.seconds(SEEN_MAX));
        return isInTime ? 0 : 1;
    }

    private static void start(Fleet fleet, Path directory) throws IOException {
        Map<String, String> environment =
                Map.of("CLASSIC_BROKER", fleet.broker().url(), "LB_DATA", directory.toString(), "LB_HTTP_PORT", "off");
        for (int port : Ports.free(SERVERS)) {
            List<String> command = List.of(ClassicDemo.script("server.sh"), Integer.toString(port));
            Path log = directory.resolve(port + ".log");
            fleet.add("site-" + port, "127.0.0.1", port, new SiteServer.Launch(command, environment, log));
        }
        fleet.awaitInStep();
    }

    private void tell(List<SiteServer> servers) throws IOException {
        int turn = 0;
        long written = System.nanoTime();
        for (String line : STORY.lines().toList()) {
            String[] sides = line.strip().split(" -> ", -1);
            if (line.startsWith(" ")) {
                Propagation.await(servers, server -> CounterCall.make(server.channel(), sides[0]), sides[1]);
                Duration took = Duration.ofNanos(System.nanoTime() - written);
                delays.add(took);
                System.out.printf("%-12s%s (%s)%n", "all", line, Durations.seconds(took));
            } else {
                SiteServer server = servers.get(turn++ % servers.size());
                expect(server, CounterCall.make(server.channel(), sides[0]), sides[1]);
                written = System.nanoTime();
                System.out.printf("%-12s%s%n", server, line);
            }
        }
    }

    /// Writes at the first server and reads at the others, as people do.
    private static void useTheScript(List<SiteServer> servers) throws IOException {
        SiteServer first = servers.getFirst();
        client(first, "-o insere -k fruta -v goiaba", "Reply = Versao { versao: 6 }");
        Propagation.await(servers, server -> CounterCall.make(server.channel(), "consulta fruta"), "fruta=goiaba@6");
        for (SiteServer other : servers.subList(1, servers.size())) {
            client(other, "-o consulta -k fruta", "Reply = Tupla { chave: \"fruta\", valor: \"goiaba\", versao: 6 }");
        }
    }

    private static void client(SiteServer server, String options, String expected) throws IOException {
        List<String> words = new ArrayList<>(List.of(ClassicDemo.script("client.sh"), "-p", "" + server.port()));
        words.addAll(List.of(options.split(" ", -1)));
        expect(server, new Tool(words).run(), expected);
        System.out.println("client.sh -p " + server.port() + " " + options + "\n  " + expected);
    }

    private static void expect(SiteServer server, String answer, String expected) throws IOException {
        if (!answer.equals(expected)) {
            throw new IOException(server + " answers '" + answer + "' in place of '" + expected + "'");
        }
    }
}
