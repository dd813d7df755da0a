package dev.longboat.server.node;

import dev.longboat.peers.EntranceException;
import dev.longboat.peers.Member;
import dev.longboat.peers.MemberOptions;
import dev.longboat.peers.PeerOptions;
import dev.longboat.raft.NodeOptions;
import dev.longboat.server.backup.Founding;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.listen.WebPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Opens the member of a node, and waits while its name is not known: an orchestrator may publish
/// that only after the process has started. Confined to the thread that starts the node.
public final class NodeOpening {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.NodeOpening");
    private static final long RETRY_MILLIS = 500;

    /// The backlog for nodes that lag takes at most this part of the disk, while nobody needs it.
    private static final int BACKLOG_SHARE = 32;

    private final ServerConfig config;
    private final NodeConfig node;
    private final CompletableFuture<?> stop;

    /// What the log has been told last.
    private String logged = "";

    /// @param stop ends every wait when it completes
    NodeOpening(ServerConfig config, CompletableFuture<?> stop) {
        this.config = config;
        this.node = config.node().orElseThrow();
        this.stop = stop;
    }

    /// Makes this process remember the answers of name servers for a second, unless its operator
    /// has chosen a time. Java would remember an address for 30 s and its absence for 10 s, while a
    /// restarted container has a new one at once. It works only before the first name is looked up.
    public static void shortenNameCache() {
        if (System.getProperty("sun.net.inetaddr.ttl") == null
                && Security.getProperty("networkaddress.cache.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
        }
    }

    /// Waits for the node's own name if `--listen` has it. Other unknown names are mistakes.
    ///
    /// @return false when the wait was ended
    boolean awaitListenName() {
        Optional<String> name = node.host().filter(config.listen()::contains);
        while (name.isPresent() && !isKnown(name.get())) {
            if (!pause(waiting(name.get() + " is neither an address nor a known host name"))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isKnown(String name) {
        try {
            var _ = InetAddress.getByName(name);
            return true;
        } catch (UnknownHostException _) {
            return false;
        }
    }

    /// Refuses to found a cluster that could then not be served, because it would have no users. A
    /// store from which it is founded may bring some.
    void checkUsers(Listening listening, RootUser rootUser) throws ConfigException {
        try {
            if (node.isFounder()
                    && config.backups().foundFrom().isEmpty()
                    && RootUser.isExposed(config, listening)
                    && !rootUser.isWanted()
                    && !Member.hasCluster(config.data())) {
                throw Protection.lackOfUsers(config, listening, "no users");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Opens the member.
    ///
    /// @param webPort tells health checks what the node waits for
    /// @return empty when the wait was ended
    /// @throws UncheckedIOException when it cannot be opened
    Optional<Member> open(String version, Listening listening, SecretFiles secrets, WebPort webPort) {
        MemberOptions options = memberOptions(version, listening);
        PeerOptions peerOptions = peerOptions(listening, secrets);
        if (config.backups().foundFrom().isPresent() && !node.isFounder()) {
            LOGGER.log(System.Logger.Level.INFO, "--found-from counts only at the first node of --cluster");
        }
        while (true) {
            try {
                Member member = Member.open(config.data(), options, peerOptions);
                webPort.waitsFor(() -> trouble(member));
                return Optional.of(member);
            } catch (IOException e) {
                if (!(e instanceof EntranceException refusal && refusal.isTemporary())) {
                    throw new UncheckedIOException(e);
                }
                String sentence = waiting(String.valueOf(e.getMessage()));
                webPort.waitsFor(() -> sentence);
                if (!pause(sentence)) {
                    return Optional.empty();
                }
            }
        }
    }

    private String trouble(Member member) {
        String trouble = member.here().getTrouble();
        return trouble.isEmpty() ? node.entrance().name() + " is starting." : trouble;
    }

    private String waiting(String reason) {
        return node.entrance().name() + " waits for its address: " + reason + ".";
    }

    /// @return false when the wait was ended
    private boolean pause(String sentence) {
        if (!sentence.equals(logged)) {
            logged = sentence;
            LOGGER.log(System.Logger.Level.WARNING, sentence);
        }
        stop.copy().completeOnTimeout(null, RETRY_MILLIS, TimeUnit.MILLISECONDS).join();
        return !stop.isDone();
    }

    private PeerOptions peerOptions(Listening listening, SecretFiles secrets) {
        PeerOptions options =
                listening.isEverywhere() ? PeerOptions.DEFAULTS.withListeningEverywhere() : PeerOptions.DEFAULTS;
        options = secrets.clusterSecret().map(options::withSecret).orElse(options);
        options = options.withSeed(new Founding(config.backups(), config.data(), config.node()));
        return node.listenAddress().map(options::withListenAddress).orElse(options);
    }

    private MemberOptions memberOptions(String version, Listening listening) {
        NodeOptions usual = NodeOptions.of(RunningServer.storeOptions(config));
        long backlogBytes =
                Math.min(usual.backlogBytes(), DiskShare.bytes(config.data(), config.quotaBytes()) / BACKLOG_SHARE);
        String rest = (listening.isLoopback() ? "" : " --listen 0.0.0.0") + (config.insecure() ? " --insecure" : "");
        return new MemberOptions(
                node.entrance(),
                node.address(),
                config.insecure(),
                new NodeOptions(usual.store(), backlogBytes, usual.messageBytes()),
                version,
                invited -> "lbserver --join " + invited.issuer() + " --ticket "
                        + invited.ticket().text() + rest);
    }
}
