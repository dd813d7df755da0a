package dev.longboat.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.client.ClientOptions;
import dev.longboat.client.LongboatClient;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Builds the first programs in other languages as `docs/api.md` says, checks them with the
/// usual tools of their language, and runs them against a plain and a secure server.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // The servers are started before the first test.
@Tag("ci")
final class FirstProgramsTest {
    private static final String PASSWORD = "a password for the test";
    private static final String REST = "\nget: hello\nwatch: hello\n";
    private static final ClientOptions PATIENT = ClientOptions.DEFAULTS.deadline(Duration.ofMinutes(2));

    private ServedStore plain;
    private ServedStore secure;
    private Path authority;
    private String token;

    @BeforeAll
    void startServers(@TempDir Path directory) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), PASSWORD);
        plain = ServedStore.start(directory.resolve("plain"), "--http-port=off", "--ballast=0");
        secure = ServedStore.start(
                directory.resolve("secure"),
                "--http-port=off",
                "--ballast=0",
                "--secure",
                "--root-password-file=" + password);
        authority = directory.resolve("secure/tls/authority.crt");
        try (LongboatClient client = LongboatClient.connect(secure.endpoint(), PATIENT.withTrust(authority))) {
            token = client.access().login("root", PASSWORD, Duration.ZERO).token();
        }
    }

    @AfterAll
    void stopServers() {
        try (ServedStore _ = plain;
                ServedStore _ = secure) {
            // The try statement closes both.
        }
    }

    @Test
    void python_passesItsChecks_andRuns(@TempDir Path directory) throws Exception {
        Workspace python = Workspace.of("python", directory)
                .using(Installed.tool("ruff", "ruff"))
                .using(Installed.tool("mypy", "mypy"))
                .using(Installed.tool("python-grpc-tools-protoc", "grpcio-tools"));

        python.run(Workspace.documented("python3 -m grpc_tools.protoc"));
        python.run("ruff check first.py; ruff format --diff first.py; mypy first.py");

        assertThat(python.attempt("sed 's/value=b/value=/' first.py >mistake.py; mypy mistake.py")
                        .output())
                .contains("incompatible type \"str\"");
        assertWorks(python, "python3 first.py");
    }

    /// `LintTest` runs ESLint on it.
    @Test
    void javaScript_passesItsChecks_andRuns(@TempDir Path directory) throws Exception {
        Workspace node = Workspace.of("javascript", directory).using(Installed.tool("npm", "npm"));

        node.run("npm ci --prefer-offline --ignore-scripts --no-audit --no-fund; npm run types; npm run check");

        assertWorks(node, "node first.js");
    }

    /// Go and its libraries are Debian's, which fit each other and need no download.
    @Test
    void go_passesItsChecks_andRuns(@TempDir Path directory) throws Exception {
        Installed.file("/usr/bin/protoc", "protobuf-compiler");
        Installed.file("/usr/include/google/protobuf/any.proto", "libprotobuf-dev");
        Installed.file("/usr/bin/protoc-gen-go", "protoc-gen-go");
        Installed.file("/usr/bin/protoc-gen-go-grpc", "protoc-gen-go-grpc");
        Installed.file("/usr/share/gocode/src/google.golang.org/grpc", "golang-google-grpc-dev");
        Installed.file("/usr/share/gocode/src/google.golang.org/protobuf", "golang-github-golang-protobuf-1-5-dev");
        Workspace go = Workspace.of("go", directory.resolve("src/first"))
                .using(Installed.file("/usr/bin/go", "golang-go"))
                .with("GO111MODULE", "off")
                .with("GOPATH", directory + ":/usr/share/gocode");

        go.run(Workspace.documented("options=", "protoc "));

        assertThat(go.run("gofmt -d first.go; go build -o first .; go vet .")).isEmpty();
        assertWorks(go, "./first");
    }

    private void assertWorks(Workspace workspace, String program) throws Exception {
        try (LongboatClient client = LongboatClient.connect(plain.endpoint(), PATIENT)) {
            String command = program + " " + plain.endpoint();
            client.delete("greeting");
            assertThat(workspace.run(command)).contains("before: missing" + REST);
            client.put("greeting", "");
            assertThat(workspace.run(command)).contains("before: 0 bytes" + REST);
            client.put("greeting", "x".repeat(5 << 20));
            assertThat(workspace.run(command)).contains("before: 5242880 bytes" + REST);
        }

        String command = program + " " + secure.endpoint();
        Workspace trusting = workspace.with("LONGBOAT_CA", authority);
        assertThat(trusting.with("LONGBOAT_TOKEN", token).run(command)).contains(REST);
        assertThat(trusting.with("LONGBOAT_USER", "root")
                        .with("LONGBOAT_PASSWORD", PASSWORD)
                        .run(command))
                .contains("before: 5 bytes" + REST);
        Workspace.Result anonymous = trusting.attempt(command);
        assertThat(anonymous.code()).isNotZero();
        assertThat(anonymous.output()).containsIgnoringCase("unauthenticated");
    }
}
