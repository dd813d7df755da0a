package dev.longboat.rig;

import com.google.gson.JsonParser;
import dev.longboat.api.Value;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A client of the text interface, which sends a line for each command. Confined to one thread at a
/// time.
final class TextConnection implements BlockingConnection {
    private static final int ANSWER_MILLIS_MAX = 60_000;

    private final Socket socket;
    private final BufferedReader answers;

    TextConnection(String endpoint) throws IOException {
        int colon = endpoint.lastIndexOf(':');
        socket = new Socket(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(ANSWER_MILLIS_MAX);
        answers = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Value> get(String key) throws IOException {
        return Optional.of(ask("GET " + key))
                .filter(answer -> !answer.equals("NULL"))
                .map(Value::of);
    }

    @Override
    public boolean apply(Change change) throws IOException {
        String value = change.value().map(Value::text).orElse("");
        return switch (change.kind()) {
            case CREATE -> isDone(ask("POST " + change.key() + " " + value), "ALREADY_EXISTS");
            case UPDATE -> isDone(ask("PUT " + change.key() + " " + value), "NOT_FOUND");
            case DELETE -> isDone(ask("DELETE " + change.key()), "NOT_FOUND");
            case SET -> throw change.unknown();
        };
    }

    private static boolean isDone(String answer, String otherwise) throws IOException {
        if (!answer.equals("OK") && !answer.equals(otherwise)) {
            throw new IOException("neither OK nor " + otherwise + ": " + answer);
        }
        return answer.equals("OK");
    }

    @Override
    public void scan(String prefix, BiConsumer<String, Value> pairs) {
        try {
            JsonParser.parseString(ask("DUMP")).getAsJsonObject().entrySet().stream()
                    .filter(pair -> pair.getKey().startsWith(prefix))
                    .forEach(pair ->
                            pairs.accept(pair.getKey(), Value.of(pair.getValue().getAsString())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String ask(String command) throws IOException {
        socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
        String answer = answers.readLine();
        if (answer == null) {
            throw new EOFException("the server has closed the connection");
        }
        return answer;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException _) {
            // The connection was already gone.
        }
    }
}
