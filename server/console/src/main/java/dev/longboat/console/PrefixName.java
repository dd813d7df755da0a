package dev.longboat.console;

import dev.longboat.api.internal.Utf8;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/// A prefix of keys in a document: as text if it is UTF-8, otherwise in Base64. Immutable.
record PrefixName(Optional<String> prefix, Optional<String> prefixBase64) {
    /// No prefix: both fields are left out.
    static final PrefixName NONE = new PrefixName(Optional.empty(), Optional.empty());

    static PrefixName of(byte[] prefix) {
        Optional<String> text = Utf8.decode(prefix);
        return new PrefixName(
                text,
                text.isPresent()
                        ? Optional.empty()
                        : Optional.of(Base64.getEncoder().encodeToString(prefix)));
    }

    /// Returns the innermost folder that has all keys with this prefix.
    static PrefixName folderOf(byte[] prefix) {
        int end = prefix.length;
        while (end > 0 && prefix[end - 1] != '/') {
            end--;
        }
        return of(Arrays.copyOf(prefix, end));
    }
}
