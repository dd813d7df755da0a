package dev.longboat.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.testkit.SimRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What is noted beside the changes of keys, and what is left when the disk loses some of it.
final class AuditTest extends AccessGround {
    /// Rows and their values lie together here.
    private static final StoreOptions IN_BLOCKS = StoreOptions.tiny().toBuilder()
            .inlineValueBytesMax(512)
            .blockBytes(1024)
            .build();

    @Test
    void theAuditTrail_hasTheNewestEvents_alsoAfterARestart() {
        Principal root = root();
        assertThatThrownBy(() -> access.login("root", "wrong", 0, HOST, Optional.empty()))
                .isInstanceOf(UnauthenticatedException.class);
        user(root, "eva");
        reopen(CHEAP);
        access.deleteUser(root, "eva");
        await().until(() -> access.audit(root, 0, 10).size() == 4);
        List<AuditEvent> events = access.audit(root, 0, 10);
        assertThat(events).extracting(AuditEvent::what).containsExactly("user", "user", "login-failed", "user");
        assertThat(events).extracting(AuditEvent::detail).startsWith("deleted eva");
        assertThat(events.get(2).address()).isEqualTo(HOST.address());
        assertThat(access.audit(root, events.get(1).id(), 1)).containsExactly(events.get(2));
    }

    /// Whoever tries passwords without end brings about events without end.
    @Test
    void failuresWithoutEnd_areCounted_andDoNotReplaceWhatAdministratorsDid() {
        Principal root = root();
        await().until(() -> access.audit(root, 0, 1).size() == 1);
        AuditTrail trail = new AuditTrail(store, clock);
        for (int i = 0; i < 100; i++) {
            trail.noteFailedLogin("stranger" + i, HOST);
        }
        clock.advance(AuditTrail.PAUSE);
        trail.noteFailedLogin("eva\nand more", HOST);
        await().until(() -> trail.read(Long.MAX_VALUE, 10).size() == 3);
        assertThat(trail.read(Long.MAX_VALUE, 1))
                .singleElement()
                .extracting(AuditEvent::user, AuditEvent::detail)
                .containsExactly(
                        "eva and more",
                        "the name or the password is wrong (99 events before this one were not stored)");
        for (int i = 0; i < AuditRing.EVENTS_MAX; i++) {
            clock.advance(AuditTrail.PAUSE);
            trail.noteFailedLogin("eva", HOST);
        }
        assertThat(trail.read(Long.MAX_VALUE, Integer.MAX_VALUE))
                .last()
                .extracting(AuditEvent::detail)
                .isEqualTo("made root, with a new password, with the roles [root]");
    }

    @Test
    @Tag("ci")
    void anEventThatHasRotten_hidesNeitherTheOthersNorTheStore() throws IOException {
        close();
        open(IN_BLOCKS);
        Principal root = root();
        for (int i = 0; i < 300; i++) {
            access.putRole(root, reader("role-" + i, ""));
        }
        await().until(() -> access.audit(root, 0, 1000).size() == 301);
        for (int i = 0; i < 2000; i++) { // The events are in tables by then.
            store.put("key " + i, "value");
        }
        close();
        assertThat(spoil("detail made role-7,")).isPositive();
        open(IN_BLOCKS);
        assertThat(access.audit(root, 0, 1000)).hasSizeBetween(100, 300);
        access.deleteRole(root, "role-1");
        await().until(() -> access.audit(root, 0, 1).getFirst().detail().equals("deleted role-1"));
    }

    /// The rows of users, tokens and events share blocks here. Root can still log in, and knows
    /// that others are missing.
    @Test
    @Tag("ci")
    void aRottenTokenOrUser_keepsNoServerFromStarting_andOpensItToNobody() throws IOException {
        close();
        open(IN_BLOCKS);
        Principal root = root();
        for (int i = 0; i < 6; i++) {
            access.createToken(root, Optional.empty(), "note " + i + "x".repeat(180), 0);
        }
        for (int i = 0; i < 2000; i++) {
            store.put("key " + i, "value");
        }
        close();
        assertThat(spoil("note 3")).isPositive();
        open(IN_BLOCKS);
        assertThat(access.isOn()).isTrue();
        assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.NOBODY);
        assertTimeoutPreemptively(
                Duration.ofSeconds(20),
                () -> assertThat(access.login("root", "correct horse", 0, HOST, Optional.empty())
                                .token())
                        .startsWith("lbt_"));
    }

    private void open(StoreOptions options) {
        store = Store.open(directory, options);
        access = Access.open(store, clock, new SimRandomness(SEED.incrementAndGet()), CHEAP);
    }

    @Test
    @Tag("ci")
    void oneRottenUser_takesNoRightsFromMostOthers() throws IOException {
        close();
        open(IN_BLOCKS);
        Principal root = root();
        access.putRole(root, reader("odd", "odd/"));
        for (int i = 0; i < 300; i++) {
            user(root, "user-" + i, i == 150 ? "odd" : Role.ROOT);
        }
        for (int i = 0; i < 2000; i++) {
            store.put("key " + i, "value");
        }
        close();
        assertThat(spoil("role odd\n")).isPositive();
        open(IN_BLOCKS);
        assertThat(access.users(root)).hasSizeBetween(280, 300);
    }

    @Test
    void aHeaderWithoutAToken_preventsNoLogin() {
        root();
        Optional<Authorization> basic = Optional.of(Authorization.of("Basic eA=="));
        assertThat(access.login("root", "correct horse", 0, HOST, basic).token())
                .startsWith("lbt_");
    }

    @Test
    @Tag("ci")
    void loginsWithoutEnd_doNotHideThoseOfAdministrators() {
        Principal root = root();
        user(root, "eva");
        login("root", "correct horse");
        for (int i = 0; i < 200; i++) {
            login("eva", "password of eva");
        }
        await().until(() -> access.audit(root, 0, 100).size() == 23);
        assertThat(access.audit(root, 0, 100))
                .filteredOn(
                        event -> event.what().equals("login") && event.user().equals("root"))
                .hasSize(1);
    }

    /// Changes a text wherever a table of the store has it, and returns how often that was. The
    /// newest segments of the journal are read at the start and may not be damaged.
    private int spoil(String text) throws IOException {
        int found = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".tbl")).toList()) {
                String bytes = Files.readString(file, ISO_8859_1);
                if (bytes.contains(text)) {
                    found++;
                    Files.writeString(file, bytes.replace(text, text.toUpperCase(Locale.ROOT)), ISO_8859_1);
                }
            }
        }
        return found;
    }

    private void awaitEvent(Principal root, String event) {
        await().untilAsserted(() -> assertThat(access.audit(root, 0, 100))
                .extracting(each -> each.what() + " by " + each.user() + ": " + each.detail())
                .anyMatch(each -> each.matches(event)));
    }

    @Test
    void attemptToBecomeRoot_andAnEndedCertificate_areNoted() {
        Principal root = root();
        user(root, "eva");
        Principal eva = certified("eva").principal();
        assertThatThrownBy(() -> user(eva, "eva", Role.ROOT)).isInstanceOf(DeniedException.class);
        awaitEvent(root, "refused by eva: the user eva may not change users");

        access.revokeCertificates(root, "eva");
        assertThatThrownBy(() -> certified("eva")).isInstanceOf(UnauthenticatedException.class);
        awaitEvent(root, "login-failed by eva: .* were ended .*");
    }

    @Test
    void versionsThatATransactionRemoves_andGrants_areNoted() {
        Principal root = root();
        store.put("trace", "of a deed");
        certified("root")
                .commitAsync(
                        Transaction.of(new Operation.Erase(
                                Key.of("trace"),
                                store.get("trace").orElseThrow().version().revision())),
                        new Caller())
                .join();
        awaitEvent(root, "sweep by root: .*trace.*");

        access.putRole(root, reader("clerk", "wages/"));
        awaitEvent(root, "role by root: made clerk.*read.*wages/.*");
    }
}
