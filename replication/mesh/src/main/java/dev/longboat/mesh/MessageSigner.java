package dev.longboat.mesh;

import dev.longboat.api.internal.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/// Signs the messages of a site, and checks those of others. A signed message is its JSON with two
/// more fields. They stand at fixed places, so that nothing of a stranger is parsed:
///
/// ```
/// {"signer":"bergen:KEY", ... ,"signature":"86 characters"}
/// ```
///
/// The signature is that of Ed25519 over the SHA-256 of all bytes before its comma. Immutable.
final class MessageSigner {
    static final int SECRET_BYTES = Ed25519PrivateKeyParameters.KEY_SIZE;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final Pattern HEAD = Pattern.compile("\\{\"signer\":\"([^\"]+)\",");
    private static final Pattern TAIL = Pattern.compile(",\"signature\":\"([A-Za-z0-9_-]{86})\"}");
    private static final int HEAD_BYTES_MAX = 96;
    private static final int TAIL_BYTES = 102;

    private final Ed25519PrivateKeyParameters secret;
    private final Introduction own;

    MessageSigner(String site, byte[] secret) {
        this.secret = new Ed25519PrivateKeyParameters(secret);
        this.own = new Introduction(
                site, BASE64.encodeToString(this.secret.generatePublicKey().getEncoded()));
    }

    Introduction own() {
        return own;
    }

    /// @param json an object with at least one field
    byte[] sign(byte[] json) {
        byte[] head = ("{\"signer\":\"" + own + "\",").getBytes(StandardCharsets.US_ASCII);
        ByteBuffer signed = ByteBuffer.allocate(head.length + json.length - 2 + TAIL_BYTES);
        byte[] hash = hash(signed.put(head).put(json, 1, json.length - 2).array());
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        secret.sign(Ed25519.Algorithm.Ed25519, null, hash, 0, hash.length, signature, 0);
        String tail = ",\"signature\":\"" + BASE64.encodeToString(signature) + "\"}";
        return signed.put(tail.getBytes(StandardCharsets.US_ASCII)).array();
    }

    /// Returns who claims to have signed a message; empty if the bytes are none.
    static Optional<Introduction> signer(byte[] signed) {
        Matcher head = HEAD.matcher(text(signed, 0, Math.min(signed.length, HEAD_BYTES_MAX)));
        try {
            return head.lookingAt() && signed.length >= head.end() + TAIL_BYTES
                    ? Optional.of(Introduction.parse(head.group(1)))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Whether a message has been signed by its [#signer], and not changed since.
    static boolean isTrue(byte[] signed, Introduction signer) {
        Matcher tail = TAIL.matcher(text(signed, signed.length - TAIL_BYTES, TAIL_BYTES));
        byte[] hash = hash(signed);
        Base64.Decoder decoder = Base64.getUrlDecoder();
        return tail.matches()
                && Ed25519.verify(
                        decoder.decode(tail.group(1)), 0, decoder.decode(signer.key()), 0, hash, 0, hash.length);
    }

    private static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    }

    private static byte[] hash(byte[] signed) {
        MessageDigest sha = Sha256.begin();
        sha.update(signed, 0, signed.length - TAIL_BYTES);
        return sha.digest();
    }
}
