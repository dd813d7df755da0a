package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A second `then` replaces and warns once in a process, and `andThen` appends.
@Tag("ci")
final class SecondThenTest {
    @ParameterizedTest
    @ValueSource(strings = {"api", "client"})
    void secondThen_warnsOnce_withTheCallersLine(String library, @TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("Twice.java"), """
                import dev.longboat.%s.*;
                void main() {
                    Operation a = Operation.get("a");
                    Transaction kept = Transaction.when().then(a).andThen(a).otherwise(a).andOtherwise(a, a);
                    Transaction dropped = kept.then(a).otherwise(a);
                    IO.println(Stream.of(kept, dropped).map(t -> t.then().size() + "/" + t.otherwise().size()).toList());
                }
                """.formatted(library));

        String output = new Workspace(directory, Map.of("CLASSPATH", System.getProperty("java.class.path")))
                .using(Path.of(System.getProperty("java.home"), "bin", "java"))
                .run("java -XX:TieredStopAtLevel=1 Twice.java");

        assertThat(output).contains("[2/3, 1/1]", "Twice.java:5").containsOnlyOnce("andThen(...)");
    }
}
