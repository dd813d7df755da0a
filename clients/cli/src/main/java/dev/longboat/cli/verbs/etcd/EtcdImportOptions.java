package dev.longboat.cli.verbs.etcd;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.process.ExitCode;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.etcd.EtcdSnapshot;
import dev.longboat.cli.verbs.access.PasswordOption;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import dev.longboat.etcdproto.internal.copy.EtcdSource;
import dev.longboat.etcdproto.internal.copy.Sides;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The part of `lbclient import` that copies an etcd or its snapshot. Confined to the main thread.
public final class EtcdImportOptions {
    @Option(
            names = "--follow",
            description = "From etcd: keep the server a live copy, while etcd stays in use. Repeat it to resume.")
    private boolean follow;

    @Option(
            names = "--finish",
            description = "End --follow, once etcd's writers have stopped: compare both sides, and start the leases."
                    + " With --dry-run, only compare.")
    private boolean finish;

    @Option(names = "--source-ca", paramLabel = "FILE", description = "Use TLS, and trust this authority of etcd.")
    private @Nullable Path authority;

    @Option(names = "--source-cert", paramLabel = "FILE", description = "Use TLS, and show this certificate to etcd.")
    private @Nullable Path certificate;

    @Option(names = "--source-key", paramLabel = "FILE", description = "The private key of --source-cert.")
    private @Nullable Path key;

    @Mixin
    private PasswordOption password = new PasswordOption();

    /// Whether a source is meant to be an etcd.
    public static boolean isEtcd(String source) {
        return source.startsWith("etcd://") || source.startsWith("etcds://");
    }

    public boolean isGiven() {
        return follow || finish || access().isGiven();
    }

    /// Returns the option that makes this the import of a live copy, whose changes are etcd's.
    public Optional<String> liveOption() {
        return follow || finish ? Optional.of(follow ? "--follow" : "--finish") : Optional.empty();
    }

    private EtcdAccess access() {
        return new EtcdAccess("--source", authority, certificate, key, password);
    }

    /// Whether the server has admitted this client without a login or a certificate.
    private static boolean isOpen(Call call) {
        String user = call.client().access().whoAmI().user();
        return (user.isEmpty() || user.equals("guest")) && !call.target().certified();
    }

    /// Imports the keys with a prefix from a snapshot.
    public static ExitCode run(Call call, EtcdSnapshot snapshot, byte[] prefix, boolean replace, boolean dryRun)
            throws IOException {
        try {
            Sides sides = ServerStore.sides(call, new SnapshotKeys(snapshot), prefix);
            return call.succeed(new EtcdImport(call, sides).run(replace, dryRun));
        } catch (EtcdException | CopyException e) {
            return CopyException.of(e).report(call);
        }
    }

    /// Imports the keys with a prefix from the etcd at a URL.
    public ExitCode run(Call call, String url, byte[] prefix, boolean replace, boolean dryRun) throws IOException {
        refuseIf(follow && (finish || dryRun), "give --finish and --dry-run without --follow");
        try (EtcdConnection connection = access().connect(call, url)) {
            EtcdSource source = new EtcdSource(connection);
            Sides sides = ServerStore.sides(call, source, prefix);
            if (!finish && (certificate != null || EtcdUrl.parse(url).user().isPresent()) && isOpen(call)) {
                call.say(
                        "warning: etcd is read with a login or a certificate, but anybody may read the copy, with all its secrets; start the server with --secure");
            }
            if (follow) {
                new FollowingImport(call, sides).run(replace);
            } else if (finish) {
                Cutover cutover = new Cutover(call, sides);
                call.report().facts(dryRun ? cutover.compare() : cutover.run(replace));
            } else {
                call.report().facts(new EtcdImport(call, sides).run(replace, dryRun));
            }
            return ExitCode.OK;
        } catch (EtcdException | CopyException e) {
            return CopyException.of(e).report(call);
        }
    }
}
