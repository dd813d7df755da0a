package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/// An import and the format's own reader get the same values from an exported configuration (FM1).
final class ConfigurationExportTest {
    private static final List<String> PIECES = List.of(
            "=",
            ":",
            "'",
            "\"",
            "\\",
            "`",
            "$",
            "#",
            "!",
            " ",
            "\n",
            "\t",
            ";",
            "~",
            "*",
            "&",
            "-",
            "n",
            "0",
            "1",
            "1.10",
            "true",
            "null",
            "<<",
            "{}",
            "[a]",
            "---",
            "é",
            "😀",
            "\ufeff",
            "\u2028",
            "\u00a0",
            "$(echo ran)",
            "`echo ran`",
            "$HOME",
            "u0041");
    private static final List<String> CONTROLS = List.of("\r", "\0", "\033", "\177", "\205");

    private static String some(Random random, int least, boolean withControls) {
        return Stream.generate(() -> withControls && random.nextInt(10) == 0 ? CONTROLS : PIECES)
                .limit(random.nextInt(least, 5))
                .map(pieces -> pieces.get(random.nextInt(pieces.size())))
                .collect(Collectors.joining());
    }

    private static Map<String, String> variables(Random random, int count) {
        Map<String, String> pairs = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            pairs.put("V" + i, some(random, 0, false));
        }
        return pairs;
    }

    private static Map<String, String> tree(Random random, String folder, int depth) {
        Map<String, String> pairs = new TreeMap<>();
        boolean isList = random.nextInt(3) == 0;
        List<String> names = IntStream.range(0, random.nextInt(1, 13))
                .mapToObj(i -> isList
                        ? "" + i
                        : some(random, depth == 0 ? 1 : 0, true).repeat(random.nextInt(60) == 0 ? 400 : 1))
                .distinct()
                .toList();
        for (String name : names) {
            pairs.putAll(
                    depth < 3 && random.nextInt(5) == 0
                            ? tree(random, folder + name + "/", depth + 1)
                            : Map.of(folder + name, some(random, 0, true)));
        }
        return pairs;
    }

    private static String export(Format format, Map<String, String> pairs) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PairWriter writer = PairWriter.of(format, out, false, false);
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            writer.write(pair.getKey().getBytes(UTF_8), pair.getValue().getBytes(UTF_8), Pair.PERMANENT);
        }
        writer.finish();
        return out.toString(UTF_8);
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "JSON_TREE"})
    void typedExport_hasLiterals_onlyWhereNoDigitIsLost(Format format) throws IOException {
        List<Object> values =
                Arrays.asList(false, true, null, 0, -3, 0.25, 1.0, 999_999_999_999_999L, List.of(), Map.of());
        List<String> texts = List.of("007 1.10 1e3 -0 +1 1. .5 0x1F no 1.2.3 9007199254740993 ".split(" ", -1));
        List<Object> all = Stream.concat(values.stream(), texts.stream()).toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PairWriter writer = PairWriter.of(format, out, false, true);
        for (int i = 0; i < all.size(); i++) {
            writer.write(
                    ("list/" + i).getBytes(UTF_8), String.valueOf(all.get(i)).getBytes(UTF_8), Pair.PERMANENT);
        }
        writer.finish();

        Load yaml = new Load(LoadSettings.builder().setSchema(new CoreSchema()).build());
        assertThat(yaml.loadFromString(out.toString(UTF_8))).isEqualTo(Map.of("list", all));
    }

    @ParameterizedTest
    @EnumSource(names = {"ENV", "PROPERTIES", "YAML", "JSON_TREE"})
    void anyText_comesBack_withoutTheNameOfAFile(Format format) throws IOException {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            Map<String, String> pairs =
                    seed == 0 ? Map.of() : format == Format.ENV ? variables(random, seed) : tree(random, "", 0);
            String file = export(format, pairs);
            Map<String, String> read = new TreeMap<>();
            new PairReader(Optional.empty(), ByteBuffer.allocate(0), List.of(), ReadOptions.DEFAULTS)
                    .read(
                            new ByteArrayInputStream(file.getBytes(UTF_8)),
                            "",
                            pair -> read.put(new String(pair.key(), UTF_8), new String(pair.value(), UTF_8)));
            assertThat(read).as("seed %d", seed).isEqualTo(pairs);
            assertThat(file).as("seed %d", seed).doesNotContain(CONTROLS);
        }
    }

    @Test
    void shell_readsTheSameValues_andRunsNothing(@TempDir Path directory) throws IOException, InterruptedException {
        Map<String, String> pairs = variables(new Random(1), 2000);
        Files.writeString(directory.resolve("a.env"), export(Format.ENV, pairs));
        String all = pairs.keySet().stream().map(name -> " \"$" + name + "\"").collect(Collectors.joining());
        Process shell = new ProcessBuilder("sh", "-c", ". ./a.env; printf '%s|'" + all)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo(String.join("|", pairs.values()) + "|");
        assertThat(shell.waitFor()).isZero();
    }

    @Test
    void java_readsTheSameProperties() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            Map<String, String> pairs = tree(new Random(seed), "", 0);
            pairs.put("long", "😀 ".repeat(seed * 300));
            Properties read = new Properties();
            read.load(new ByteArrayInputStream(export(Format.PROPERTIES, pairs).getBytes(UTF_8)));
            assertThat(read).as("seed %d", seed).isEqualTo(pairs);
        }
    }

    @Test
    void yamlLibrary_readsTheSameStrings() throws IOException {
        Load library =
                new Load(LoadSettings.builder().setSchema(new CoreSchema()).build());
        for (int seed = 0; seed < 30; seed++) {
            Map<String, String> pairs = tree(new Random(seed), "", 0);
            Map<String, Object> read = new TreeMap<>();
            flatten("", library.loadFromString(export(Format.YAML, pairs)), read);
            assertThat(read).as("seed %d", seed).isEqualTo(pairs);
        }
    }

    private static void flatten(String path, Object node, Map<String, Object> pairs) {
        switch (node) {
            case Map<?, ?> map -> map.forEach((name, child) -> flatten(path + "/" + name, child, pairs));
            case List<?> list ->
                IntStream.range(0, list.size()).forEach(i -> flatten(path + "/" + i, list.get(i), pairs));
            default -> pairs.put(path.substring(1), node);
        }
    }

    @Test
    void numberedNames_areAList_unlessOneIsMissing() throws IOException {
        assertThat(export(Format.YAML, Map.of("a/0/b", "1", "a/0/on", "no", "a/1", "", "c/1", "x")))
                .isEqualTo("""
                ---
                a:
                  - b: "1"
                    "on": "no"
                  - ""
                c:
                  "1": "x"
                """);
    }

    @Test
    void whatAFormatCannotHold_isRefused() {
        refuses(Format.ENV, Map.of("db/host", "x"), Problem.NOT_A_VARIABLE);
        refuses(Format.ENV, Map.of("A", "\0"), Problem.NOT_TEXT);
        refuses(Format.ENV, Map.of("RANDOM", "a[$(echo ran)]"), Problem.EVALUATED_VARIABLE);
        NavigableMap<String, String> both = new TreeMap<>(Map.of("a", "1", "a.b", "2", "a/b/c", "3"));
        refuses(Format.YAML, both, Problem.VALUE_AND_FOLDER);
        refuses(Format.JSON_TREE, both.reversed(), Problem.VALUE_AND_FOLDER);
        refuses(Format.YAML, Map.of("a/".repeat(100), ""), Problem.NAME_TOO_DEEP);
        assertThatThrownBy(() -> PairWriter.of(Format.PROPERTIES, OutputStream.nullOutputStream(), false, false)
                        .write(new byte[] {'a'}, new byte[] {-1}, Pair.PERMANENT))
                .hasMessageContaining("cannot hold");
    }

    private static void refuses(Format format, Map<String, String> pairs, Problem problem) {
        assertThatThrownBy(() -> export(format, pairs))
                .isInstanceOfSatisfying(
                        FormatException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }
}
