package dev.longboat.dist;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Finds the repository in which a test runs. Immutable.
final class Checkout {
    private Checkout() {}

    static Path root() {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.exists(root.resolve("mvnw"))) {
            root = Objects.requireNonNull(root.getParent());
        }
        return root;
    }
}
