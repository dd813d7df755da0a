package dev.longboat.console;

import dev.longboat.web.Answer;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An answer of the API, as its client gets it. Immutable.
record Told(int status, Map<String, String> headers, byte[] body) {
    static final JsonMapper JSON = JsonMapper.builder().build();

    static Told of(Answer answer) {
        if (answer instanceof Answer.Download download) {
            return of(download, () -> {});
        }
        Answer.Bytes bytes = (Answer.Bytes) answer;
        return new Told(bytes.status(), bytes.headers(), bytes.body());
    }

    /// Takes a whole download.
    ///
    /// @param afterPart runs whenever a part has come
    static Told of(Answer.Download download, Runnable afterPart) {
        Map<String, String> head = new HashMap<>();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Answer.Output output = new Answer.Output() {
            @Override
            public void begin(String type, Map<String, String> headers) {
                head.putAll(headers);
            }

            @Override
            public boolean write(byte[] part, BooleanSupplier mustEnd) {
                body.writeBytes(part);
                afterPart.run();
                return true;
            }
        };
        try {
            download.writer().write(output);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        return new Told(200, head, body.toByteArray());
    }

    JsonNode document() {
        return JSON.readTree(body);
    }

    /// Returns what stands at a place such as `/rows/0/key`, as text: a list or an object as JSON,
    /// and what is missing as an empty text.
    String at(String place) {
        JsonNode found = document().at(place);
        return found.isMissingNode() ? "" : found.isContainer() ? found.toString() : found.asString("");
    }

    long number(String place) {
        return Long.parseLong(at(place));
    }

    String header(String name) {
        return headers.getOrDefault(name, "");
    }
}
