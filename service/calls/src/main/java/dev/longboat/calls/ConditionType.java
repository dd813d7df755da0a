package dev.longboat.calls;

import java.util.Locale;
import java.util.Set;

/// The kinds of trouble that need a person. Their names are public, and never change. Each has a
/// row in `docs/troubleshooting.md`. Immutable.
public enum ConditionType {
    BACKUP_DAMAGED,
    BACKUP_FAILING(Trait.PASSING),
    BACKUP_OLD,
    BROKER_UNREACHABLE(Trait.PASSING),
    CERTIFICATE_EXPIRING,
    CERTIFICATE_INVALID(Trait.CRITICAL),
    CERTIFICATE_NOT_RENEWED,
    CHECK_FAILED(Trait.PASSING),
    CLIENT_CERTIFICATE_EXPIRING,
    CLOCK_SKEW(Trait.PASSING),
    COMMITS_AHEAD(Trait.UNRESTRICTED),
    DAMAGE(Trait.CRITICAL, Trait.UNRESTRICTED),
    ETCD_COPY_STALLED(Trait.PASSING),
    FORMER_CLUSTER(Trait.CRITICAL),
    LEADER_LACKS_COMMITS(Trait.CRITICAL, Trait.OBSERVED),
    NO_LEADER(Trait.CRITICAL, Trait.PASSING, Trait.UNRESTRICTED, Trait.OBSERVED),
    NODE_SILENT(Trait.PASSING, Trait.UNRESTRICTED, Trait.OBSERVED),
    NODE_UNREADY(Trait.PASSING, Trait.UNRESTRICTED, Trait.OBSERVED),
    NODE_WARNING,
    OPTIONS_DIFFER(Trait.PASSING),
    REPLICA_DIFFERS(Trait.CRITICAL, Trait.UNRESTRICTED),
    SITE_SILENT(Trait.PASSING),
    SITE_STALLED(Trait.PASSING),
    SPACE_LOW,
    STORE_FULL(Trait.CRITICAL, Trait.UNRESTRICTED),
    USERS_UNCONFIRMED(Trait.CRITICAL);

    /// How a condition is treated. Immutable.
    public enum Trait {
        /// Calls fail, or data is at stake. Any other condition is a warning.
        CRITICAL,
        /// A start, an election or a retry causes it for a moment, so the log waits a little.
        PASSING,
        /// Whoever has any right may learn its name. All else needs the right to read all keys.
        UNRESTRICTED,
        /// Each node of a cluster sees it for itself, so none passes it on. Its subject is a node.
        OBSERVED
    }

    @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
    private final Set<Trait> traits;

    ConditionType(Trait... traits) {
        this.traits = Set.of(traits);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /// Returns the public name, such as `space_low`.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// Returns `critical` or `warning`.
    public String severity() {
        return is(Trait.CRITICAL) ? "critical" : "warning";
    }
}
