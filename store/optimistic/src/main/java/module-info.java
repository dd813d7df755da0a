/// Runs functions as optimistic transactions, for the engine and the client alone.
@SuppressWarnings("module") // The modules that may use this one are compiled later.
module dev.longboat.optimistic {
    requires static org.jspecify;

    exports dev.longboat.optimistic to
            dev.longboat.client,
            dev.longboat.engine;
}
