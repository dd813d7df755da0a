package dev.longboat.engine.internal.commit;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.RevisionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.TrimSettings;
import dev.longboat.engine.internal.lsm.AppliedState;
import dev.longboat.engine.internal.read.SiteKeys;
import dev.longboat.rows.TrimState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A change to the [TrimState] of a store. It takes no revision. Immutable.
public sealed interface TrimChange {
    /// Returns the trim state after this change. No entry may be in flight.
    ///
    /// @throws StoreException when the change is refused
    TrimState after(AppliedState state) throws IOException;

    /// Returns why the rules of a store do not allow a retention; empty if they do.
    static Optional<StoreException> refusalOf(Retention retention, AppliedState state) {
        List<RetentionRule> rules = state.trimState().rules();
        try {
            var _ = RetentionRule.checked(rules, retention);
            return Optional.empty();
        } catch (IllegalArgumentException _) {
            String limit = retention instanceof Retention.Versions(int count) ? "newest-" + count : "that short";
            return Optional.of(
                    conflict(
                            "the retention cannot be " + limit + " while the store has the rules " + rules
                                    + ": replace them by --retention-for, where none removes all, or by configureRetentionRules in Java"));
        }
    }

    private static StoreException conflict(String why) {
        return new InvalidRequestException(InvalidRequestException.Reason.CONFLICT, why);
    }

    /// Replaces the rules for prefixes.
    record Rules(List<RetentionRule> rules) implements TrimChange {
        public Rules {
            rules = List.copyOf(rules);
        }

        @Override
        public TrimState after(AppliedState state) throws IOException {
            return after(state, state.settings().retention());
        }

        /// Like [#after(AppliedState)], if the store had this retention.
        public TrimState after(AppliedState state, Retention retention) throws IOException {
            if (!rules.isEmpty() && SiteKeys.mayBeSite(state)) {
                throw conflict("a site cannot give a prefix a shorter history, because other sites may still need it");
            }
            TrimState next;
            try {
                next = state.trimState()
                        .withRules(
                                RetentionRule.checked(rules, retention),
                                state.reach().horizon());
            } catch (IllegalArgumentException e) {
                throw conflict(String.valueOf(e.getMessage()));
            }
            if (next.bytes() > TrimState.BYTES_MAX) {
                throw conflict(
                        "too many prefixes have had a rule: use one of them again, or move the store's horizon past theirs");
            }
            return next;
        }
    }

    /// Raises the horizons of rules. One that has been changed meanwhile keeps its horizon.
    record Horizons(Map<RetentionRule, Long> revisions) implements TrimChange {
        @Override
        public TrimState after(AppliedState state) {
            for (long revision : revisions.values()) {
                if (revision > state.revision()) {
                    throw RevisionException.future(revision, state.revision());
                }
            }
            return state.trimState().trimmedTo(rule -> revisions.getOrDefault(rule, 0L));
        }
    }

    /// Raises the compacted revision.
    record Compact(long revision) implements TrimChange {
        @Override
        public TrimState after(AppliedState state) {
            if (revision > state.revision()) {
                throw RevisionException.future(revision, state.revision());
            }
            if (revision <= state.compactedRevision()) {
                throw RevisionException.trimmed(revision, state.compactedRevision());
            }
            return state.trimState().compactedTo(revision);
        }
    }

    /// Replaces the settings.
    record Configure(TrimSettings settings) implements TrimChange {
        @Override
        public TrimState after(AppliedState state) throws IOException {
            if (settings.dropsDeletedKeys() && SiteKeys.mayBeSite(state)) {
                throw conflict(
                        "a site cannot drop deleted keys, because other sites may still send their older versions");
            }
            return state.trimState().with(settings, state.reach().horizon());
        }
    }
}
