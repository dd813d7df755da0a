package dev.longboat.server.follow;

import dev.longboat.certs.Certificates;
import dev.longboat.certs.KeyedCertificate;
import dev.longboat.disk.FileErrors;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdTls;
import dev.longboat.etcdproto.internal.copy.ServerFollower;
import dev.longboat.kube.Notice;
import dev.longboat.server.config.FollowConfig;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// Reads the credentials for the followed etcd, each time anew. Immutable.
public record EtcdFiles(FollowConfig config) implements ServerFollower.Connector {
    /// The names of the CA's file, and of a client's two without their endings.
    private record Layout(String authority, String client) {}

    /// The files for TLS, as far as there are any.
    private record Named(Optional<Path> authority, Optional<Path> certificate, Optional<Path> key) {}

    private static final Layout K3S = new Layout("server-ca.crt", "client");
    private static final String K3S_HINT =
            ". k3s has an etcd only if it was started with --cluster-init, or has joined such a cluster";

    /// Those of kubeadm's `pki/etcd` and `pki`, of k3s' `tls/etcd`, and of a Secret.
    private static final List<Layout> LAYOUTS = List.of(
            new Layout("ca.crt", "healthcheck-client"),
            new Layout("etcd/ca.crt", "apiserver-etcd-client"),
            K3S,
            new Layout("ca.crt", "tls"));

    @Override
    public EtcdConnection connect() throws IOException {
        try {
            Optional<EtcdTls.Reader> tls = config.usesTls() ? Optional.of(this::tls) : Optional.empty();
            String hint = layout().equals(Optional.of(K3S)) ? K3S_HINT : "";
            return new EtcdConnection(config.url(), password(), tls, "--follow", hint);
        } catch (IOException e) {
            throw new IOException(FileErrors.describe(e), e);
        }
    }

    /// Returns why the files cannot be used. Nothing is sent to etcd.
    public Optional<String> fault() {
        try {
            connect().close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("follow: " + e.getMessage());
        }
    }

    private String password() throws IOException {
        if (config.passwordFile().isEmpty()) {
            return "";
        }
        Path file = rereadable(config.passwordFile().get());
        try (TextReader reader = TextReader.open(file)) {
            return reader.readLine()
                    .filter(line -> !line.isEmpty())
                    .orElseThrow(
                            () -> new IOException("the first line of " + file + " is the password, and it is empty"));
        }
    }

    /// Returns the command by which `lbclient` follows the same keys with the same credentials.
    String importCommand(String option) {
        List<String> words =
                new ArrayList<>(List.of("lbclient", "import", config.url().text(), "--follow", option));
        if (!config.prefix().isEmpty()) {
            words.addAll(List.of("--prefix", config.prefix()));
        } else if (option.equals("--replace")) {
            words.add("--all");
        }
        BiConsumer<String, Optional<Path>> add = (flag, file) -> file.ifPresent(
                it -> words.addAll(List.of(flag, it.toAbsolutePath().toString())));
        Named files = named();
        add.accept("--source-ca", files.authority());
        add.accept("--source-cert", files.certificate());
        add.accept("--source-key", files.key());
        add.accept("--password-file", config.passwordFile());
        return words.stream().map(Notice::quoted).collect(Collectors.joining(" "));
    }

    private Optional<Layout> layout() {
        return LAYOUTS.stream()
                .filter(it -> inDirectory(it.client() + ".crt")
                        .filter(Files::isRegularFile)
                        .isPresent())
                .findFirst();
    }

    private Optional<Path> inDirectory(String name) {
        return config.directory().map(directory -> directory.resolve(name));
    }

    private Named named() {
        return layout().map(it -> new Named(
                        inDirectory(it.authority()),
                        inDirectory(it.client() + ".crt"),
                        inDirectory(it.client() + ".key")))
                .orElseGet(() -> new Named(config.authority(), config.certificate(), config.key()));
    }

    EtcdTls tls() throws IOException {
        Named files = named();
        if (config.directory().isEmpty() || files.certificate().isPresent()) {
            return tls(files);
        }
        Path directory = config.directory().get();

        // A missing directory, or a lack of rights, fails here with its own reason.
        try (var _ = Files.newDirectoryStream(directory)) {
            throw new IOException(
                    directory + " has none of "
                            + LAYOUTS.stream().map(it -> it.client() + ".crt").collect(Collectors.joining(", "))
                            + "; give /etc/kubernetes/pki/etcd, /var/lib/rancher/k3s/server/tls/etcd, or --follow-ca, --follow-cert and --follow-key");
        }
    }

    private static EtcdTls tls(Named files) throws IOException {
        List<X509Certificate> trusted = files.authority().isEmpty()
                ? List.of()
                : Certificates.read(rereadable(files.authority().get()));
        if (files.certificate().isEmpty()) {
            return new EtcdTls(Optional.empty(), List.of(), trusted);
        }
        Path certificate = rereadable(files.certificate().get());
        KeyedCertificate own =
                KeyedCertificate.read(certificate, rereadable(files.key().orElse(certificate)));
        return new EtcdTls(Optional.of(own.key()), own.chain(), trusted);
    }

    private static Path rereadable(Path file) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(file + " must be a regular file, because it is read for each connection");
        }
        return file;
    }
}
