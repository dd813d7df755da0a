package dev.longboat.server.node;

import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.WebPort;

/// What a run prepares before it has a store, and keeps when a node's store is replaced. Immutable.
///
/// @param webPort answers health checks meanwhile
record Startup(String version, WebPort webPort, RootUser rootUser) {
    /// Returns the parts of a run. Nothing listens yet.
    static Startup of(ServerConfig config, String version, Listening listening, SecretFiles secrets) {
        RootUser rootUser = new RootUser(config, listening, secrets.rootPassword());
        return new Startup(version, new WebPort(config, listening), rootUser);
    }
}
