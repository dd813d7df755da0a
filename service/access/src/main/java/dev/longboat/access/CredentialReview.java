package dev.longboat.access;

import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Order;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tells which credentials are new, and which still count. It reads the credentials themselves, and
/// not the audit trail, which an administrator can flood. Safe for concurrent use.
public final class CredentialReview {
    private final Access access;
    private final Store store;
    private final Register register;
    private final Clock clock;

    /// The last change of a user, role or token. Immutable.
    ///
    /// @param kind `user`, `role` or `token`
    /// @param name the id, for a token
    /// @param owner the user of a token; otherwise empty
    public record Change(String kind, String name, String owner, KeyVersion version) {}

    CredentialReview(Access access, Store store, Register register, Clock clock) {
        this.access = access;
        this.store = store;
        this.register = register;
        this.clock = clock;
    }

    /// Returns what exists and was made or changed after a revision or since a time, oldest first.
    /// May block.
    public List<Change> changes(Principal by, long afterRevision, long sinceMillis) {
        access.requireAdmin(by, "see all users");
        List<Change> changes = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot();
                KeyCursor cursor = snapshot.keys(AccessKeys.WHO, Order.ASCENDING)) {
            while (cursor.next()) {
                KeyValue stored = cursor.current();
                if (stored.version().revision() > afterRevision
                        || stored.version().stampMs() >= sinceMillis) {
                    change(stored).ifPresent(changes::add);
                }
            }
        }
        changes.sort(Comparator.comparingLong(change -> change.version().revision()));
        return changes;
    }

    private static Optional<Change> change(KeyValue stored) {
        if (AccessKeys.TOKENS.contains(stored.key())) {
            Token token = StoredToken.of(stored).about();
            return Optional.of(new Change("token", token.id(), token.user(), stored.version()));
        }
        boolean isUser = AccessKeys.USERS.contains(stored.key());
        return isUser || AccessKeys.ROLES.contains(stored.key())
                ? Optional.of(new Change(isUser ? "user" : "role", AccessKeys.name(stored.key()), "", stored.version()))
                : Optional.empty();
    }

    /// Whether the user of a certificate exists, and it has neither expired nor been revoked.
    public boolean isValid(CertifiedUser certified) {
        People people = register.known().people();
        return clock.wallMillis() <= certified.endMillis()
                && people.accepts(certified)
                && people.user(certified.name()).isPresent();
    }
}
