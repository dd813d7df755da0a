package dev.longboat.cli.verbs.options;

import dev.longboat.api.View;
import dev.longboat.cli.process.UsageException;

/// Returns the view for a revision given on the command line, where 0 means the newest. Immutable.
public final class RevisionViews {
    private RevisionViews() {}

    public static View at(long revision) {
        if (revision < 0) {
            throw new UsageException("%s: a revision is never negative: %d", "--rev", revision);
        }
        return revision == 0 ? View.NEWEST : View.at(revision);
    }
}
