package dev.longboat.console;

import dev.longboat.api.Key;
import java.util.Optional;

/// A key in a document: as text if it is UTF-8, otherwise in Base64. Immutable.
record KeyName(Optional<String> key, Optional<String> keyBase64) {
    static KeyName of(Key key) {
        PrefixName name = PrefixName.of(key.bytes());
        return new KeyName(name.prefix(), name.prefixBase64());
    }
}
