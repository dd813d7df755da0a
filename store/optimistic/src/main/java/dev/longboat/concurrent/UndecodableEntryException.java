package dev.longboat.concurrent;

/// A [Codec] of a [StoreMap] has refused a stored key or value. Immutable.
public final class UndecodableEntryException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final byte[] key;
    private final byte[] bytes;

    /// @param cause what the codec has thrown
    public UndecodableEntryException(String message, byte[] key, byte[] bytes, Throwable cause) {
        super(message, cause);
        this.key = key.clone();
        this.bytes = bytes.clone();
    }

    /// Returns the key in the store, with the prefix of the map.
    public byte[] key() {
        return key.clone();
    }

    /// Returns the bytes that the codec has refused.
    public byte[] bytes() {
        return bytes.clone();
    }
}
