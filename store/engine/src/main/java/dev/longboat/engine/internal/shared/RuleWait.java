package dev.longboat.engine.internal.shared;

import dev.longboat.api.RetentionRule;
import java.time.Instant;

/// A rule for a prefix that forgets nothing more for now, because a client of etcd may still need
/// that history. It goes on with the next `StoreCore.compactAsync`. Immutable.
///
/// @param compactedRevision the store's `StoreCore.compactedRevision`; 0 if the rule waits for the
///     first compaction
/// @param until when the rule goes on if nobody compacts
public record RuleWait(RetentionRule rule, long compactedRevision, Instant until) {}
