package dev.longboat.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.LongboatClient;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The embedded store and the client of a server use the same names (X3), so code can move from one
/// to the other by changing its imports.
final class OneVocabularyTest {
    /// The records that differ between the engine and the client, with the reason.
    private static final Map<String, String> DIFFERENT = Map.ofEntries(
            Map.entry("Commit", "the engine also says whether anything was changed"),
            Map.entry("Condition.WrittenBy", "only the engine's condition names its keys itself"),
            Map.entry("Conflict", "the engine has the ordinal in the rank of each rival"),
            Map.entry("Conflict.Rival", "a server tells only the beginning of a value, and no epoch"),
            Map.entry("KeyValue", "an answer of a server can leave a long value out"),
            Map.entry("Lease", "a server does not tell who has granted a lease"),
            Map.entry("LeaseStatus", "a server tells the keys of a lease in the same answer"),
            Map.entry("Operation.Delete", "the engine deletes ranges in the same way"),
            Map.entry("Operation.Put", "the engine takes ids of leases that its caller has drawn"),
            Map.entry("Operation.Range", "a server is asked by a query, which says what may be left out"),
            Map.entry("OperationResult.Delete", "the engine deletes ranges in the same way"),
            Map.entry("OperationResult.Nested", "a server's answer is a commit, with its revision"),
            Map.entry("RangeQuery", "only a server leaves long values out"),
            Map.entry("Transaction", "only in the same process can replaced values be kept for a caller"),
            Map.entry("WatchQuery", "only a server leaves values out: the engine reads them when they are asked for"));

    private static final List<String> RECIPE_PAGES =
            List.of("recipes.md", "locks.md", "queues.md", "reference/java-api.md");

    /// A block of statements, and perhaps the block with what they print.
    private static final Pattern EXAMPLE = Pattern.compile("```java\n(?!import)([^`]*)```(?:\n\n```text\n([^`]*)```)?");

    @TempDir
    private Path directory;

    @Test
    @Tag("ci")
    void program_doesTheSame_embeddedAndServed() throws Exception {
        String embedded;
        try (Store store = Store.open(directory.resolve("embedded"), StoreOptions.defaults())) {
            embedded = written(Store.class, store, "import dev.longboat.api.*; import dev.longboat.engine.*;");
        }
        try (ServedStore server = ServedStore.start(directory.resolve("served"));
                LongboatClient client = LongboatClient.connect(server.endpoint())) {
            assertThat(written(LongboatClient.class, client, "import dev.longboat.client.*;"))
                    .isEqualTo(embedded);
        }
        assertThat(embedded)
                .contains("diary/tuesday is wind, was sun", "wind is read in the same transaction", "once=1");
    }

    @Test
    @Tag("ci")
    void shop_runsOnAServer_withOnlyItsImportsAndItsOpeningLineChanged() throws Exception {
        String embedded = Files.readString(Path.of("src/main/java/dev/longboat/examples/Shop.java"))
                .replace("package dev.longboat.examples;", ""); // Or the built class would be loaded.
        String served = embedded.replace(
                        "import dev.longboat.api.*;\nimport dev.longboat.engine.*;", "import dev.longboat.client.*;")
                .replace("Store.open(Path.of(place), StoreOptions.defaults())", "LongboatClient.connect(place)");
        String place = directory.resolve("embedded").toString();
        String expected = """
                logged in: true
                logged in: false
                visit 1
                paid 30: true
                paid 500: false
                account/ada has 70
                account/bob has 30
                working on pack
                working on ship
                """;

        assertThat(output("Shop", embedded, "run", String.class, place)).isEqualTo(expected);
        assertThat(output("Shop", embedded, "run", String.class, place)).contains("visit 2", "ada has 40");
        try (ServedStore server = ServedStore.start(directory.resolve("served"))) {
            assertThat(output("Shop", served, "run", String.class, server.endpoint()))
                    .isEqualTo(expected);
        }
    }

    /// Runs the programs and the recipes of the manual against one of the two store classes.
    private <T> String written(Class<T> type, T store, String imports) throws Exception {
        StringBuilder all = new StringBuilder();
        for (String name : List.of("Diary", "Everyday")) {
            String text = program(name).replace("$IMPORTS", imports).replace("$STORE", type.getSimpleName());
            all.append(output(name, text, "write", type, store));
        }
        StringBuilder code = new StringBuilder();
        StringBuilder shown = new StringBuilder();
        for (String page : RECIPE_PAGES) {
            Matcher example = EXAMPLE.matcher(Files.readString(Path.of("../docs", page)));
            while (example.find()) {
                if (type == Store.class || !example.group(1).contains("needs an embedded store")) {
                    code.append("{\n").append(example.group(1)).append("}\n");
                    shown.append(Objects.requireNonNullElse(example.group(2), ""));
                }
            }
        }
        String recipes = program("Recipes")
                .replace("$IMPORTS", imports)
                .replace("$STORE", type.getSimpleName())
                .replace("$RECIPES", code.toString().replace("System.out.", "out."));
        assertThat(output("Recipes", recipes, "write", type, store))
                .isNotEmpty()
                .isEqualTo(shown.toString());
        return all.toString();
    }

    /// Compiles a class, calls one of its methods, and returns what that prints.
    private <T> String output(String name, String text, String method, Class<T> type, T argument) throws Exception {
        Path classes = Files.createTempDirectory(directory, name);
        Path source = Files.writeString(classes.resolve(name + ".java"), text);
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        messages,
                        messages,
                        "-proc:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        classes.toString(),
                        source.toString());
        assertThat(result).describedAs(messages.toString(UTF_8)).isZero();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            loader.loadClass(name)
                    .getMethod(method, type, PrintStream.class)
                    .invoke(null, argument, new PrintStream(out, true, UTF_8));
        }
        return out.toString(UTF_8);
    }

    private static String program(String name) throws IOException {
        try (InputStream text = OneVocabularyTest.class.getResourceAsStream(name + ".txt")) {
            return new String(text.readAllBytes(), UTF_8);
        }
    }

    /// Records with the same name have the same components in the same order, and enums with the
    /// same name have the same constants.
    @Test
    void typesOfOneName_sayTheSame() throws Exception {
        Map<String, String> differences = new TreeMap<>();
        for (String name : sharedNames()) {
            Map<String, String> embedded = shapes(Class.forName("dev.longboat.api." + name));
            shapes(Class.forName("dev.longboat.client." + name)).forEach((type, served) -> {
                String here = embedded.getOrDefault(type, served);
                if (!here.equals(served)) {
                    differences.put(type, here + " and " + served);
                }
            });
        }
        assertThat(differences.keySet()).describedAs("%s", differences).isEqualTo(DIFFERENT.keySet());
    }

    private static List<String> sharedNames() throws IOException {
        Set<String> served = publicTypes("client");
        return publicTypes("api").stream().filter(served::contains).sorted().toList();
    }

    private static Set<String> publicTypes(String module) throws IOException {
        Path classes = Path.of(
                "..", module.equals("api") ? "store" : "clients", module, "target/classes/dev/longboat", module);
        try (Stream<Path> files = Files.list(classes)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".class") && !name.contains("$") && !name.contains("-"))
                    .map(name -> name.replace(".class", ""))
                    .filter(name -> isPublic("dev.longboat." + module + "." + name))
                    .collect(Collectors.toSet());
        }
    }

    private static boolean isPublic(String name) {
        try {
            return Modifier.isPublic(Class.forName(name, false, OneVocabularyTest.class.getClassLoader())
                    .getModifiers());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns the components or constants of a type and of the types inside it, by their names.
    /// Ordinary classes are left out, because their state is private.
    private static Map<String, String> shapes(Class<?> type) {
        Map<String, String> shapes = new TreeMap<>();
        shape(type).ifPresent(shape -> shapes.put(type.getSimpleName(), shape));
        for (Class<?> inner : type.getClasses()) {
            shape(inner).ifPresent(shape -> shapes.put(type.getSimpleName() + "." + inner.getSimpleName(), shape));
        }
        return shapes;
    }

    private static Optional<String> shape(Class<?> type) {
        if (type.isRecord()) {
            return Optional.of(Arrays.stream(type.getRecordComponents())
                    .map(part -> part.getType().getSimpleName() + " " + part.getName())
                    .toList()
                    .toString());
        }
        return type.isEnum()
                ? Optional.of(Arrays.stream(type.getEnumConstants())
                        .map(Object::toString)
                        .sorted()
                        .toList()
                        .toString())
                : Optional.empty();
    }
}
