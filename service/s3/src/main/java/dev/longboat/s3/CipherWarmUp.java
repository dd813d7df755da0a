package dev.longboat.s3;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import java.security.GeneralSecurityException;

/// Makes the JIT compile AES-GCM. Safe for concurrent use.
///
/// HotSpot uses the processor's instructions for it only after thousands of calls, however long the
/// messages are. Pieces alone would take gigabytes to get there, at a fraction of the speed. So
/// short messages go before each long one, which costs little once the code is compiled. A single
/// burst would depend on how busy the compiler is at that moment.
final class CipherWarmUp {
    private static final int LONG_BYTES_MIN = 1 << 20;
    private static final int BYTES_PER_CALL = 4096;
    private static final int MESSAGE_BYTES = 64;

    private CipherWarmUp() {}

    /// Prepares for a message of this length. It uses a key of its own, because a key may encrypt
    /// only so many messages.
    static void before(int bytes) throws GeneralSecurityException {
        if (bytes < LONG_BYTES_MIN) {
            return;
        }
        Aead cipher = KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, RegistryConfiguration.get())
                .getPrimitive(RegistryConfiguration.get(), Aead.class);
        byte[] message = new byte[MESSAGE_BYTES];
        for (int call = 0; call < bytes / BYTES_PER_CALL; call++) {
            var _ = cipher.decrypt(cipher.encrypt(message, message), message);
        }
    }
}
