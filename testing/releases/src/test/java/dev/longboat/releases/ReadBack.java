package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The commands of `lbclient` that a release was given, with its answers. This build must answer
/// with the same documents, which may have more fields. Immutable.
record ReadBack(Recording recording, Map<String, List<JsonNode>> answers) {
    static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String PROMPT = "$ ";

    /// The first release printed this also where it had not looked for damage.
    private static final String NO_DAMAGE = ",\"damage\":[]";

    /// A site of these releases records its share at its first start, which takes one revision.
    private static final List<String> BEFORE_SHARE_RECORDS = List.of("241a98a9", "aa32113c", "17e09a54");

    static ReadBack of(Recording recording) {
        Map<String, List<JsonNode>> answers = new LinkedHashMap<>();
        List<JsonNode> answer = new ArrayList<>();
        for (String line : recording.text()) {
            if (line.startsWith(PROMPT)) {
                answer = new ArrayList<>();
                answers.put(line.substring(PROMPT.length()), answer);
            } else {
                answer.add(JSON.readTree(line.replace(NO_DAMAGE, "")));
            }
        }
        if (recording.release().equals(Recording.OLDER) && recording.name().startsWith("backup-")) {
            answers.put(lastReadByTime(answers.keySet()), List.of(error("REVISION_LOST")));
        }
        if (recording.name().equals("retention")) {
            // A note that a rule has shortened the history is recorded like an error without a
            // reason.
            answers.values().stream().filter(lines -> lines.size() > 1).forEach(lines -> lines.remove(error("")));
        }
        if (recording.name().equals("secure")) {
            // Each login, and each event of the audit trail, takes a revision.
            withRevision(answers).forEach(document -> document.remove("revision"));
        }
        if (recording.name().equals("site") && BEFORE_SHARE_RECORDS.contains(recording.release())) {
            withRevision(answers)
                    .forEach(document ->
                            document.put("revision", document.path("revision").longValue() + 1));
        }
        Map<String, List<JsonNode>> asked = new LinkedHashMap<>();
        answers.forEach((command, lines) -> asked.put(askedNow(command, lines), lines));
        return new ReadBack(recording, asked);
    }

    /// Releases before 2.0 left trimmed keys out of a list of the past, which now takes an option.
    private static String askedNow(String command, List<JsonNode> answer) {
        return answer.stream().anyMatch(line -> line.has("error"))
                ? command
                : command.replace("getprefix '' --keys-only --rev", "getprefix '' --keys-only --skip-forgotten --rev");
    }

    private static Stream<ObjectNode> withRevision(Map<String, List<JsonNode>> answers) {
        return Stream.of("stat", "horizon")
                .flatMap(command -> answers.getOrDefault(command, List.of()).stream())
                .map(ObjectNode.class::cast);
    }

    /// Returns the read at a time between a backup and its restore. The first release answered it
    /// with the state of the backup, though nobody knows what the lost store held then.
    private static String lastReadByTime(Collection<String> commands) {
        return commands.stream()
                .filter(command -> command.contains("--as-of"))
                .toList()
                .getLast();
    }

    /// Returns the document that stands for a failed command.
    ///
    /// @param reason empty when nothing was found
    static JsonNode error(String reason) {
        return JSON.createObjectNode().put("error", reason);
    }

    List<String> commands() {
        return List.copyOf(answers.keySet());
    }

    /// Fails unless every command gets the recorded answer.
    void check(Function<String, List<JsonNode>> present) {
        assertThat(answers).isNotEmpty();
        answers.forEach((command, recorded) -> {
            List<JsonNode> found = present.apply(command);
            List<String> comparable = new ArrayList<>();
            for (int i = 0; i < found.size(); i++) {
                JsonNode document = found.get(i);
                comparable.add((i < recorded.size() ? cutTo(recorded.get(i), document) : document).toString());
            }
            assertThat(comparable)
                    .as("%s: %s", recording, command)
                    .isEqualTo(recorded.stream().map(JsonNode::toString).toList());
        });
    }

    /// Returns those fields of a document that the recorded one has, in its order.
    private static JsonNode cutTo(JsonNode recorded, JsonNode found) {
        if (found.has("error")) {
            return found;
        }
        ObjectNode cut = JSON.createObjectNode();
        for (String field : recorded.propertyNames()) {
            if (field.equals("value_sha256")) {
                cut.put(field, Recording.sha256(found.path("value").asString("").getBytes(StandardCharsets.UTF_8)));
            } else if (found.has(field)) {
                cut.set(field, found.get(field));
            }
        }
        return cut;
    }
}
