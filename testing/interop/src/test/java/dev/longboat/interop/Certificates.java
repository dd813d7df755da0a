package dev.longboat.interop;

import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The files of a CA, of a server on `127.0.0.1` and of a client, with the names, the RSA keys and
/// the client's common name that kubeadm uses. Immutable.
record Certificates(Path directory) {
    /// The common name of the client.
    static final String CLIENT = "kube-apiserver-etcd-client";

    /// Makes the files with `openssl`.
    static Certificates issue(Path directory) throws IOException {
        return issue(directory, CLIENT);
    }

    /// Makes the files for a client with another common name.
    static Certificates issue(Path directory, String client) throws IOException {
        Certificates files = new Certificates(Files.createDirectories(directory));
        files.request("ca", "/CN=etcd-ca").run();
        files.signed("server", "/CN=server").run("-addext", "subjectAltName=IP:127.0.0.1");
        files.signed("client", "/CN=" + client).run("-addext", "extendedKeyUsage=clientAuth");
        return files;
    }

    private Program request(String name, String subject) {
        return Program.of(Installed.program("openssl", "openssl"))
                .with("req", "-x509", "-newkey", "rsa:2048", "-noenc", "-days", "365", "-subj", subject)
                .with("-out", certificate(name), "-keyout", key(name));
    }

    private Program signed(String name, String subject) {
        return request(name, subject)
                .with("-CA", certificate("ca"), "-CAkey", key("ca"), "-addext", "basicConstraints=CA:FALSE");
    }

    /// Returns the path of the certificate of `ca`, `server` or `client`.
    String certificate(String name) {
        return directory.resolve(name + ".crt").toString();
    }

    /// Returns the path of the key of `ca`, `server` or `client`.
    String key(String name) {
        return directory.resolve(name + ".key").toString();
    }
}
