package dev.longboat.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Retention;
import dev.longboat.mesh.BrokerOptions;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.ConfigListing;
import dev.longboat.server.config.ConfigReading;
import dev.longboat.server.config.Machine;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a configuration means the same however people spell and save it, and that what is
/// ambiguous is a fault (V1).
final class WrittenConfigTest {
    private final Path home;
    private final Path file;

    WrittenConfigTest(@TempDir Path home) {
        this.home = home;
        this.file = home.resolve("lb.yaml");
    }

    private Settings settings() {
        return ConfigReading.settings(Map.of(), Map.of("HOME", home.toString()), Optional.of("~/lb.yaml"), List.of());
    }

    private ServerConfig config(String text, Charset charset) throws IOException, ConfigException {
        Files.writeString(file, text, charset);
        return ConfigReading.config(settings(), Machine.here());
    }

    private ServerConfig config(String text) throws IOException, ConfigException {
        return config(text, UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesFromWindows_areRead(Charset charset) throws Exception {
        Files.writeString(home.resolve("login"), "\ufeffoslo:señal\r\n", charset);

        ServerConfig config = config("\ufeffport: 7\r\nsite: oslo\r\nmqtt-login: ~/login\r\n", charset);

        assertThat(config.ports()).containsExactly(7);
        assertThat(config.site().orElseThrow().brokerOptions().login())
                .contains(new BrokerOptions.Login("oslo", "señal"));
    }

    @Test
    void otherEncoding_isAFaultWithItsLine() {
        assertThatThrownBy(() -> config("port: 7\n# configuración\n", ISO_8859_1))
                .hasMessage(file + ":2 is not UTF-8; save it as UTF-8");
    }

    @Test
    void whatIsNotYaml_isAFaultWithItsCause() {
        assertThatThrownBy(() -> config("```yaml\nport: 7\n```\n")).hasMessageContainingAll(file + ":1", "'`'");
    }

    @Test
    void tabs_capitals_andOtherSpellings_meanTheSame() throws Exception {
        ServerConfig config = config("""
                Port:\t7\t# the port
                \t
                listen:
                \t-\t"localhost"\t
                memory: 0.5Gi
                secure: no
                insecure: On
                http-port: OFF
                readers:\u00a0Auto
                tls-cert: Off
                site: OFF
                retention: 4W
                """);

        assertThat(config.ports()).containsExactly(7);
        assertThat(config.memoryBytes()).isEqualTo(512 << 20);
        assertThat(config.isEncrypted()).isFalse();
        assertThat(config.insecure()).isTrue();
        assertThat(config.httpPort()).isEmpty();
        assertThat(config.site()).isEmpty();
        assertThat(config.retention()).contains(new Retention.Age(Duration.ofDays(28)));
    }

    @Test
    void retentionOfSixCapitalM_isAmbiguous() {
        assertThatThrownBy(() -> config("retention: 6M"))
                .hasMessage(
                        file + ":1: retention is \"6M\", which is ambiguous; write 6m for minutes or 180d for months");
    }

    /// As a keyword, it would send keys that the site has never shared.
    @Test
    void shareInCapitals_staysAPrefix_withAWarning() throws Exception {
        assertThat(config("site: a\nshare: ALL").site().orElseThrow().share().prefixes())
                .containsExactly("ALL");
        assertThat(settings().warnings()).singleElement().asString().contains("the keyword is all");
    }

    @Test
    void tilde_isExpanded_andAVariableIsAFault() throws Exception {
        ServerConfig config = config("data: ~/longboat");

        assertThat(config.data()).isEqualTo(home.resolve("longboat"));
        assertThat(ConfigListing.lines(config.given()))
                .anyMatch(line -> line.contains(config.data().toString()));
        assertThatThrownBy(() -> config("data: $HOME/longboat")).hasMessageContaining("only a shell expands $HOME");
    }

    @Test
    void pathInTypographicQuotes_isAFault() {
        assertThatThrownBy(() -> config("data: “/tmp/x”")).hasMessageContainingAll(file + ":1", "typographic quotes");
    }

    @Test
    void check_triesEveryFileThatIsNamed() throws IOException {
        Files.writeString(file, "site: a\nmqtt-login: ~/missing.txt\ndata: ~/lb.yaml/data\nport: 0");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream said = new PrintStream(bytes, true, UTF_8);

        ExitCode code = new LbServer(Map.of("HOME", home.toString()), said, said)
                .execute("config", "check", "--config=~/lb.yaml");

        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(bytes.toString(UTF_8)).contains("missing.txt", "lb.yaml is a file, not a directory");
    }

    /// Not even root may write in the directory of a process.
    @Test
    void check_warnsOfADataDirectoryThatCannotBeWritten() {
        assertThat(checked(Path.of("/proc/self/data")))
                .contains("warning: data: ", "cannot write to /proc/self,", "the configuration is fine");
        assertThat(checked(home.resolve("new/data"))).isEqualTo("the configuration is fine\n");
    }

    private static String checked(Path data) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream said = new PrintStream(bytes, true, UTF_8);
        ExitCode code = new LbServer(Map.of(), said, said)
                .execute("config", "check", "--port=0", "--http-port=off", "--data=" + data);
        assertThat(code).isEqualTo(ExitCode.STOPPED);
        return bytes.toString(UTF_8);
    }

    @Test
    void wrongPort_isAFaultThatNamesTheKeywords() {
        assertThatThrownBy(() -> config("http-port: no\ntext-port: no"))
                .hasMessageContainingAll(
                        "http-port is \"no\", not a number from 0 to 65535 or off or auto",
                        "text-port is \"no\", not a number from 0 to 65535 or off");
    }

    @Test
    void startScreen_namesTheClientSoThatAShellFindsIt() throws IOException {
        Path installed = home.resolve("long boat");
        Path client = Files.createFile(
                Files.createDirectories(installed.resolve("bin")).resolve("lbclient"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createSymbolicLink(home.resolve("lbclient"), client);

        assertThat(ClientCommand.of(installed, installed, "/nowhere")).isEqualTo("bin/lbclient");
        assertThat(ClientCommand.of(installed, home, "/nowhere")).isEqualTo("'" + client + "'");
        assertThat(ClientCommand.of(installed, home, "/nowhere:" + home)).isEqualTo("lbclient");
    }
}
