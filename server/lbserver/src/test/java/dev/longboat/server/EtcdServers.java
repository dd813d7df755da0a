package dev.longboat.server;

import dev.longboat.schedule.BackupPlan;
import dev.longboat.schedule.ScheduledBackups;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Given;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.server.config.Settings;
import dev.longboat.server.node.Running;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/// Starts servers with an etcd port in this process, and ends them and their channels. Safe for
/// concurrent use.
final class EtcdServers implements AutoCloseable {
    private final Path folder;
    private final List<Running> running = new CopyOnWriteArrayList<>();
    private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

    EtcdServers(Path folder) {
        this.folder = folder;
    }

    /// Initialises a destination of backups, and returns it as the value of `--backup-to`.
    static String destination(Path directory) {
        ScheduledBackups.init(BackupPlan.to(directory));
        return directory.toString();
    }

    static int port(RunningServer server) {
        return server.etcd().orElseThrow().listening().port();
    }

    ServerConfig config(Map<Setting, String> settings) throws ConfigException {
        Map<Setting, Given> given = new EnumMap<>(Setting.class);
        Map.of(
                        Setting.DATA,
                                folder.resolve(settings.getOrDefault(Setting.NODE, "data"))
                                        .toString(),
                        Setting.PORT, "0",
                        Setting.ETCD_PORT, "0",
                        Setting.LISTEN, "127.0.0.1",
                        Setting.HTTP_PORT, "off",
                        Setting.MEMORY, "32MiB",
                        Setting.BALLAST, "0")
                .forEach((setting, text) -> given.put(setting, new Given(text, "test")));
        settings.forEach((setting, text) -> given.put(setting, new Given(text, "test")));
        return ConfigReading.config(new Settings(given, List.of(), List.of()), Machine.here());
    }

    RunningServer start(Map<Setting, String> settings) throws ConfigException, IOException {
        RunningServer server = RunningServer.start(config(settings), "test");
        running.add(server);
        return server;
    }

    /// Starts a node on a thread of its own, because it waits for the others.
    CompletableFuture<RunningNode> startNode(String name, String plan) {
        return startNode(Map.of(Setting.NODE, name, Setting.CLUSTER, plan));
    }

    CompletableFuture<RunningNode> startNode(Map<Setting, String> settings) {
        CompletableFuture<RunningNode> started = new CompletableFuture<>();
        Thread.ofPlatform().start(() -> {
            try {
                ServerConfig config = config(settings);
                RunningNode node = RunningNode.start(config, "test", new CompletableFuture<>())
                        .orElseThrow();
                running.add(node);
                started.complete(node);
            } catch (ConfigException | IOException | RuntimeException e) {
                started.completeExceptionally(e);
            }
        });
        return started;
    }

    ManagedChannel connect(RunningServer server) {
        return connect(NettyChannelBuilder.forAddress("127.0.0.1", port(server)).usePlaintext());
    }

    ManagedChannel connect(NettyChannelBuilder builder) {
        ManagedChannel channel = builder.build();
        channels.add(channel);
        return channel;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        running.forEach(Running::close);
    }
}
