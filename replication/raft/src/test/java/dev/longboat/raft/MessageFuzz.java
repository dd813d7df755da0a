package dev.longboat.raft;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;

/// Decodes any bytes as a message between nodes, after it has added their checksum. They must be
/// dropped, or give a message that survives another encoding.
/// `make fuzz TARGET=raft` starts here. Immutable; holds nothing.
public final class MessageFuzz {
    private MessageFuzz() {}

    /// Jazzer calls the public method of this name.
    public static void fuzzerTestOneInput(byte[] input) {
        var _ = accepts(input);
    }

    static boolean accepts(byte[] input) {
        CRC32C checksum = new CRC32C();
        checksum.update(input);
        ByteBuffer sealed = ByteBuffer.allocate(input.length + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        sealed.put(input).putInt((int) checksum.getValue());
        Optional<byte[]> encoded = MessageCodec.decode(sealed.array()).map(MessageCodec::encode);
        encoded.ifPresent(bytes -> {
            if (!Arrays.equals(
                    bytes, MessageCodec.encode(MessageCodec.decode(bytes).orElseThrow()))) {
                throw new AssertionError("a message has changed on its way");
            }
        });
        return encoded.isPresent();
    }
}
