package dev.longboat.mesh;

/// A [Mesh] must no longer speak for its site. Another one may, in a new epoch.
final class EpochEndedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private EpochEndedException(String why) {
        super(why);
    }

    /// As when another node of the site's cluster leads.
    static EpochEndedException superseded() {
        return new EpochEndedException("another start of this site has taken over");
    }

    /// @param witness the site that has shown it
    static EpochEndedException setBack(String witness) {
        return new EpochEndedException(witness + " remembers more of this site than it does itself, as after a"
                + " return to a snapshot or a backup; all sites will compare their keys with it");
    }
}
