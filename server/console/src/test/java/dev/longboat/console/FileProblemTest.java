package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.longboat.calls.RefusedException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.formats.Problem;
import dev.longboat.formats.Warning;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An export reads back, and the page can say in its own words why a file does not.
final class FileProblemTest {
    private static final Path STRINGS = Path.of("src/main/resources/dev/longboat/console/site/js/strings");

    private final OpenConsole console;

    FileProblemTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        console.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key value",
                "Key Value Flags",
                "key_base64 value_base64 version",
                "0/key 0/value 1/key 1/value",
                "-/é header/cluster_id header/raft_term",
                "header/revision kvs/0/key",
                "key secret"
            })
    void nestedExport_thatLooksLikeRecords_readsBack_andIsTheSameJsonForOthers(String names) {
        Caller curl = console.anybody();
        List<String> keys = List.of(names.split(" ", -1));
        keys.forEach(key -> console.store.put("from/" + key, "of " + key));
        Told export = curl.get("/export", "prefix", "from/", "format", "json-tree");
        String file = new String(export.body(), UTF_8);

        Told imported = curl.upload("POST", "/import", file, "prefix", "to/", "name", "export.json");

        assertThat(imported.number("/keys")).isEqualTo(keys.size());
        for (String key : keys) {
            assertThat(console.store.get("to/" + key).orElseThrow().value().text())
                    .isEqualTo("of " + key);
            assertThat(export.at("/" + key)).isEqualTo("of " + key);
        }
        assertThat(file.contains("\\u00")).isEqualTo(!names.equals("key secret"));
    }

    @Test
    void refusalAndWarning_haveTheirDetails() {
        Caller curl = console.anybody();

        RefusedException refusal =
                catchThrowableOfType(RefusedException.class, () -> curl.upload("POST", "/import", "A=1\nA=2\n"));
        Told plan = curl.upload("POST", "/import/preview", "A=1\nB\n", "name", ".env");

        assertThat(refusal.failure().metadata())
                .isEqualTo(Map.of("problem", "KEY_TWICE", "line", "2", "1", "A", "2", "1"));
        assertThat(plan.at("/warning_details/0/problem")).isEqualTo("BARE_NAMES");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "es", "pt"})
    void page_hasASentenceForEachProblem_withItsArguments_andWithoutOptions(String language) throws IOException {
        Map<String, String> english = new HashMap<>();
        Stream.of(Problem.values()).forEach(it -> english.put(it.name(), it.sentence()));
        Stream.of(Warning.Kind.values()).forEach(it -> english.put(it.name(), it.sentence()));
        Map<String, String> page = Pattern.compile("(\\w+): '(.*)',")
                .matcher(Files.readString(STRINGS.resolve("files-" + language + ".js")))
                .results()
                .collect(Collectors.toMap(it -> it.group(1), it -> it.group(2)));

        english.forEach((name, sentence) -> {
            String shown = page.getOrDefault(name, language.equals("en") ? sentence : "");
            assertThat(shown).as(name).isNotEmpty().doesNotContainPattern("--(?!limit|keys-only)");
            assertThat(shown.split("%", -1)).as(name).hasSameSizeAs(sentence.split("%", -1));
        });
    }
}
