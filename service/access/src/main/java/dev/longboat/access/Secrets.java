package dev.longboat.access;

import dev.longboat.api.internal.Sha256;
import dev.longboat.disk.Randomness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// Makes tokens and other random bytes. A token is so long that nobody can guess it, so a plain
/// hash of it is enough, and quick. Safe for concurrent use.
record Secrets(Randomness randomness) {
    static final String PREFIX = "lbt_";
    private static final int TOKEN_BYTES = 32;

    /// Returns a new token: `lbt_` and 32 random bytes in Base64 for URLs.
    String token() {
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes(TOKEN_BYTES));
    }

    /// Returns random bytes.
    ///
    /// @param count a multiple of 8
    byte[] bytes(int count) {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            bytes.putLong(randomness.nextLong());
        }
        return bytes.array();
    }

    /// Returns the SHA-256 of a token in hexadecimal digits.
    static String hash(String token) {
        return Sha256.hexOf(token.getBytes(StandardCharsets.UTF_8));
    }
}
