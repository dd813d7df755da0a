package dev.longboat.engine;

import dev.longboat.api.KeyRange;
import java.util.Optional;

/// Something that a [salvage][StoreRecovery#salvage] could not bring over, or cannot vouch for.
/// Immutable.
///
/// @param keys the keys of programs that it concerns; empty if it concerns something else
/// @param description a sentence for people, which names the keys
public record SalvageLoss(Kind kind, Optional<KeyRange> keys, String description) {
    /// What is wrong, or may be.
    public enum Kind {
        /// Changes are lost whose keys are not known. So these keys may be missing or outdated, or
        /// may have come back from a deletion, and so may their earlier versions.
        UNCERTAIN,
        /// The newest value of a key is lost, and the key does not exist in the new store.
        LOST,
        /// The newest value of a key is lost, and the key has an earlier one.
        OUTDATED,
        /// The past of these keys may be incomplete. Without keys: times or authors are missing.
        HISTORY,
        /// The lease of a key is lost, so the key no longer ends by itself.
        LEASE,
        /// The horizon, the retention or another setting of the store may be an earlier one.
        SETTINGS,
        /// Users, roles or tokens may be missing or outdated, or may have come back.
        USERS,
        /// The same for what a site knows about other sites and about conflicts.
        SITE
    }

    /// Returns the line that a report has for this loss.
    @Override
    public String toString() {
        return String.format("%-9s %s", kind, description);
    }
}
