package dev.longboat.mesh;

/// Decodes any bytes as a message between sites. They must give a message or be refused.
/// `make fuzz TARGET=mesh` starts here. Immutable; holds nothing.
public final class MessageFuzz {
    private MessageFuzz() {}

    /// Jazzer calls this first. Instrumenting the JSON library takes longer than an input may.
    public static void fuzzerInitialize() {
        var _ = accepts(new byte[] {'{', '}'});
    }

    /// Jazzer calls the public method of this name.
    public static void fuzzerTestOneInput(byte[] input) {
        var _ = accepts(input);
    }

    static boolean accepts(byte[] input) {
        try {
            var _ = MessageCodec.decode(input);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
