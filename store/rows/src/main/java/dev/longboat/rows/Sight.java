package dev.longboat.rows;

import dev.longboat.api.View;

/// How far a read looks along each key: a [View] combined with the revision at which the read
/// began. Immutable.
///
/// @param revisionMax the newest revision that the read sees
/// @param ordinalMax the highest ordinal that it sees; [Long#MAX_VALUE] for no limit
/// @param stampMax the highest stamp that it sees; [Long#MAX_VALUE] for no limit
/// @param skipsForgotten see [View#skipsForgotten]
record Sight(long revisionMax, long ordinalMax, long stampMax, boolean skipsForgotten) {
    /// @param began the store's revision when the read began
    static Sight of(View view, long began) {
        return new Sight(
                view.revision() == 0 ? began : Math.min(began, view.revision()),
                view.bound() instanceof View.OrdinalMax(long ordinal) ? ordinal : Long.MAX_VALUE,
                view.bound() instanceof View.StampMax(long stamp) ? stamp : Long.MAX_VALUE,
                view.skipsForgotten());
    }

    /// Whether the ordinal or the stamp is limited too.
    boolean isBounded() {
        return ordinalMax < Long.MAX_VALUE || stampMax < Long.MAX_VALUE;
    }

    boolean sees(Moment at) {
        return at.revision() <= revisionMax && at.ordinal() <= ordinalMax && at.stamp() <= stampMax;
    }

    /// Whether `put`, a version that the read does not see, proves that the key did not exist where
    /// the read looks. Only what the version records about its own past can prove this:
    ///
    /// - The key existed from its create revision up to the revision of this version.
    /// - Version 1 of a key has no version directly before it.
    /// - If version and ordinal are equal, the key had never existed before it was created.
    boolean endsBefore(Change.Put put) {
        Moment at = put.at();
        boolean first = put.version() == 1;
        boolean firstEver = put.version() == at.ordinal();
        boolean byRevision = at.revision() <= revisionMax
                || (revisionMax < put.createRevision()
                        && (firstEver || (first && at.previousRevision() <= revisionMax)));
        boolean byOrdinal = at.ordinal() <= ordinalMax || ordinalMax < 1 || (first && ordinalMax == at.ordinal() - 1);
        return byRevision && byOrdinal && at.stamp() <= stampMax;
    }
}
