package dev.longboat.formats;

import java.util.Locale;
import java.util.Optional;

/// The kinds of file that pairs are read from. Immutable.
public enum Format {
    /// Lines of `NAME=VALUE`.
    ENV,
    /// The format of `java.util.Properties`.
    PROPERTIES,
    /// A table with a column of keys and one of values.
    CSV,
    /// Nested names.
    YAML,
    /// Tables of nested names.
    TOML,
    /// Lines of `NAME=VALUE` in sections.
    INI,
    /// Whichever of the four formats below the beginning of the text looks like.
    JSON,
    /// Nested names, whatever they are called.
    JSON_TREE,
    /// Objects with a key and a value, one after another or in an array.
    NDJSON,
    /// What `consul kv export` writes.
    CONSUL,
    /// What `etcdctl get -w json` writes.
    ETCD;

    /// Returns the format that the name of a file tells.
    static Optional<Format> ofName(String name) throws FormatException {
        String lower = name.toLowerCase(Locale.ROOT);
        return switch (lower.substring(lower.lastIndexOf('.') + 1)) {
            case "env" -> Optional.of(ENV);
            case "properties" -> Optional.of(PROPERTIES);
            case "csv", "tsv" -> Optional.of(CSV);
            case "yaml", "yml" -> Optional.of(YAML);
            case "toml" -> Optional.of(TOML);
            case "ini", "cnf" -> Optional.of(INI);
            case "json", "jsonc" -> Optional.of(JSON);
            case "ndjson", "jsonl" -> Optional.of(NDJSON);
            case "xlsx", "xls", "ods", "numbers" -> throw new FormatException(0, Problem.WORKBOOK);
            default -> lower.matches("(.*[/\\\\])?\\.env\\.[^/\\\\]*") ? Optional.of(ENV) : Optional.empty();
        };
    }

    /// Whether an export in this format is a program's configuration, which cannot hold every key.
    public boolean isConfiguration() {
        return this == ENV || this == PROPERTIES || this == YAML || this == JSON_TREE;
    }

    /// Whether an export in this format has nested names, and can have other values than strings.
    public boolean isNested() {
        return this == YAML || this == JSON_TREE;
    }

    /// Returns the name that people type, such as `json-tree`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
