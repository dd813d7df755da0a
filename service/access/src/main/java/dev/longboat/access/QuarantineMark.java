package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.engine.Snapshot;
import java.util.List;
import java.util.Optional;

/// The key with which a salvage begins a [UserQuarantine]. Immutable.
///
/// @param sinceMillis the time of the salvage
/// @param formerPasswords the hashes of the passwords that `root` had before, as far as known
record QuarantineMark(long sinceMillis, List<String> formerPasswords) {
    /// Reads it. May block on disk.
    static Optional<QuarantineMark> read(Snapshot snapshot) {
        return Found.of(snapshot, KeyRange.only(AccessKeys.QUARANTINE), QuarantineMark::decode).all().stream()
                .findFirst();
    }

    private static QuarantineMark decode(KeyValue stored) {
        return new QuarantineMark(
                stored.version().stampMs(), Fields.decode(stored.value().text()).all("password"));
    }

    /// An older certificate may have been revoked. A new one is how `root` replaces a lost
    /// password.
    boolean admits(CertifiedUser shown) {
        return shown.name().equals(UserQuarantine.ROOT) && shown.madeMillis() > sinceMillis;
    }
}
