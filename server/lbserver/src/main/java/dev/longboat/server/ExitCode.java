package dev.longboat.server;

/// Says how the process ended. `docs/server.md` lists the codes; they do not change.
/// Immutable.
enum ExitCode {
    /// A signal stopped the server, or a command that starts none has succeeded.
    STOPPED(0),
    /// The command line, the environment or the configuration file is wrong.
    USAGE(2),
    /// The data directory is damaged.
    DATA_DAMAGED(65),
    /// The last backup has failed or was left out, or a destination cannot be initialised.
    BACKUP_FAILED(69),
    /// Something happened that must not happen.
    INTERNAL(70),
    /// The server cannot listen on an address.
    CANNOT_LISTEN(71),
    /// The data directory cannot be created, read or written.
    DATA_UNUSABLE(73),
    /// The store failed while it ran: a write or sync was refused.
    STORE_FAILED(74),
    /// The data directory is in use.
    DATA_LOCKED(75),
    /// The data directory is not a store, or has a format that this version does not know.
    DATA_FOREIGN(76);

    private final int status;

    ExitCode(int status) {
        this.status = status;
    }

    int status() {
        return status;
    }
}
