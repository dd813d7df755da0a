package dev.longboat.api.internal;

import dev.longboat.api.Finding;
import java.util.List;

/// What `StoreVerifier` or `StoreDoctor` found out about a store's files. Immutable.
///
/// @param findings in the order in which they were found; empty when all is well
/// @param segments the number of undamaged journal segments
/// @param tables the number of undamaged tables
/// @param rows the number of rows in these tables
/// @param values the number of values that were read through pointers, because they are not in rows
/// @param bytes the number of bytes that were read from files
/// @param revision the newest revision of the store; 0 when it is unknown
public record StoreReport(
        List<Finding> findings, int segments, int tables, long rows, long values, long bytes, long revision) {
    public StoreReport {
        findings = List.copyOf(findings);
    }

    /// Whether everything that was durable is as it was written.
    public boolean isSound() {
        return findings.stream().noneMatch(finding -> finding.kind() == Finding.Kind.DAMAGE);
    }

    /// Whether the store has the format of an earlier release. The next opening upgrades it.
    public boolean isOlderFormat() {
        return findings.stream().anyMatch(Finding::isOlderFormat);
    }
}
