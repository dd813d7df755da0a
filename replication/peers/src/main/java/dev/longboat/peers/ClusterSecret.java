package dev.longboat.peers;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The secret that all nodes of a cluster with TLS may share. Whoever proves it needs no ticket.
/// Immutable.
///
/// It is never sent. But a node shows its proof to whoever listens at an address, who could then
/// try guesses at leisure. So the secret must be random, and a password will not do.
public final class ClusterSecret {
    private static final String ALGORITHM = "HmacSHA256";
    private static final int CHARACTERS_MIN = 32;

    /// Of 32 random hexadecimal digits, fewer than this differ once in thirty million times.
    private static final int DISTINCT_CHARACTERS_MIN = 8;

    private final SecretKeySpec key;

    private ClusterSecret(String text) {
        this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /// Returns the secret that a text holds. White space around it does not count.
    ///
    /// @throws IllegalArgumentException when it is too short, or plainly not random
    public static ClusterSecret of(String text) {
        String secret = text.strip().replace("\r\n", "\n");
        if (secret.length() < CHARACTERS_MIN) {
            throw new IllegalArgumentException(
                    "the secret has " + secret.length() + " characters, and needs at least " + CHARACTERS_MIN);
        }
        boolean repeatsItself = (secret + secret).indexOf(secret, 1) < CHARACTERS_MIN;
        if (repeatsItself || secret.chars().distinct().count() < DISTINCT_CHARACTERS_MIN) {
            throw new IllegalArgumentException("the secret repeats itself, and must be random");
        }
        return new ClusterSecret(secret);
    }

    /// Returns what shows that one side of a connection has this secret.
    ///
    /// @param side differs for the two sides, so that neither can repeat what the other has said
    /// @param binding known to these two sides only, and different for each connection
    byte[] proof(String side, byte[] binding) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(side.getBytes(StandardCharsets.US_ASCII));
            return mac.doFinal(binding);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no " + ALGORITHM, e);
        }
    }

    /// Returns what recognises this secret again, and proves nothing.
    String digest() {
        return HexFormat.of().formatHex(proof("longboat digest", new byte[0]));
    }

    /// Never says what the secret is.
    @Override
    public String toString() {
        return "a cluster secret";
    }
}
