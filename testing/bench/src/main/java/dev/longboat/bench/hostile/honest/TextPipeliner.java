package dev.longboat.bench.hostile.honest;

import dev.longboat.bench.hostile.actor.TargetServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Sends several lines of the text protocol at once, some with long values. They must take effect
/// in the order of the lines. Confined to one thread at a time.
final class TextPipeliner implements HonestActor {
    private static final int LONG_BYTES = 3 << 20;
    private static final int PATIENCE_MILLIS = 10_000;
    private static final int PAUSE_MILLIS = 300;
    private static final String PROMISE = "lines of one connection take effect in their order";

    private final TargetServer server;
    private final Complaints complaints;
    private int number;

    TextPipeliner(TargetServer server, Complaints complaints) {
        this.server = server;
        this.complaints = complaints;
    }

    @Override
    public void act() throws InterruptedException {
        String key = "text/" + number++;
        try {
            if (number % 2 == 0) {
                writesOvertake(key);
            } else {
                writeOvertakesRead(key);
            }
        } catch (IOException e) {
            complaints.expectInTime(
                    server.hasEnded(), "a line of the text protocol is answered within 10 s", e::toString);
        }
        Thread.sleep(PAUSE_MILLIS);
    }

    private void writesOvertake(String key) throws IOException {
        String large = "B".repeat(LONG_BYTES);
        List<String> answers =
                ask("POST " + key + " first", "PUT " + key + " " + large, "PUT " + key + " newest", "GET " + key);
        if (answers.subList(0, 3).equals(List.of("OK", "OK", "OK"))) {
            complaints.expect(
                    answers.getLast().equals("newest"),
                    PROMISE,
                    () -> "PUT of 3 MiB, PUT newest, GET: " + cut(answers.getLast()));
        }
        List<String> _ = ask("DELETE " + key);
    }

    private void writeOvertakesRead(String key) throws IOException {
        String large = "B".repeat(LONG_BYTES);
        if (ask("POST " + key + " " + large).equals(List.of("OK"))) {
            String read = ask("GET " + key, "PUT " + key + " later").getFirst();
            complaints.expect(!read.equals("later"), PROMISE, () -> "GET, PUT later: the GET answers " + cut(read));
        }
        List<String> _ = ask("DELETE " + key);
    }

    private static String cut(String answer) {
        return answer.length() < 80 ? answer : answer.substring(0, 10) + "… (" + answer.length() + " bytes)";
    }

    /// Sends all lines at once, and returns their answers.
    private List<String> ask(String... lines) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.textPort())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII));
            BufferedReader reader =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            List<String> answers = new ArrayList<>();
            for (String _ : lines) {
                String answer = reader.readLine();
                if (answer == null) {
                    throw new IOException("the server closed the connection after " + answers.size() + " answers");
                }
                answers.add(answer);
            }
            return answers;
        }
    }
}
