package dev.longboat.access;

import java.util.Optional;

/// What the header `authorization` of a request says: `Bearer TOKEN`, with the hash of the token.
/// Whoever keeps it need not hash the token again when the same header comes again. Immutable.
public final class Authorization {
    private static final String SCHEME = "Bearer ";

    private final String header;
    private final String hash;

    private Authorization(String header, String hash) {
        this.header = header;
        this.hash = hash;
    }

    /// Reads a header. If it has no token, this shows only when one is needed.
    public static Authorization of(String header) {
        boolean hasToken = header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
        return new Authorization(
                header,
                hasToken ? Secrets.hash(header.substring(SCHEME.length()).strip()) : "");
    }

    /// Whether the header has a token.
    boolean hasToken() {
        return !hash.isEmpty();
    }

    /// Returns the id of the token. It is empty for what has not the form of a token, which may be
    /// a password.
    Optional<String> tokenId() {
        return hasToken() && header.contains(" " + Secrets.PREFIX)
                ? Optional.of(StoredToken.idOf(hash))
                : Optional.empty();
    }

    /// Whether it was read from the same header.
    public boolean isOf(String other) {
        return header.equals(other);
    }

    /// The hash by which the token is found.
    ///
    /// @throws UnauthenticatedException when there is no token
    String hash() {
        if (!hasToken()) {
            throw new UnauthenticatedException("the header `authorization` must be `Bearer TOKEN`");
        }
        return hash;
    }
}
