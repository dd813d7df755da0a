/// The words in which a program speaks to a store.
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module dev.longboat.api {
    requires static org.jspecify;
    requires static com.google.errorprone.annotations;

    exports dev.longboat.api;
    exports dev.longboat.api.internal to
            dev.longboat.backup,
            dev.longboat.client,
            dev.longboat.engine,
            dev.longboat.etcd,
            dev.longboat.grpc.server,
            dev.longboat.optimistic,
            dev.longboat.raft,
            dev.longboat.rows,
            dev.longboat.schedule,
            dev.longboat.upgrade,
            longboat.access,
            longboat.calls,
            longboat.peers,
            longboat.quorum,
            longboat.survey;
}
