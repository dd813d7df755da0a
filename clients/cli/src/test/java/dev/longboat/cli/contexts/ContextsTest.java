package dev.longboat.cli.contexts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.cli.Syncs;
import dev.longboat.cli.language.Words;
import dev.longboat.cli.run.GlobalOptions;
import dev.longboat.client.AccessCalls.Login;
import dev.longboat.client.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logins come back as they were kept. Only their owner can read them, and a token goes to no other
/// server than those that its login named (L6).
final class ContextsTest {
    private static final Endpoint SERVER = Endpoint.parse("[::1]:7");
    private static final LoginContext ADA = new LoginContext(
            "my: \"home\" é",
            Servers.of(SERVER),
            "-----BEGIN\nEND-----\n",
            "ada",
            new Login("lbt_secret", "3f0c", 1_700_000_000_000L));

    private final Path file;
    private final Map<String, String> env;

    ContextsTest(@TempDir Path home) {
        this.file = home.resolve(".config/longboat/contexts.yaml");
        this.env = Map.of("HOME", home.toString());
    }

    @BeforeEach
    void save() throws IOException {
        Contexts contexts = Contexts.of(env);
        contexts.put(ADA);
        contexts.use(ADA.name());
        contexts.save();
    }

    private Target target(Map<String, String> more) {
        GlobalOptions options = new GlobalOptions();
        options.env(more, new GlobalOptions.Resolved());
        return options.target();
    }

    @Test
    void file_isSynced_beforeItGetsItsName() throws IOException {
        try (Syncs syncs = new Syncs()) {
            save();

            assertThat(syncs.in(file.resolveSibling(""))).containsExactly("contexts.part");
        }
    }

    @Test
    void contexts_comeBackAsTheyWere_andOnlyForTheirOwner() throws IOException {
        assertThat(Contexts.of(env).current()).contains(ADA);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (var files = Files.list(file.resolveSibling(""))) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void loginThatLacksSomeOfTheServers_isNamedAsTheReason() {
        Map<String, String> both = new HashMap<>(env);
        both.put("LONGBOAT_URL", "longboat://[::1]:7,[::1]:8");

        assertThat(Words.ENGLISH.told(target(both).unknownUser()))
                .contains("only for [::1]:7", "lbclient login longboat://ada@[::1]:7,[::1]:8");
    }

    /// Some people keep their settings elsewhere and link to them.
    @Test
    void linkToTheFile_staysALink() throws IOException {
        Path elsewhere = file.resolveSibling("elsewhere");
        Files.move(file, elsewhere);
        Files.createSymbolicLink(file, elsewhere);
        save();
        assertThat(file).isSymbolicLink();
        assertThat(Contexts.of(env).all()).containsExactly(ADA);
    }

    @Test
    void fileThatOthersCanRead_orThatIsDamaged_isRefused() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(() -> Contexts.of(env))
                .isInstanceOf(ContextException.class)
                .hasMessageContaining("chmod 600 " + file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        for (String wrong :
                new String[] {"", "[1", "- a", "contexts:\n  a: 1\n", "contexts:\n  a:\n    url: 'longboat://:x'\n"}) {
            Files.writeString(file, wrong);
            assertThatThrownBy(() -> Contexts.of(env))
                    .as(wrong)
                    .isInstanceOf(ContextException.class)
                    .hasMessageContaining("is damaged at line");
        }
        Files.writeString(file, "current: gone\nlater: [1, {a: 2}]\ncontexts: {}\n");
        assertThatThrownBy(() -> Contexts.of(env).current()).hasMessageContaining("there is no context 'gone'");
    }

    @Test
    void token_goesOnlyToTheServerThatGaveIt() {
        String home = env.getOrDefault("HOME", "");
        assertThat(target(env))
                .isEqualTo(new Target(ADA.servers(), ADA.authority(), "lbt_secret", false, Optional.of(ADA)));
        assertThat(target(Map.of("HOME", home, "LB_ENDPOINT", "[::1]:7")).token())
                .isEqualTo("lbt_secret");
        assertThat(target(Map.of("HOME", home, "LB_ENDPOINT", "elsewhere:7")).token())
                .isEmpty();
        assertThat(target(Map.of("HOME", home, "LONGBOAT_TOKEN", "lbt_other\n")))
                .isEqualTo(new Target(ADA.servers(), ADA.authority(), "lbt_other", false, Optional.empty()));
    }

    /// The server lets a token win, so none goes with a certificate.
    @Test
    void certificateOfTheEnvironment_takesThePlaceOfTheLogin() {
        String home = env.getOrDefault("HOME", "");
        Target nobody = new Target(ADA.servers(), ADA.authority(), "", true, Optional.empty());
        assertThat(target(Map.of("HOME", home, "LONGBOAT_CERT", "root.crt"))).isEqualTo(nobody);
        assertThat(nobody.unknownUser().toString()).contains("LONGBOAT_CERT", "authority");
        Map<String, String> both = Map.of("HOME", home, "LONGBOAT_CERT", "root.crt", "LONGBOAT_TOKEN", "lbt_other");
        assertThat(target(both).token()).isEqualTo("lbt_other");
    }

    /// A program that logs them does not give a token away.
    @Test
    void secrets_areInNoText() {
        assertThat(ADA + " " + target(env)).doesNotContain("lbt_secret");
    }

    @Test
    void strangerInAList_getsNoToken_andMustHaveTheAuthorityOfTheOthers() {
        String url = "longboat://ada@[::1]:7,elsewhere";
        assertThat(target(Map.of("HOME", env.getOrDefault("HOME", ""), "LONGBOAT_URL", url)))
                .isEqualTo(
                        new Target(Servers.parse("[::1]:7,elsewhere"), ADA.authority(), "", false, Optional.empty()));
    }
}
