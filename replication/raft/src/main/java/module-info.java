/// Several nodes that hold the same store.
@SuppressWarnings("module") // The peers are compiled later.
module dev.longboat.raft {
    requires transitive dev.longboat.engine;
    requires microraft;
    requires org.slf4j; // MicroRaft needs it, and has no descriptor in which to say so.
    requires static org.jspecify;
    requires static com.google.errorprone.annotations;

    exports dev.longboat.raft;
    exports dev.longboat.raft.internal to
            longboat.peers;
}
