package dev.longboat.api.internal;

import dev.longboat.api.InvalidRequestException;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How far a watch has come, and in which store. A copy has the id of its original, and may use the
/// same revisions for other changes. It commits these at other times, so a position has a time too.
/// Immutable.
///
/// @param millis by when the store had the revision; 0 if that is not known
/// @param isExact whether the revision was committed in that very millisecond
public record WatchPosition(long revision, UUID store, long millis, boolean isExact) {
    private static final Pattern TEXT =
            Pattern.compile("([0-9]{1,18})@([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-(at|by)([0-9]{1,18})");

    /// Reads what [#toString] has written.
    ///
    /// @throws InvalidRequestException when the text is none
    public static WatchPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE, "this is no position that a watch has given");
        }
        return new WatchPosition(
                Long.parseLong(parts.group(1)),
                UUID.fromString(parts.group(2)),
                Long.parseLong(parts.group(4)),
                parts.group(3).equals("at"));
    }

    @Override
    public String toString() {
        return revision + "@" + store + (isExact ? "-at" : "-by") + millis;
    }
}
