package dev.longboat.server.node;

import dev.longboat.access.Access;
import dev.longboat.disk.Clock;
import dev.longboat.disk.FileErrors;
import dev.longboat.etcdproto.internal.connection.EtcdTls;
import dev.longboat.peers.Member;
import dev.longboat.peers.internal.CaSource;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.server.listen.Backing;
import dev.longboat.server.listen.Listening;
import dev.longboat.server.tls.NodeTls;
import dev.longboat.server.tls.OwnCertificates;
import dev.longboat.server.tls.Tls;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What protects a store on the network: its users, and TLS if there is any. It follows changes of
/// the certificates. Safe for concurrent use.
public final class Protection implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.Protection");
    private static final int LOOK_SECONDS = 2;

    private final Access access;
    private final Optional<Tls> tls;
    private final Optional<OwnCertificates> own;
    private final Optional<String> password;
    private final Optional<ScheduledExecutorService> looking;
    private final Optional<NodeTls> nodeTls;

    private Protection(
            ServerConfig config,
            Listening listening,
            Access access,
            Backing backing,
            RootUser rootUser,
            Optional<Protection> former)
            throws ConfigException {
        boolean lacksUsers = backing.holdsOnlyCopy() && !access.isOn();
        if (RootUser.isExposed(config, listening) && lacksUsers && !rootUser.isWanted()) {
            throw lackOfUsers(config, listening, access.isSuspended() ? "no enforced users" : "no users");
        }
        this.access = access;
        Optional<CaSource> caSource =
                backing.member().filter(_ -> config.isEncrypted()).flatMap(Member::caSource);
        if (former.isPresent()) {
            this.own = former.get().own;
            this.tls = former.get().tls;
        } else {
            this.own = config.secure() ? Optional.of(own(config, listening, caSource)) : Optional.empty();
            Optional<TlsFiles> files = own.map(OwnCertificates::files).or(config::tls);
            this.tls = files.isPresent() ? Optional.of(given(files.get())) : Optional.empty();
        }
        this.nodeTls = caSource.map(_ -> new NodeTls(config.data(), tls.orElseThrow(), own, access.review()::isValid));
        if (nodeTls.isPresent()) {
            if (former.isEmpty()) {
                nodeTls.get().load();
            }
            caSource.orElseThrow().attach(nodeTls.get());
        }
        this.password = rootUser.protect(access, backing.holdsOnlyCopy());
        this.looking = tls.map(it -> follow(it, own, nodeTls));
    }

    /// Makes sure that the operator's own files can be used, before anything is started.
    ///
    /// @throws ConfigException when they cannot
    public static void check(ServerConfig config) throws ConfigException {
        if (config.tls().isPresent()) {
            given(config.tls().get());
        }
    }

    private static Tls given(TlsFiles files) throws ConfigException {
        try {
            return Tls.open(files);
        } catch (IOException e) {
            throw new ConfigException("tls: " + FileErrors.describe(e));
        }
    }

    /// Reads who may do what, and the certificates. With `--secure`, it makes what is missing: an
    /// authority, a certificate, and the first user. A node that is not alone leaves the users as
    /// they are, because it may not have heard of them yet.
    ///
    /// @param former the closed protection of the store that a copy has replaced. Its certificates
    ///     are kept, because files that cannot be used must not end a node that runs
    /// @throws ConfigException when a certificate cannot be used, or when other machines could
    ///     reach a store that has no users
    static Protection open(
            ServerConfig config, Listening listening, Backing backing, RootUser rootUser, Optional<Protection> former)
            throws ConfigException {
        Access access = Access.open(backing.store(), Clock.system());
        try {
            if ((config.isEncrypted()
                            || RootUser.isExposed(config, listening)
                            || rootUser.isWanted()
                            || access.quarantine().isActive())
                    && backing.holdsOnlyCopy()) {
                backing.await(access.whenCurrent()); // Only then is it known whether there are users.
            }
            Protection protection = new Protection(config, listening, access, backing, rootUser, former);
            if (RootUser.isExposed(config, listening)) {
                access.requireUsers();
            }
            if (backing.member().isEmpty()) {
                protection.noteSettings(config);
            }
            if (access.isSuspended()) {
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "this store has users, but they are not enforced: everybody may do everything until"
                                + " `lbclient auth enable` or `etcdctl auth enable`");
            }
            return protection;
        } catch (ConfigException | RuntimeException e) {
            access.close();
            throw e;
        }
    }

    /// Returns the refusal to serve other machines without users.
    static ConfigException lackOfUsers(ServerConfig config, Listening listening, String lack) {
        if (config.tls().filter(TlsFiles::requiresClient).isPresent()) {
            return new ConfigException(
                    "listen: there are " + lack
                            + ", so every certificate of --tls-client-ca could read and write everything. Allow that with --tls-client-cert-auth, or make the user root with --root-password-file");
        }
        if (listening.isLoopback()) {
            return new ConfigException(
                    "public-name: other machines can reach " + String.join(" and ", config.publicNames())
                            + ", and there are " + lack + ": everybody could read and write everything. Give"
                            + " --root-password-file, which makes the user root, or --insecure if the proxy does the login");
        }
        return new ConfigException("listen: other machines can reach " + String.join(" and ", listening.names())
                + ", and there are "
                + lack + ": everybody could read and write everything. Give --root-password-file, or start once with"
                + " --secure instead of the settings of --tls; both make the user root. Or listen on localhost and make"
                + " it there (lbclient user add root --roles root). --insecure allows it as it is");
    }

    /// Notes those settings of a start that the store keeps.
    void noteSettings(ServerConfig config) {
        String given = KeptSettings.OPTIONS.stream()
                .flatMap(setting -> Stream.ofNullable(config.given().get(setting))
                        .map(value -> setting.option() + " " + value.text()))
                .collect(Collectors.joining(" "));
        if (!given.isEmpty()) {
            access.noteSettings("the server was started with " + given);
        }
    }

    private static OwnCertificates own(ServerConfig config, Listening listening, Optional<CaSource> caSource)
            throws ConfigException {
        try {
            return OwnCertificates.open(
                    config.data(), OwnCertificates.hosts(config, listening.sockets()), caSource.map(CaSource::issuer));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("secure: " + FileErrors.describe(e));
        }
    }

    private static ScheduledExecutorService follow(Tls tls, Optional<OwnCertificates> own, Optional<NodeTls> nodeTls) {
        ScheduledExecutorService looking = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("lb-certs").factory());
        Consumer<Runnable> repeat = step -> {
            var _ = looking.scheduleWithFixedDelay(step, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
        };
        repeat.accept(tls::look);
        own.ifPresent(it -> repeat.accept(() -> it.renewIfDue(tls)));
        nodeTls.ifPresent(it -> repeat.accept(it::saveIfDue));
        return looking;
    }

    CertificateCheck certificateCheck(ServerConfig config, Backing backing, Optional<EtcdTls.Reader> etcd) {
        return new CertificateCheck(
                config, tls, own, backing.member().flatMap(Member::caSource), etcd, access, Clock.system());
    }

    public Access access() {
        return access;
    }

    /// Returns the TLS of all ports; empty when they speak in clear text.
    public Optional<Tls> tls() {
        return tls;
    }

    /// Returns the fingerprint of the server's own authority, if it has one.
    public Optional<String> fingerprint() {
        return own.map(OwnCertificates::fingerprint);
    }

    /// Returns the password of the user `root` if this start has made it up.
    public Optional<String> password() {
        return password;
    }

    /// Closes everything after a start that has failed. If it has made the first user, that user is
    /// removed again, because nobody has seen the password.
    void giveUp() {
        try {
            if (password.isPresent()) {
                access.takeBackFirstUser(RootUser.NAME);
            }
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        nodeTls.ifPresent(NodeTls::save);
        looking.ifPresent(ScheduledExecutorService::shutdownNow);
        access.close();
    }
}
