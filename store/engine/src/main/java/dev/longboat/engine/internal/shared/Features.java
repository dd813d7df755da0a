package dev.longboat.engine.internal.shared;

import dev.longboat.manifest.ManifestState;

/// A set of features: kinds of stored bytes that earlier releases cannot read. Programs have no use
/// for it. Immutable.
///
/// An entry names the features that it needs, and a store records them in its manifest before it
/// writes the entry, so that a release which lacks one refuses the store. A single store uses a
/// feature as soon as it needs it. The leader of a cluster uses one that is not [#REQUIRED] once
/// every member has announced it, and from then on for good.
///
/// @param bits one for each feature, the same as in the manifest
public record Features(long bits) {
    /// No feature.
    public static final Features NONE = new Features(0);

    /// Leases that end with their last key, and the stored deadlines of long leases.
    public static final Features LEASE_UPKEEP = new Features(ManifestState.LEASE_UPKEEP);

    /// The compacted revision, and the settings that say what is forgotten below it.
    public static final Features TRIM_STATE = new Features(ManifestState.TRIM_STATE);

    /// What a store needs to take the place of an etcd: entries that move the revision ahead, and
    /// users by etcd's rules.
    public static final Features ETCD_SETUP = new Features(ManifestState.ETCD_SETUP);

    /// A store whose id is not that of its cluster.
    public static final Features SEEDED = new Features(ManifestState.SEEDED);

    /// Sites that keep unsettled writes, know which keys they share, and confine others.
    public static final Features LAST_WRITES = new Features(ManifestState.LAST_WRITES);

    /// Entries whose commit time is before that of the last one, and records of wrong stamps.
    public static final Features CLOCK_CORRECTIONS = new Features(ManifestState.CLOCK_CORRECTIONS);

    /// Users or a site in quarantine after a salvage. No entry names it.
    public static final Features QUARANTINE = new Features(ManifestState.QUARANTINE);

    /// Rules of retention for prefixes, and reverts that leave prefixes out.
    public static final Features PREFIX_RETENTION = new Features(ManifestState.PREFIX_RETENTION);

    /// Leases of puts whose deadline is in real time.
    public static final Features REAL_DEADLINES = new Features(ManifestState.REAL_DEADLINES);

    /// Messages, changes of several revisions, and the marks of undos. They share a bit.
    public static final Features NOTES = REAL_DEADLINES;

    /// What release 1.5.0 announces, and waits to hear from the others. A node that lacks any of it
    /// is refused, so these need no check. The bits 0x100, 0x800, 0x1000 and 0x10000 are in no
    /// manifest.
    public static final Features REQUIRED = new Features(0x7d974);

    /// What this release announces.
    public static final Features SUPPORTED = REQUIRED.union(REAL_DEADLINES);

    /// Whether this set has every feature of another one.
    public boolean containsAll(Features other) {
        return (other.bits & ~bits) == 0;
    }

    /// Returns the features that are in both sets.
    public Features intersection(Features other) {
        return new Features(bits & other.bits);
    }

    /// Returns the features that are in either set.
    public Features union(Features other) {
        return new Features(bits | other.bits);
    }
}
