package dev.longboat.grpc.method;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Freshness;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the metadata `longboat-freshness`, in which a caller says how fresh the reads of a call
/// must be (G10). Holds no state.
final class FreshnessHeader {
    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("longboat-freshness", Metadata.ASCII_STRING_MARSHALLER);

    private static final Pattern BOUND = Pattern.compile("(age-ms|revision)=([0-9]{1,18})");

    private FreshnessHeader() {}

    /// Returns what a beginning call asks for. A single server is always fresh, and so does not
    /// look.
    ///
    /// @throws RefusedException when the metadata cannot be understood
    static Freshness of(Metadata headers, GuardedStore store) {
        return parse(store.isReplica() ? headers.get(KEY) : null);
    }

    /// Returns what a value of the metadata asks for.
    static Freshness parse(@Nullable String text) {
        if (text == null || text.equals("newest")) {
            return Freshness.NEWEST;
        }
        Matcher bound = BOUND.matcher(text);
        if (!bound.matches()) {
            throw new RefusedException(
                    ErrorReason.MESSAGE_MALFORMED,
                    "the metadata " + KEY.name()
                            + " is newest, age-ms=N or revision=N, with 1 to 18 digits for N, not '" + text + "'");
        }
        long number = Long.parseLong(bound.group(2));
        return text.startsWith("age") ? new Freshness.Within(Duration.ofMillis(number)) : new Freshness.AtLeast(number);
    }
}
