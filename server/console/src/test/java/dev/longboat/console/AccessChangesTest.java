package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.longboat.access.DeniedException;
import dev.longboat.engine.StoreOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Users, roles and tokens are made and changed through the JSON API, and never by mistake.
final class AccessChangesTest {
    private final OpenConsole console;
    private final Caller root;

    AccessChangesTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
        root = console.root();
        send(root, "POST /access/role", "{'name': 'dev', 'ranges': [{'may': 'write', 'prefix': 'dev/'}]}");
        send(root, "POST /access/user", "{'name': 'app', 'roles': ['dev']}");
    }

    @AfterEach
    void close() {
        console.close();
    }

    /// @param json apostrophes stand for quotes
    private static Told send(Caller caller, String route, String json) {
        String[] methodAndPath = route.split(" ", 2);
        return caller.send(
                methodAndPath[0], methodAndPath[1], json.replace('\'', '"').getBytes(UTF_8));
    }

    @Test
    void program_getsTheRightsOfItsRole_asTheyChange() {
        String token =
                root.send("POST", "/access/token", "user", "app", "ttl", "90d").at("/token");
        Caller app = console.anybody().with("cookie", "login=" + token);
        assertThat(app.get("/session").at("/grants/0/prefix")).isEqualTo("dev/");

        send(root, "PUT /access/role", """
                {'name': 'dev', 'ranges': [{'may': 'read', 'all': true}, {'may': 'write', 'from': 'a', 'to': 'c'}],
                 'if_ranges': [{'may': 'write', 'prefix': 'dev/'}]}""");
        assertThat(app.get("/session").at("/sees_all")).isEqualTo("true");
        assertThatThrownBy(() -> app.send("PUT", "/value", "key", "dev/a", "value", "1"))
                .isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> send(app, "POST /access/user", "{'name': 'x'}"))
                .isInstanceOf(DeniedException.class);

        await().untilAsserted(() -> assertThat(root.get("/audit", "by", "app", "action", "token-used")
                        .document()
                        .path("events"))
                .hasSize(1));
        assertThat(root.get("/audit", "search", "no such text").document().path("events"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POST /access/user | {'name': 'app', 'roles': ['root']} | there is a user app already
            POST /access/user | {'name': 'x', 'role': ['dev']} | the field role is unknown
            POST /access/user | {'name': 'x', 'roles': [null]} | the field roles
            POST /access/user | {'name': 'x', 'password': ''} | the password is empty
            PUT /access/user | {'name': 'app', 'roles': [], 'if_roles': ['root']} | meanwhile
            POST /access/role | {'name': 'dev', 'ranges': []} | there is a role dev already
            POST /access/role | {'name': 'x', 'ranges': [{'may': 'admin', 'prefix': ''}]} | all=true
            POST /access/role | {'name': 'x', 'ranges': [{'may': 'read', 'prefix': 'a', 'key': 'b'}]} | one of
            POST /access/role | {'name': 'x', 'ranges': [{'prefix': 'a'}]} | may must be
            PUT /access/role | {'name': 'dev', 'ranges': [], 'if_ranges': []} | meanwhile
            POST /access/token | {'user': ''} | the user is empty
            POST /access/token | {'ttl': '0s'} | ttl
            """)
    void mistake_isRefused_andChangesNothing(String route, String json, String message) {
        String before = root.get("/access").at("/users") + root.get("/access").at("/roles");
        assertThatThrownBy(() -> send(root, route, json)).hasMessageContaining(message);
        assertThat(root.get("/access").at("/users") + root.get("/access").at("/roles"))
                .isEqualTo(before);
    }

    @Test
    void changeOfWhatIsMissing_doesNotMakeIt() {
        assertThat(send(root, "PUT /access/user", "{'name': 'x', 'roles': []}").status())
                .isEqualTo(404);
        assertThat(send(root, "PUT /access/role", "{'name': 'x', 'ranges': []}").status())
                .isEqualTo(404);
    }
}
