package dev.longboat.server;

import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.Finding;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFailedException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.api.StoreLockedException;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.LockedException;
import dev.longboat.engine.internal.inspect.StoreDoctor;
import dev.longboat.engine.internal.inspect.StoreDump;
import dev.longboat.engine.internal.inspect.StoreVerifier;
import dev.longboat.peers.EntranceException;
import dev.longboat.raft.Node;
import dev.longboat.s3.BackupLocation;
import dev.longboat.server.backup.RecoveryCommands;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.host.OperatingSystem;
import dev.longboat.server.listen.Port;
import dev.longboat.server.node.NodeOpening;
import dev.longboat.server.node.Running;
import dev.longboat.server.node.RunningNode;
import dev.longboat.server.node.RunningServer;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.BindException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One run of the server: from a configuration to an exit code. Confined to the main thread.
final class ServerRun {
    private static final System.Logger LOGGER = System.getLogger(ServerRun.class.getName());

    private final ServerConfig config;
    private final PrintStream out;
    private final PrintStream err;
    /// Completes with the signal that stops the run, or exceptionally with the failure of the
    /// store.
    private final CompletableFuture<String> end = new CompletableFuture<>();

    ServerRun(ServerConfig config, PrintStream out, PrintStream err) {
        this.config = config;
        this.out = out;
        this.err = err;
    }

    ExitCode run() {
        Logging.choose(config.logFormat(), config.logLevel());
        Thread.setDefaultUncaughtExceptionHandler(new LastResort());
        Signals.handle(end::complete);
        String version = Version.current();
        try {
            Optional<String> foreign = ConfigCheck.dataOfEtcd(config);
            if (foreign.isPresent()) {
                return told(ExitCode.DATA_FOREIGN, foreign.get());
            }
            return config.node().isPresent() ? runNode(version) : runAlone(version);
        } catch (UncheckedIOException e) {
            return told(e);
        } catch (ConfigException e) {
            e.faults().forEach(this::tell);
            return ExitCode.USAGE;
        } catch (StoreException e) {
            return told(e);
        } catch (IOException e) {
            tell("cannot listen on " + String.join(", ", config.listen()) + ", " + ports() + ": " + rootMessage(e)
                    + ". Is another server running" + OperatingSystem.here().otherCauseOfTakenPort()
                    + "? --port picks another port, 0 a free one; so do --http-port,"
                    + " --etcd-port and --text-port");
            return ExitCode.CANNOT_LISTEN;
        }
    }

    private ExitCode runAlone(String version) throws ConfigException, IOException {
        try (RunningServer server = RunningServer.start(config, version, end)) {
            List<String> screen = StartScreen.lines(config, server, version, secondsSinceStart());
            CompilerPriority.start(); // Not earlier, because it would lengthen the start by a tenth.
            return serve(server, screen);
        } catch (CancellationException _) {
            return stoppedEarly();
        }
    }

    private ExitCode stoppedEarly() {
        LOGGER.log(System.Logger.Level.INFO, "{0}: stopped", end.join());
        return ExitCode.STOPPED;
    }

    private ExitCode runNode(String version) throws ConfigException, IOException {
        CompilerPriority.start(); // A node works for the others before it is ready.
        NodeOpening.shortenNameCache();
        Optional<RunningNode> started = RunningNode.start(config, version, end);
        if (started.isEmpty()) {
            return stoppedEarly();
        }
        try (RunningNode node = started.get()) {
            var _ = node.generatedPassword()
                    .thenAccept(
                            password -> out.println(String.join("\n", StartScreen.passwordLines(config, password))));
            return serve(node, StartScreen.lines(config, node, version, secondsSinceStart()));
        }
    }

    private ExitCode serve(Running server, List<String> screen) {
        var _ = server.failure().thenAccept(end::completeExceptionally);
        screen.forEach(out::println);
        out.flush();
        try {
            String signal = end.join();
            LOGGER.log(System.Logger.Level.INFO, "{0}: stopping", signal);
        } catch (java.util.concurrent.CompletionException e) {
            if (e.getCause() instanceof EntranceException refusal) {
                throw new UncheckedIOException(refusal); // The node has been turned away.
            }
            LOGGER.log(System.Logger.Level.ERROR, "the store has failed, the server ends", e.getCause());
            server.abandon();
            Logging.end();
            // The disk may be faulty, so nothing more is written, not even the mark of an orderly
            // end.
            Runtime.getRuntime().halt(ExitCode.STORE_FAILED.status());
        }
        return stop(server);
    }

    /// Stops in order, and says whether the store was whole until the end.
    private static ExitCode stop(Running server) {
        Optional<Throwable> failure;
        try {
            server.close();
            failure = Optional.ofNullable(server.failure().getNow(null));
        } catch (StoreException | UncheckedIOException e) {
            failure = Optional.of(e);
        }
        if (failure.isPresent()) {
            LOGGER.log(System.Logger.Level.ERROR, "stopped, but the store has failed", failure.get());
            return ExitCode.STORE_FAILED;
        }
        if (server.backupDebt().isPresent()) {
            LOGGER.log(
                    System.Logger.Level.ERROR,
                    "stopped, everything acknowledged is on disk, but not in a backup: {0}",
                    server.backupDebt().get());
            return ExitCode.BACKUP_FAILED;
        }
        LOGGER.log(System.Logger.Level.INFO, "stopped, everything acknowledged is on disk");
        return ExitCode.STOPPED;
    }

    /// Makes the place of `--backup-to` ready for backups.
    ExitCode initBackups() throws ConfigException {
        BackupLocation place =
                config.backups().to().orElseThrow(() -> new ConfigException("init-backups needs --backup-to"));
        try {
            out.println(
                    place + (place.initialise(config.backups().s3()) ? " is now" : " was already") + " initialised");
            return ExitCode.STOPPED;
        } catch (IOException | StoreException e) {
            return told(ExitCode.BACKUP_FAILED, place + " cannot be initialised: " + FileErrors.describe(e));
        }
    }

    /// Describes the files in the data directory and changes nothing. No server should have the
    /// directory open.
    ExitCode dump() {
        try {
            StoreDump.describe(config.data(), out::println);
            return ExitCode.STOPPED;
        } catch (StoreException e) {
            return toldOfTool(e);
        }
    }

    /// Checks everything in the data directory against its checksums, and changes nothing.
    ExitCode verify() {
        try {
            StoreReport report = StoreVerifier.verify(config.data(), line -> out.println("read    " + line));
            report.findings().stream()
                    .filter(Finding::isOlderFormat)
                    .forEach(finding -> out.println("note    " + finding.problem() + "; " + finding.advice()));
            report.findings().stream()
                    .filter(finding -> finding.kind() == Finding.Kind.DAMAGE)
                    .forEach(finding -> out.println(RecoverCommand.damage(finding)));
            return verdict(report);
        } catch (StoreException e) {
            return toldOfTool(e);
        }
    }

    /// Explains the state of the data directory, and makes the safe repairs if `repair` is set.
    ExitCode doctor(boolean repair) {
        try {
            return verdict(StoreDoctor.examine(config.data(), repair, out::println));
        } catch (StoreException e) {
            return toldOfTool(e);
        }
    }

    /// Tells why a command that starts no server has failed. It may read a node's directory.
    private ExitCode toldOfTool(StoreException e) {
        if (e instanceof StoreFormatException && isOfNode()) {
            return told(ExitCode.DATA_FOREIGN, e.getMessage() + ". Nothing was changed");
        }
        return told(e);
    }

    private ExitCode verdict(StoreReport report) {
        out.println(report.isSound() ? "verdict sound" : "verdict damaged");
        return report.isSound() ? ExitCode.STOPPED : ExitCode.DATA_DAMAGED;
    }

    /// Tells why a node cannot start.
    private ExitCode told(UncheckedIOException failure) {
        IOException e = Objects.requireNonNull(failure.getCause());
        String message = FileErrors.describe(e);
        return switch (e) {
            case EntranceException _ -> told(ExitCode.USAGE, message);
            case BindException _ -> {
                tell(
                        message
                                + ". Is this node running already, or is that the address of another machine? --peer-address chooses another address, and --peer-listen another place to listen");
                yield ExitCode.CANNOT_LISTEN;
            }
            case LockedException _ -> told(new StoreLockedException(message, e));
            case ForeignFormatException _ -> told(new StoreFormatException(message, e));
            case DamagedFileException _ -> told(new CorruptionException(message, e));
            default -> told(new StoreFailedException(message, e));
        };
    }

    private boolean isOfNode() {
        try {
            return Node.isAt(LinuxDisk.at(config.data()));
        } catch (IOException _) {
            return false;
        }
    }

    private ExitCode told(StoreException e) {
        String data = "the data directory " + config.data().toAbsolutePath().normalize() + " ";
        return switch (e) {
            case StoreLockedException _ ->
                told(ExitCode.DATA_LOCKED, data + "is in use: " + e.getMessage() + " (--data)");
            case StoreFormatException _
            when config.node().isEmpty() && isOfNode() -> {
                tell(data
                        + "belongs to a node of a cluster. Start it with its --node and --cluster, its --front and --join, or"
                        + " its --join and"
                        + " --ticket; if the other nodes are lost, use lbserver recover. Nothing was changed");
                yield ExitCode.DATA_FOREIGN;
            }
            case StoreFormatException _ -> {
                tell(data + "cannot be used: " + problem(e) + ". Nothing was changed; give another with --data");
                if (e.getCause() instanceof ForeignFormatException foreign && foreign.mayBeDamage()) {
                    adviseSalvage("if it is a damaged store, this copies what is left into a new one: ");
                }
                yield ExitCode.DATA_FOREIGN;
            }
            case CorruptionException _ -> {
                tell(data + "is damaged: " + problem(e)
                        + ". Nothing was changed"
                        + (config.node().isEmpty() && config.backups().to().isPresent()
                                ? " but for the repairs that the log names"
                                : "")
                        + "; keep a copy of it, and "
                        + (config.node().isPresent()
                                ? "start the node with an empty one only if lbclient cluster status shows a leader and no"
                                        + " damage at another node. Otherwise this may be the last good copy: see lbserver recover"
                                : "salvage it or bring it back from a backup"));
                adviseSalvage("to copy what is left into a new store, run: ");
                yield ExitCode.DATA_DAMAGED;
            }
            case CompressionException _ ->
                told(ExitCode.USAGE, e.getMessage() + " (--compression). Nothing was changed");
            case ResourceExhaustedException _, StoreFailedException _ ->
                told(ExitCode.DATA_UNUSABLE, data + "cannot be opened: " + e.getMessage());
            case InvalidRequestException _ -> told(ExitCode.USAGE, e.getMessage() + ". Nothing was changed");
            default -> throw e;
        };
    }

    /// Leaves out the engine's advice to salvage, which knows nothing of the server's backups.
    private String problem(StoreException e) {
        String message = String.valueOf(e.getMessage());
        return isSalvageable() && message.contains("StoreRecovery.salvage") && e.getCause() instanceof IOException cause
                ? String.valueOf(cause.getMessage())
                : message;
    }

    private void adviseSalvage(String preface) {
        if (isSalvageable()) {
            tell(preface + new RecoveryCommands(config.backups()).recover(config.data()));
        }
    }

    /// The damage may also be in the source of `--found-from`, and the directory empty.
    private boolean isSalvageable() {
        return config.node().isEmpty()
                && Stream.of(DataDirectory.IDENTITY, "journal", "tables")
                        .map(config.data()::resolve)
                        .anyMatch(Files::exists);
    }

    private String ports() {
        return Arrays.stream(Port.values())
                .filter(port -> !port.numbers(config).isEmpty())
                .map(port -> port.numbers(config).stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", ", port.label() + " ", "")))
                .collect(Collectors.joining(", "));
    }

    private ExitCode told(ExitCode code, String fault) {
        tell(fault);
        return code;
    }

    private void tell(String fault) {
        err.println("lbserver: " + fault);
    }

    private static String rootMessage(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return String.valueOf(root.getMessage());
    }

    private static double secondsSinceStart() {
        return ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0;
    }
}
