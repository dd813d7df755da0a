package dev.longboat.bench.systems;

import java.nio.file.Path;

/// A product that takes part in an experiment, through one of its doors. Immutable.
///
/// @param door empty for the usual one
public record Contestant(Product product, String door) {
    public Contestant {
        if (!product.doors().contains(door)) {
            throw new IllegalArgumentException(
                    product.name() + " has no API '" + door + "'; it has " + product.doors());
        }
    }

    /// Reads a text such as `longboat` or `longboat/session`. A text such as
    /// `old=../old/bin/lbserver` gives a name to the server of another build, or to three of its
    /// nodes if the name ends with `-cluster`.
    ///
    /// @throws IllegalArgumentException when there is no such product, or it has no such door
    public static Contestant parse(String text) {
        String[] sides = text.split("=", 2);
        String[] parts = sides[0].split("/", 2);
        if (parts[0].matches("lmdb|mvstore|.*-embedded")) {
            throw new IllegalArgumentException("only 'engine --batches' measures " + parts[0]);
        }
        Product product = sides.length < 2 ? Product.named(parts[0]) : build(parts[0], Path.of(sides[1]));
        return new Contestant(product, parts.length < 2 ? "" : parts[1]);
    }

    private static Product build(String name, Path launcher) {
        return name.endsWith(Product.CLUSTER_SUFFIX) ? Product.cluster(name, launcher) : Product.server(name, launcher);
    }

    /// Returns a text such as `longboat/session`.
    public String name() {
        return door.isEmpty() ? product.name() : product.name() + "/" + door;
    }
}
