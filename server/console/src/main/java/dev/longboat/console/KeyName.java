package dev.longboat.console;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Utf8;
import java.util.Base64;
import java.util.Optional;

/// A key in a document: as text if it is UTF-8, otherwise in Base64. Immutable.
record KeyName(Optional<String> key, Optional<String> keyBase64) {
    static KeyName of(Key key) {
        byte[] bytes = key.bytes();
        Optional<String> text = Utf8.decode(bytes);
        return new KeyName(
                text,
                text.isPresent()
                        ? Optional.empty()
                        : Optional.of(Base64.getEncoder().encodeToString(bytes)));
    }
}
