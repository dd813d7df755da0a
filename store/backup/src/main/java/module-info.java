/// Copies of a store: backups and checkpoints.
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module dev.longboat.backup {
    requires transitive dev.longboat.api;
    requires transitive dev.longboat.disk;
    requires dev.longboat.journal;
    requires static org.jspecify;

    exports dev.longboat.backup;
    exports dev.longboat.backup.internal to
            dev.longboat.engine,
            dev.longboat.etcd,
            dev.longboat.grpc.server,
            dev.longboat.raft,
            dev.longboat.schedule,
            longboat.access,
            longboat.calls;
}
