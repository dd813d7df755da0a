package dev.longboat.engine;

import dev.longboat.api.Finding;
import dev.longboat.disk.DataDirectory;
import java.util.List;

/// What a [salvage][StoreRecovery#salvage] has made of a store. Immutable.
///
/// @param lastRevision the newest revision that was found
/// @param lastCommitMillis when that was made, in milliseconds since 1970; 0 if that is not known
/// @param revision the revision at which the new store goes on
/// @param keys how many keys of programs the new store has
/// @param damage the first damage in each damaged file. It may have cost nothing
/// @param losses how many [SalvageLoss]es there were. The file [#LOSSES] lists them
/// @param advice the next steps, such as those before users or other sites can use the new store
public record SalvageReport(
        long lastRevision,
        long lastCommitMillis,
        long revision,
        long keys,
        List<Finding> damage,
        long losses,
        List<String> advice) {
    /// The name of the text file in the new directory. It exists only if there were losses.
    public static final String LOSSES = DataDirectory.LOSSES;

    public SalvageReport {
        damage = List.copyOf(damage);
        advice = List.copyOf(advice);
    }
}
