package dev.longboat.server;

import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.TrimSettings;
import dev.longboat.disk.DataDirectory;
import dev.longboat.peers.Address;
import dev.longboat.proto.v1.NodeState;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.RetentionText;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.TrimConfig;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.node.Protection;
import dev.longboat.server.node.RootUser;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The text that is printed when a server is ready: its addresses, its data directory, commands to
/// try, and the last line, for which programs wait. Immutable.
final class StartScreen {
    /// The name that Docker and Podman give to a container's machine, unless they are told another.
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{12}");

    private StartScreen() {}

    static List<String> lines(ServerConfig config, RunningServer server, String version, double seconds) {
        StoreStatistics store = server.store().statistics();
        String holds = String.format(
                Locale.ROOT,
                "  holds       %,d %s at revision %,d, in %s; %s",
                store.keys(),
                store.keys() == 1 ? "key" : "keys",
                store.revision(),
                mib(store.journalBytes() + store.tableBytes()),
                RetentionText.told(server.store().settings().retention()));
        return lines(config, server, version, seconds, holds, List.of());
    }

    /// A node does not say what it holds, because it may not have caught up yet.
    static List<String> lines(ServerConfig config, RunningNode node, String version, double seconds) {
        NodeState here = node.member().here();
        String place = "  node        " + here.getName() + ", which other nodes reach at " + here.getPeerAddress();
        List<String> lines = new ArrayList<>(lines(config, node.server(), version, seconds, place, node.invitations()));
        if (!here.getReady()) {
            lines.add(lines.size() - 1, here.getTrouble() + " It listens already, and logs when it begins to serve.");
        }
        return lines;
    }

    /// @param about a line about the store or the node
    /// @param invitations the commands that start other nodes
    private static List<String> lines(
            ServerConfig config,
            RunningServer server,
            String version,
            double seconds,
            String about,
            List<String> invitations) {
        Listening listening = server.listening();
        boolean showsLogin = server.protection().fingerprint().isPresent();
        String command = ClientCommand.here();
        String client = command + (showsLogin || listening.port() == 50051 ? " " : " --port " + listening.port() + " ");
        List<String> lines = new ArrayList<>(List.of(
                "Longboat " + version,
                "  listens on  " + String.join(" and ", listening.names()) + ", " + reach(config, listening),
                "  data in     " + config.data().toAbsolutePath().normalize(),
                "  store       " + server.store().id().toString().replace("-", ""),
                about,
                "  memory      " + mib(config.memoryBytes()) + " for caches and memtables"));
        if (!config.publicNames().isEmpty()) {
            lines.add("  also called " + String.join(", ", config.publicNames()));
        }
        server.site().ifPresent(site -> lines.addAll(site.describe()));
        server.etcd()
                .ifPresent(etcd -> lines.add("  etcd on     "
                        + String.join(" and ", etcd.listening().names()) + ", announced as " + etcd.url()));
        TrimSettings trim = server.store().trimSettings();
        if (!trim.equals(TrimSettings.defaults())
                || (server.etcd().isPresent() && config.node().isEmpty())) {
            lines.add("  history     "
                    + TrimConfig.told(trim, server.store().settings().retention()));
        }
        List<RetentionRule> rules = server.store().prefixHorizons().rules();
        if (!rules.isEmpty()) {
            lines.add("  prefixes    as an exception, " + RetentionText.told(rules)
                    + (trim.dropsDeletedKeys() ? "" : "; the names of deleted keys stay without --deleted-keys drop"));
        }
        server.text()
                .ifPresent(text -> lines.add(
                        "  text on     " + String.join(" and ", text.listening().names())));
        server.web()
                .ifPresent(web -> lines.add("  console     " + (config.isEncrypted() ? "https://" : "http://")
                        + shown(web.listening().host(), config.publicNames()) + ":"
                        + web.listening().port() + "/"));
        if (!listening.isLoopback()
                && !config.isEncrypted()
                && server.web().isEmpty()
                && config.httpPort().isPresent()) {
            lines.add(
                    "  console     none, since others could read along; --secure gives one, and so does --http-port N");
        }
        Protection protection = server.protection();
        protection.password().map(password -> passwordLines(config, password)).ifPresent(lines::addAll);
        String address = loginAddress(config, listening);
        boolean isLocal = listening.isLoopback() || address.startsWith("localhost:");
        protection
                .fingerprint()
                .ifPresent(fingerprint -> lines.addAll(List.of(
                        "",
                        isLocal ? "To log in from this machine:" : "To log in from any machine:",
                        "  " + (listening.isLoopback() ? command : "lbclient") + " login longboat://root@" + address
                                + " --ca-fingerprint " + fingerprint)));
        if (!invitations.isEmpty()) {
            lines.addAll(List.of(
                    "", "Start the other nodes, in the order of --cluster; each ticket is good once, for a day:"));
            invitations.forEach(invitation -> lines.add("  " + invitation));
        }
        if (!config.isEncrypted() && Files.isDirectory(config.data().resolve(DataDirectory.TLS))) {
            lines.addAll(List.of(
                    "",
                    "This store was served with --secure before. Without it, clients that expect TLS cannot connect."));
        }
        boolean isQuarantined = protection.access().quarantine().isActive();
        if (isQuarantined) {
            lines.addAll(quarantineLines(client, showsLogin));
        }
        lines.addAll(List.of("", showsLogin ? "Then try:" : invitation(config)));
        if (!showsLogin && !isQuarantined && protection.access().isOn()) {
            lines.add("  " + client + "login USER");
        }
        firstCommands(config).forEach(verb -> lines.add("  " + client + verb));
        lines.addAll(List.of(
                "  " + client
                        + (config.site().isPresent()
                                ? "site status"
                                : config.node().isPresent() ? "cluster status" : "stat"),
                (SystemdJournal.isStandardError() ? "systemctl stop ends" : "Ctrl-C stops")
                        + " the server; what was acknowledged is on disk at any moment.",
                "",
                String.format(
                        Locale.ROOT, "ready on %s in %.2f s", listening.names().getFirst(), seconds)));
        return lines;
    }

    /// A write would stop the live copy of an etcd, so none is suggested there.
    private static List<String> firstCommands(ServerConfig config) {
        return config.follow().isPresent()
                ? List.of("health", "kube changes")
                : List.of("set greeting hello", "get greeting");
    }

    /// Returns what the operator of a salvaged store must do about its users.
    ///
    /// @param isSecure whether the login has been shown, and the server cannot be open to everybody
    private static List<String> quarantineLines(String client, boolean isSecure) {
        List<String> lines = new ArrayList<>(List.of(
                "",
                "This store was recovered from damage, so only root can log in. If you lack its new password, restart",
                "with another one in --root-password-file. Check the users and roles, and let them in:"));
        if (!isSecure) {
            lines.add("  " + client + "login root");
        }
        List.of("user list", "role list", "user confirm").forEach(verb -> lines.add("  " + client + verb));
        if (!isSecure) {
            lines.add("If the store never had users, then open it to everybody again:");
            List.of("auth disable", "user remove root").forEach(verb -> lines.add("  " + client + verb));
        }
        return lines;
    }

    /// Returns the lines that show the password which was made for `root`, or say where it is.
    static List<String> passwordLines(ServerConfig config, String password) {
        return RootUser.passwordFile(config)
                .map(file -> List.of(
                        "",
                        "The password of the user root is in " + file,
                        "Delete that file when you have kept the password."))
                .orElseGet(() -> List.of(
                        "", "The user root has the password  " + password, "It is shown this once and kept nowhere."));
    }

    private static String loginAddress(ServerConfig config, Listening listening) {
        return config.node()
                .flatMap(NodeConfig::clientAddress)
                .map(Address::toString)
                .orElseGet(() -> shown(listening.host(), config.publicNames()) + ":" + listening.port());
    }

    /// Returns the name to show for a host. Nobody outside a container knows its id, so a public
    /// name takes its place, or else `localhost`, where its ports are published.
    static String shown(String host, List<String> publicNames) {
        if (!CONTAINER_ID.matcher(host).matches()) {
            return host;
        }
        return publicNames.stream()
                .filter(name -> !name.startsWith("*"))
                .map(name -> name.contains(":") ? "[" + name + "]" : name)
                .findFirst()
                .orElse("localhost");
    }

    private static String reach(ServerConfig config, Listening listening) {
        String users = listening.isLoopback() ? "this machine only" : "open to the network";
        return config.isEncrypted()
                ? "TLS, " + users
                : "plaintext, " + (listening.isLoopback() ? users : "INSECURE: " + users);
    }

    /// Returns the line above the commands to try when there was no login before them.
    private static String invitation(ServerConfig config) {
        return config.isEncrypted()
                ? "Try, in another terminal, with LONGBOAT_CA naming your CA's certificate:"
                : "Try, in another terminal:";
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / 1048576.0);
    }
}
