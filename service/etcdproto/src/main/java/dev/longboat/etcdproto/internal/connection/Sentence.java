package dev.longboat.etcdproto.internal.connection;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.Locale;

/// A message in English, in the parts from which `lbclient` translates it. Immutable.
///
/// @param arguments a [ByteString] among them is a key
public record Sentence(String english, List<Object> arguments) {
    public static Sentence of(String english, Object... arguments) {
        return new Sentence(english, List.of(arguments));
    }

    /// Returns what a failure says.
    public static Sentence about(Throwable failure) {
        return failure instanceof EtcdException known
                ? known.sentence()
                : new Sentence("%s", List.of(String.valueOf(failure.getMessage())));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                english,
                arguments.stream()
                        .map(it -> it instanceof ByteString key ? TextFormat.escapeBytes(key) : it)
                        .toArray());
    }
}
