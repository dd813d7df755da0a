/// The embeddable store.
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module dev.longboat.engine {
    requires transitive dev.longboat.api;
    requires transitive dev.longboat.backup;
    requires transitive dev.longboat.disk;
    requires dev.longboat.journal;
    requires dev.longboat.table;
    requires dev.longboat.rows;
    requires dev.longboat.manifest;
    requires transitive dev.longboat.optimistic;
    requires dev.longboat.upgrade;
    requires static org.jspecify;
    requires static com.google.errorprone.annotations;

    exports dev.longboat.engine;
    exports dev.longboat.engine.internal.core to
            dev.longboat.etcd,
            dev.longboat.grpc.server,
            dev.longboat.raft,
            dev.longboat.schedule,
            longboat.access,
            longboat.peers,
            longboat.quorum,
            longboat.survey;
    exports dev.longboat.engine.internal.node to
            dev.longboat.raft;
    exports dev.longboat.engine.internal.repair to
            dev.longboat.raft,
            dev.longboat.schedule;
    exports dev.longboat.engine.internal.shared to
            dev.longboat.etcd,
            dev.longboat.grpc.server,
            dev.longboat.raft,
            dev.longboat.schedule,
            longboat.access,
            longboat.calls,
            longboat.peers,
            longboat.quorum,
            longboat.survey;
    exports dev.longboat.engine.internal.site to
            longboat.access;
}
