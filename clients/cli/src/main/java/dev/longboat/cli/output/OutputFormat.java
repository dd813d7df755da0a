package dev.longboat.cli.output;

/// The format of standard output. Immutable.
public enum OutputFormat {
    /// Aligned columns for people.
    table,
    /// One JSON document.
    json,
    /// One JSON document on each line.
    ndjson,
    /// Comma-separated values for spreadsheets.
    csv,
    /// The bytes as they are.
    raw,
    /// A .env file. This and the following formats are for `export` alone.
    env,
    /// A .properties file.
    properties,
    /// Nested names in YAML.
    yaml,
    /// Nested names in JSON.
    json_tree;

    public boolean isForExportOnly() {
        return compareTo(raw) > 0;
    }

    @Override
    public String toString() {
        return name().replace('_', '-');
    }
}
