package dev.longboat.bench.demo;

import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Tally;
import dev.longboat.rig.Child;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Node;
import dev.longboat.rig.Ports;
import dev.longboat.rig.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Shows that clients of the counter interface may use any of three servers that have stores of
/// their own. The servers are started by the classic script, and take turns with the writes of a
/// story. Confined to the main thread.
record CounterDemo(Tally tally) {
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

    void run(Path directory) throws IOException {
        System.out.println("Starting a broker and three servers with temporary stores of their own ...");
        try (Fleet fleet = new Fleet(directory, Mosquitto.onLoopback(directory))) {
            Map<String, String> environment =
                    Map.of("CLASSIC_BROKER", fleet.broker().url(), "LB_DATA", "" + directory, "LB_HTTP_PORT", "off");
            for (int port : Ports.free(SERVERS)) {
                Child server = ClassicDemo.start(directory, environment, "server.sh", "" + port);
                fleet.add(new Node("site-" + port, "127.0.0.1", port, directory, server));
            }
            fleet.awaitInStep();
            tell(fleet.sites());
            useTheScript(fleet.sites());
        }
    }

    private void tell(List<Node> servers) throws IOException {
        int turn = 0;
        long written = System.nanoTime();
        for (String line : STORY.lines().toList()) {
            String[] sides = line.strip().split(" -> ", -1);
            if (line.startsWith(" ")) {
                Propagation.await(servers, server -> CounterCall.make(server.channel(), sides[0]), sides[1]);
                Duration took = Duration.ofNanos(System.nanoTime() - written);
                tally.compared(took.compareTo(SEEN_MAX) < 0, () -> "all showed a write only after " + took);
                System.out.printf("%-12s%s (%s)%n", "all", line, Findings.seconds(took));
            } else {
                Node server = servers.get(turn++ % servers.size());
                expect(server, CounterCall.make(server.channel(), sides[0]), sides[1]);
                written = System.nanoTime();
                System.out.printf("%-12s%s%n", server, line);
            }
        }
    }

    /// Writes at the first server and reads at the others, as people do.
    private static void useTheScript(List<Node> servers) throws IOException {
        Node first = servers.getFirst();
        client(first, "-o insere -k fruta -v goiaba", "Reply = Versao { versao: 6 }");
        Propagation.await(servers, server -> CounterCall.make(server.channel(), "consulta fruta"), "fruta=goiaba@6");
        for (Node other : servers.subList(1, servers.size())) {
            client(other, "-o consulta -k fruta", "Reply = Tupla { chave: \"fruta\", valor: \"goiaba\", versao: 6 }");
        }
    }

    private static void client(Node server, String options, String expected) throws IOException {
        String[] words = ("-p " + server.port() + " " + options).split(" ", -1);
        expect(server, new Tool(ClassicDemo.script("client.sh", words)).run(), expected);
        System.out.println("client.sh -p " + server.port() + " " + options + "\n  " + expected);
    }

    private static void expect(Node server, String answer, String expected) throws IOException {
        if (!answer.equals(expected)) {
            throw new IOException(server + " answers '" + answer + "' in place of '" + expected + "'");
        }
    }
}
