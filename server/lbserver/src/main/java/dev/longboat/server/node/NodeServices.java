package dev.longboat.server.node;

import dev.longboat.api.StoreClosedException;
import dev.longboat.peers.Member;
import dev.longboat.raft.Node;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.listen.Backing;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.Port;
import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// The services of a node for as long as it has one store. Immutable.
///
/// @param config has the ports on which they listen
/// @param exchanged completes when the store has been closed for a copy
record NodeServices(RunningServer server, ServerConfig config, CompletableFuture<Void> exchanged) {
    private static final int PORTS_TRIED = 100;

    /// Opens the services for the first time. If no port is given, they take the usual one or the
    /// next that is free. Nodes of one machine begin their search at different ports, so that each
    /// usually gets the same again.
    static NodeServices openFirst(ServerConfig config, Member member, Startup startup)
            throws ConfigException, IOException {
        if (config.given().containsKey(Setting.PORT)) {
            return open(config, member, startup, Optional.empty());
        }
        int first = config.ports().getFirst() + config.node().orElseThrow().placeOnMachine();
        for (int port = first; port < first + PORTS_TRIED; port++) {
            ServerConfig tried = with(config, Map.of(Setting.PORT, String.valueOf(port)));
            Listening listening = Listening.of(tried);
            try {
                if (listening.isFree()) {
                    return open(tried, member, startup, Optional.empty());
                }
            } catch (IOException e) {
                if (listening.isFree()) { // Otherwise another process was quicker.
                    throw e;
                }
            }
        }
        return open(config, member, startup, Optional.empty()); // This fails with the reason.
    }

    /// Opens services with the ports and certificates of these, which must have been closed.
    NodeServices reopen(Member member, Startup startup) throws ConfigException, IOException {
        return open(config, member, startup, Optional.of(server.protection()));
    }

    /// Opens the services on the node's current store.
    private static NodeServices open(ServerConfig config, Member member, Startup startup, Optional<Protection> former)
            throws ConfigException, IOException {
        member.admitsWhile(() -> false);
        Node node = member.node().join();
        while (true) {
            CompletableFuture<Void> exchanged = node.exchanged();
            Backing backing = new Backing(node.store(), Optional.of(member));
            try {
                RunningServer server = RunningServer.serve(config, backing, startup, former);
                member.admitsWhile(() -> server.protection().access().trouble().isEmpty()
                        && !startup.rootUser().isPending()
                        && node.store().equals(backing.store()));
                member.serves(server.listening().clientAddress(config, member));
                return new NodeServices(server, with(config, ports(server)), exchanged);
            } catch (StoreClosedException e) {
                backing.await(exchanged);
                if (!exchanged.isDone()) {
                    throw e;
                }
            }
        }
    }

    private static Map<Setting, String> ports(RunningServer server) {
        return Arrays.stream(Port.values()).collect(Collectors.toMap(Port::setting, port -> numbers(server, port)));
    }

    private static String numbers(RunningServer server, Port port) {
        return server.listeners()
                .at(port)
                .map(listener -> listener.listening().sockets().stream()
                        .map(socket -> String.valueOf(socket.getPort()))
                        .distinct()
                        .collect(Collectors.joining(",")))
                .orElse("off");
    }

    /// Returns a configuration with other values, which count as given where the old ones were.
    private static ServerConfig with(ServerConfig config, Map<Setting, String> values) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        given.putAll(config.given());
        values.forEach((setting, text) ->
                given.merge(setting, new Given(text, ""), (old, _) -> new Given(text, old.source())));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }
}
