/// Transactions as functions, maps, locks and queues, which the engine and the client share.
@SuppressWarnings("module") // The modules that may use this one are compiled later.
module dev.longboat.optimistic {
    requires transitive dev.longboat.api;
    requires static org.jspecify;

    exports dev.longboat.concurrent;
    exports dev.longboat.optimistic to
            dev.longboat.client,
            dev.longboat.engine,
            dev.longboat.raft,
            longboat.quorum;
}
