package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.rig.Ports;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Does what an operator of kubeadm's etcd is used to. The server listens on all addresses of the
/// suite's own network namespace, because only then does it ask for users.
final class SetupSuiteTest {
    private final Program lbclient = Program.ours("lbclient");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void certificatesWithoutUsers_serveBackups_onceThatIsAllowed() throws Exception {
        assertThat(NetworkInterface.networkInterfaces())
                .as("run it by make test-etcd")
                .allSatisfy(each -> assertThat(each.isLoopback()).isTrue());
        Certificates files = Certificates.issue(directory.resolve("certificates"));
        List<Integer> ports = Ports.free(3);
        Product.Node node = new Product.Node("n1", ports.get(0), ports.get(1), ports.get(2), Optional.of(files));
        Program command = Product.LONGBOAT.withTls(
                Program.ours("lbserver")
                        .with(
                                "--data=" + directory.resolve("data"),
                                "--listen=0.0.0.0",
                                "--ballast=0",
                                "--port=0",
                                "--etcd-port=" + node.etcdPort()),
                files);
        String snapshot = directory.resolve("snapshot.db").toString();

        assertThatThrownBy(command::run).hasMessageContaining("Allow that with --tls-client-cert-auth");
        try (Server server = new Server(node, command.with("--tls-client-cert-auth"), directory)) {
            server.awaitReady();
            assertThat(server.etcdctl().run("member", "list")).contains("started");
            server.etcdctl().run("snapshot", "save", snapshot);
        }
        assertThat(lbclient.run("verify", "--backup", snapshot)).isNotEmpty();
    }

    @Test
    void directoryOfEtcd_isRefused_withAStepThatWorks() throws Exception {
        try (Servers etcd = Servers.start(Product.ETCD, directory.resolve("old"), 1);
                Servers ours = Servers.start(Product.LONGBOAT, directory.resolve("new"), 1)) {
            etcd.first().etcdctl().run("put", "greeting", "hello");
            assertThatThrownBy(() -> Program.ours("lbserver")
                            .run("--data=" + etcd.first().data()))
                    .hasMessageContaining("lbclient import etcd://");

            lbclient.with("--host=127.0.0.1", "--port=" + ours.first().nativePort())
                    .run("import", "etcd://127.0.0.1:" + etcd.first().port());
            assertThat(ours.first().etcdctl().run("get", "greeting")).endsWith("hello");
        }
    }
}
