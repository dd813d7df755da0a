package dev.longboat.engine.internal.shared;

import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import java.util.Optional;

/// An update as a site holds it. Immutable; the value may still lie on disk.
///
/// @param value that of a put
/// @param revision the revision of this site that has brought it
/// @param lender the site that has sent it here, so that others may have it from there; empty if it
///     was made here, or may have been. That of a `RewrittenVersion` made here is this site
public record Held(Update update, Optional<Value> value, long revision, Optional<String> lender) {
    /// Returns the rank of the update.
    public Rank rank() {
        return update.rank();
    }

    /// Whether the update is a put.
    public boolean isPut() {
        return update.kind() == Update.Kind.PUT;
    }

    /// Returns a put beside its key as readers are told of it; empty for any other update.
    public Optional<KeyValue> pair() {
        long ordinal = rank().ordinal();
        return value.map(it -> new KeyValue(
                new KeyVersion(
                        update.key(),
                        revision,
                        0,
                        revision,
                        ordinal,
                        ordinal,
                        rank().stampMs(),
                        0,
                        update.author(),
                        it.size()),
                it));
    }
}
