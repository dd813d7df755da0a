package dev.longboat.api;

/// A version of a key with its value. Immutable; the value may still lie on disk.
public record KeyValue(KeyVersion version, Value value) {
    /// The key.
    public Key key() {
        return version.key();
    }

    /// Compares the versions first, so that values are read only if those are equal.
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that && version.equals(that.version) && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return version.hashCode();
    }
}
