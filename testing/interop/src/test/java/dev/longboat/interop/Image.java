package dev.longboat.interop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What the Dockerfile says about its image. Immutable.
///
/// @param text the file, with each instruction on one line
record Image(String text) {
    static Image read() throws IOException {
        Path file = Program.checkout().resolve("packaging/container/Dockerfile");
        return new Image(Files.readString(file).replaceAll("\\\\\n *", ""));
    }

    String version() {
        return after("ARG VERSION=");
    }

    String user() {
        return after("USER ").split(":", 2)[0];
    }

    Map<String, String> environment() {
        return Stream.of(after("ENV ").split(" "))
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    List<String> entrypoint() {
        return words(JsonMapper.shared().readTree(after("ENTRYPOINT ")));
    }

    List<String> healthCheck() {
        return words(JsonMapper.shared().readTree(after("HEALTHCHECK .* CMD ")));
    }

    /// Returns the strings of a JSON array.
    static List<String> words(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    private String after(String start) {
        MatchResult line = Pattern.compile("(?m)^" + start + "(.*)")
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow();
        return line.group(1);
    }
}
