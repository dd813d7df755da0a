/// The words in which a program speaks to a store.
@SuppressWarnings("module") // The modules that it exports to are compiled later.
module dev.longboat.api {
    requires static org.jspecify;
    requires static com.google.errorprone.annotations;

    exports dev.longboat.api;
    exports dev.longboat.api.internal to
            dev.longboat.client,
            dev.longboat.engine,
            longboat.quorum;
}
