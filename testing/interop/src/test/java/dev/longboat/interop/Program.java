package dev.longboat.interop;

import dev.longboat.rig.Child;
import dev.longboat.rig.Tool;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A program with its arguments. Immutable.
record Program(List<String> words) {
    Program {
        words = List.copyOf(words);
    }

    static Program of(Path file) {
        return new Program(List.of(file.toString()));
    }

    /// Returns `lbserver` or `lbclient`, as `make` has built them in this checkout.
    static Program ours(String name) {
        return of(checkout().resolve("bin").resolve(name));
    }

    /// Returns a script of this checkout.
    static Program script(String name) {
        return of(checkout().resolve("scripts").resolve(name));
    }

    /// Returns `etcd`, `etcdctl` or `etcdutl` 3.5.16.
    static Program etcd(String name) {
        return of(Installed.tool(name, "etcd"));
    }

    /// Returns a program that `scripts/tool` installs.
    static Program tool(String name, String condaPackage) {
        return of(Installed.tool(name, condaPackage));
    }

    static Path checkout() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            directory = directory.resolve("..").normalize();
        }
        return directory;
    }

    /// Returns this program with more arguments.
    Program with(String... arguments) {
        return new Program(Stream.concat(words.stream(), Stream.of(arguments)).toList());
    }

    /// Returns this program with more variables in its environment.
    Program withVariables(Map<String, String> variables) {
        return of(Path.of("env"))
                .with(variables.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toArray(String[]::new))
                .with(words.toArray(String[]::new));
    }

    /// Runs the program to its end, and returns its output and its errors, without outer blanks.
    ///
    /// @throws IOException when it fails; the message has its output
    String run(String... arguments) throws IOException {
        return new Tool(with(arguments).words()).run();
    }

    /// Starts the program, and does not wait for it.
    ///
    /// @param log the file to which its output is appended
    Child start(Path log) throws IOException {
        return new Child(words, Map.of(), log);
    }
}
