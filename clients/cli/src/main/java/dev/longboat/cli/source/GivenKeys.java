package dev.longboat.cli.source;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.util.Arrays;

/// Keys and ranges as a user or an etcd gives them. Immutable; holds nothing.
public final class GivenKeys {
    private GivenKeys() {}

    /// Returns a key of any length, also one that [Key#of(String)] refuses. The source that is
    /// asked judges it: a server refuses it in its own words, and an etcd may have longer keys.
    public static Key key(byte[] bytes) {
        byte[] stored = Arrays.copyOf(KeyRange.all().storedFrom(), bytes.length + 1);
        System.arraycopy(bytes, 0, stored, 1, bytes.length);
        return Key.ofStored(stored);
    }

    /// Returns a range that has no end if `to` is empty.
    public static KeyRange between(byte[] from, byte[] to) {
        return to.length == 0 ? KeyRange.from(from) : KeyRange.between(from, to);
    }

    /// Returns a range that includes both keys.
    public static KeyRange through(Key first, Key last) {
        return KeyRange.ofStored(first.stored(), KeyRange.only(last).storedTo());
    }
}
