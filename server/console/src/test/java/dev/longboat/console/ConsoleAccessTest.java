package dev.longboat.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.access.Authorization;
import dev.longboat.access.DeniedException;
import dev.longboat.access.Grant;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.access.UnauthenticatedException;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Operation;
import dev.longboat.api.PrefixHorizons;
import dev.longboat.api.Transaction;
import dev.longboat.api.WatchQuery;
import dev.longboat.engine.StoreOptions;
import dev.longboat.testkit.SimClock;
import dev.longboat.web.Site;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uses the API of the console on a server with users.
@Tag("ci")
final class ConsoleAccessTest {
    private final OpenConsole console;

    ConsoleAccessTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        console.close();
    }

    /// Makes somebody who may write one folder and read another one.
    private Caller eva() {
        Caller root = console.root();
        Role dev = new Role(
                "dev",
                List.of(
                        new Grant(Right.WRITE, KeyRange.prefix("dev/")),
                        new Grant(Right.READ, KeyRange.prefix("test/"))));
        console.access.putRole(root.principal(), dev);
        return console.user(root.principal(), "eva", "dev");
    }

    @Test
    void withoutUsers_everybodyIsIn() {
        Told session = console.anybody().get("/session");
        assertThat(session.at("/user")).isEmpty();
        assertThat(session.at("/has_users")).isEqualTo("false");
        assertThat(console.anybody().get("/access").at("/roles/0/name")).isEqualTo("root");
    }

    /// With a user `guest`, whoever is logged out would go on as him.
    @Test
    void changeOfSomebodyWhoseLoginHasEnded_isNotMadeAsAGuest() {
        Caller root = console.root();
        Role notes = new Role("notes", List.of(new Grant(Right.WRITE, KeyRange.prefix("notes/"))));
        console.access.putRole(root.principal(), notes);
        console.access.putUser(root.principal(), "guest", Optional.empty(), Optional.of(List.of("notes")));
        Caller ended = console.anybody().with("cookie", console.cookieOfAnEndedLogin(root));
        assertThatThrownBy(() -> ended.send("PUT", "/value", "key", "notes/a", "value", "1"))
                .isInstanceOf(UnauthenticatedException.class);
        console.anybody().send("PUT", "/value", "key", "notes/a", "value", "a guest's");
        assertThat(console.anybody().get("/value", "key", "notes/a").at("/by")).isEqualTo("guest");
    }

    @Test
    void login_lastsUntilTheLogout() {
        Caller root = console.root();
        assertThat(root.get("/session").at("/user")).isEqualTo("root");
        assertThat(root.get("/session").at("/roles")).isEqualTo("[\"root\"]");
        assertThat(console.anybody().get("/session").at("/user")).isEmpty();
        assertThat(root.send("DELETE", "/session").header("Set-Cookie"))
                .isEqualTo("__Host-longboat-8080=; Max-Age=0; Path=/; HttpOnly; SameSite=Strict; Secure");
        assertThat(root.principal().name()).isEmpty();
    }

    /// Strangers on the same machine try passwords, so that the next one there has to wait.
    /// The clock stands still, so that the wait does not run out on a slow machine.
    @Test
    void whoeverShowsAnEarlierLogin_doesNotWaitForStrangers(@TempDir Path directory) {
        try (OpenConsole still = new OpenConsole(directory, StoreOptions.tiny(), new SimClock())) {
            Caller root = still.root();
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> still.access.login("root", "wrong", 0, Caller.ORIGIN, Optional.empty()))
                        .isInstanceOf(UnauthenticatedException.class);
            }
            assertThat(logIn(root, "the password of root").at("/user")).isEqualTo("root");
            assertThatThrownBy(() ->
                            still.access.login("root", "the password of root", 0, Caller.ORIGIN, Optional.empty()))
                    .isInstanceOfSatisfying(
                            UnauthenticatedException.class,
                            refusal -> assertThat(refusal.waitMillis()).isPositive());
        }
    }

    /// The thread of a request is interrupted when its visitor leaves. With a clock that stands
    /// still, a login that goes on would wait for as long as it may, and then be told no more.
    @Test
    void loginOfAVisitorWhoHasLeft_doesNotWait(@TempDir Path directory) {
        try (OpenConsole still = new OpenConsole(directory, StoreOptions.tiny(), new SimClock())) {
            Caller stranger = new Caller(still, still.root().connectionBudget(), Map.of());
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> logIn(stranger, "wrong")).isInstanceOf(UnauthenticatedException.class);
            }
            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(() -> logIn(stranger, "wrong")).isInstanceOf(CancellationException.class);
            } finally {
                var _ = Thread.interrupted();
            }
        }
    }

    private static Told logIn(Caller caller, String password) {
        return caller.send("POST", "/session", "name", "root", "password", password);
    }

    /// Tests invariant I6: strangers cannot even send much.
    @Test
    void longBody_isForValuesAlone_andForThoseWhoMayWrite() {
        GuardedStore stranger = console.access.withoutCredentials();
        assertThat(console.site.bodyBytesMax("PUT", "/value", stranger)).isEqualTo(16 << 20);
        assertThat(console.site.bodyBytesMax("POST", "/session", stranger)).isEqualTo(Site.BODY_BYTES_MAX);
        console.root(); // From now on, there are users.
        GuardedStore nobody = console.access.withoutCredentials();
        assertThat(console.site.bodyBytesMax("PUT", "/value", nobody)).isEqualTo(Site.BODY_BYTES_MAX);
    }

    @Test
    void stranger_isToldNothingAboutTheStore() {
        console.root();
        console.store.put("secret", "1");
        for (String path :
                List.of("/moment", "/tree", "/entries", "/status", "/cluster", "/health", "/storage", "/watch")) {
            assertThatThrownBy(() -> console.anybody().get(path))
                    .as(path)
                    .isInstanceOfSatisfying(
                            DeniedException.class,
                            refusal -> assertThat(refusal.isAnonymous()).isTrue());
        }
    }

    /// Tests invariant I1.
    @Test
    void whoMayReadSomeFolders_seesThoseAlone() throws Exception {
        Caller eva = eva();
        long before = console.store.revision();
        console.store.put("dev/a", "1");
        console.store.put("prod/a", "2");
        console.store.put("test/a", "3");
        console.store.put("dev/a", "4");
        assertThat(eva.get("/tree").document().at("/rows").valueStream())
                .extracting(row -> row.path("prefix").asString())
                .containsExactly("dev/", "test/");
        assertThat(eva.get("/entries").at("/keys")).isEqualTo("2");
        assertThat(eva.get("/status").at("/keys")).isEqualTo("2");
        assertThat(eva.get("/status").at("/disk")).isEmpty();
        assertThat(eva.follow("/watch", 3, "from_revision", before + 1))
                .extracting(event -> event.text("value"))
                .containsExactly("1", "3", "4");
        assertThatThrownBy(() -> eva.get("/value", "key", "prod/a")).isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> eva.send("PUT", "/value", "key", "test/a", "value", "5"))
                .isInstanceOf(DeniedException.class);
        for (String path : List.of("/storage", "/slow", "/settings", "/pulse", "/access", "/audit")) {
            assertThatThrownBy(() -> eva.get(path)).as(path).hasMessageStartingWith("the user eva may not see ");
        }
    }

    @Test
    void whoFollowsAStream_mayReadOnlyAsLongAsHisLoginAndHisRolesLast() {
        Caller eva = eva();
        List<KeyRange> dev = List.of(KeyRange.prefix("dev/"));
        Question question = Question.of(eva.request("GET", "/watch"));
        assertThat(question.mayStillRead(dev)).isTrue();
        assertThat(question.mayStillRead(List.of(KeyRange.all()))).isFalse();
        eva.send("DELETE", "/session");
        assertThat(question.mayStillRead(dev)).isFalse();
    }

    /// Takes the folder `dev/` from eva, and then writes what she must not see.
    private void lockEvaOut() {
        String token = console.access
                .login("root", "the password of root", 0, Caller.ORIGIN, Optional.empty())
                .token();
        console.access.putRole(
                console.access.by(Authorization.of("Bearer " + token)).principal(),
                new Role("dev", List.of(new Grant(Right.READ, KeyRange.prefix("test/")))));
        console.store.put("dev/secret", "new");
    }

    @Test
    void revertThatHasWaited_needsTheRightsOfNow() {
        Caller eva = eva().waitingFor(1, this::lockEvaOut);
        assertThatThrownBy(() -> eva.send("POST", "/revert", "prefix", "dev/", "at", "r1"))
                .isInstanceOf(DeniedException.class);
    }

    @Test
    void readThatHasWaited_needsTheRightsOfNow() {
        Caller eva = eva().waitingFor(1, this::lockEvaOut);
        assertThatThrownBy(() -> eva.get("/value", "key", "dev/secret")).isInstanceOf(DeniedException.class);
    }

    @Test
    void watchThatHasWaited_needsTheRightsOfNow() throws Exception {
        assertThat(eva().waitingFor(2, this::lockEvaOut).follow("/watch", 1)).isEmpty();
    }

    /// The ids count events, so their order must not depend on how much room there is.
    @Test
    void revisionThatIsReadInParts_isToldFolderByFolder() throws Exception {
        Caller eva = eva();
        Operation[] puts = IntStream.range(0, 200)
                .mapToObj(i -> Operation.put((i < 100 ? "dev/" : "test/") + i, "v" + i))
                .toArray(Operation[]::new);
        long revision = console.store.commit(Transaction.of(puts)).revision();
        console.budget.open().take(console.budget.bytesMax() - 600_000);
        assertThat(eva.follow("/watch", 200, "from_revision", revision))
                .extracting(event -> event.place() + " " + event.text("value"))
                .isEqualTo(IntStream.range(0, 200)
                        .mapToObj(i -> revision + (i < 199 ? "." + (i + 1) : "") + " v" + i)
                        .toList());
    }

    @Test
    void watchOfAForbiddenFolder_isRefused_andTheStoreKeepsNoPartOfIt() {
        Caller eva = eva();
        assertThatThrownBy(() -> eva.follow("/watch", 1, "prefix", "prod/")).isInstanceOf(DeniedException.class);

        GuardedStore store = new GuardedStore(console.store, eva.principal());
        List<KeyRange> ranges = new ArrayList<>(List.of(KeyRange.prefix("dev/"), KeyRange.prefix("prod/")));
        assertThatThrownBy(() ->
                        JoinedWatch.open(store, ranges, WatchQuery::of, PrefixHorizons.NONE, eva.connectionBudget()))
                .isInstanceOf(DeniedException.class);
        WeakReference<KeyRange> allowed = new WeakReference<>(ranges.removeFirst());
        System.gc();
        assertThat(allowed.get()).isNull();
    }
}
