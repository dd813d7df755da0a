package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.disk.Randomness;
import dev.longboat.engine.Snapshot;
import dev.longboat.testkit.SimRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows users, roles and tokens through their life, and the store through restarts (A4, A5, A6).
final class AccessTest extends AccessGround {
    @Test
    void withoutUsers_everybodyMayDoEverything() {
        assertThat(access.isOn()).isFalse();
        assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.EVERYBODY);
        assertThat(shown("whatever").principal()).isEqualTo(Principal.EVERYBODY);
        assertThat(certified("whoever").principal()).isEqualTo(Principal.EVERYBODY);
        assertThat(access.identity(Principal.EVERYBODY).grants()).hasSize(1);
        assertThat(store.revision()).isEqualTo(1);
        assertThat(refused(() -> access.login("root", "correct horse", 0, HOST, Optional.empty())))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThatThrownBy(() -> access.createToken(stranger(), Optional.empty(), "", 0))
                .hasMessageContaining("there are no users yet");
    }

    @Test
    void theFirstUser_mustBeAbleToGoOn() {
        List<String> root = List.of(Role.ROOT);
        assertThat(refused(() -> access.putUser(stranger(), "eva", Optional.of("long enough"), Optional.empty())))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(refused(() -> access.putUser(stranger(), "eva", Optional.empty(), Optional.of(root))))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(access.isOn()).isFalse();
        assertThat(access.putUser(stranger(), "eva", Optional.of("long enough"), Optional.of(root)))
                .isTrue();
        assertThat(access.isOn()).isTrue();
        assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.NOBODY);
    }

    @Test
    void aStranger_whoComesAfterTheFirstUser_isRefused() {
        root();
        assertThatThrownBy(() -> access.putUser(
                        stranger(), "mallory", Optional.of("long enough"), Optional.of(List.of(Role.ROOT))))
                .isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> access.deleteUser(stranger(), "root")).isInstanceOf(DeniedException.class);
    }

    @Test
    void aUser_mayDoWhatHisRolesGrant_fromTheAnswerOn() {
        Principal root = root();
        assertThat(access.putRole(root, reader("dev", "dev/"))).isTrue();
        user(root, "eva", "dev");
        GuardedStore eva = shown(access.login("eva", "password of eva", 0, HOST, Optional.empty())
                .token());
        assertThat(eva.get(Key.of("dev/1"))).isEmpty();
        assertThatThrownBy(() -> eva.get(Key.of("prod/1")))
                .isInstanceOf(DeniedException.class)
                .hasMessage("the user eva may not read the key prod/1");

        assertThat(access.putRole(root, reader("dev", "prod/"))).isFalse();
        GuardedStore changed = certified("eva");
        assertThat(changed.get(Key.of("prod/1"))).isEmpty();
        assertThatThrownBy(() -> changed.get(Key.of("dev/1"))).isInstanceOf(DeniedException.class);

        assertThat(access.deleteRole(root, "dev")).isTrue();
        assertThat(access.deleteRole(root, "dev")).isFalse();
        assertThat(certified("eva").principal().rights().allowSomewhere(Right.READ))
                .isFalse();
        access.putRole(root, reader("dev", ""));
        assertThat(access.identity(certified("eva").principal()).roles()).isEmpty();
    }

    @Test
    void everything_isThereAfterARestart() {
        Principal root = root();
        List<Grant> grants = List.of(
                new Grant(Right.READ, KeyRange.only(Key.of("a"))),
                new Grant(Right.WRITE, KeyRange.between("", "b")),
                new Grant(Right.ADMIN, KeyRange.from(new byte[] {(byte) 0xff})),
                new Grant(Right.ADMIN, KeyRange.all()));
        access.putRole(root, new Role("all-kinds", grants));
        user(root, "eva", "all-kinds");
        CreatedToken token = access.createToken(root, Optional.of("eva"), "for a job: 1 \n 2", 0);
        List<User> users = access.users(root);
        List<Role> roles = access.roles(root);

        reopen(CHEAP);
        assertThat(access.users(root)).isEqualTo(users);
        assertThat(access.roles(root)).isEqualTo(roles).contains(new Role("all-kinds", grants));
        assertThat(shown(token.token()).principal().name()).isEqualTo("eva");
        assertThat(access.tokens(root, Optional.empty()))
                .singleElement()
                .extracting(Token::note)
                .isEqualTo("for a job: 1   2");
        assertThat(login("eva", "password of eva").name()).isEqualTo("eva");
    }

    @Test
    void aToken_endsWhenItExpiresOrIsRevoked() {
        Principal root = root();
        CreatedToken brief = access.createToken(root, Optional.empty(), "brief", HOUR);
        CreatedToken lasting = access.createToken(root, Optional.empty(), "lasting", 0);
        assertThat(brief.token()).startsWith("lbt_").hasSize(47);
        clock.advance(Duration.ofMillis(HOUR - 1));
        assertThat(shown(brief.token()).principal().name()).isEqualTo("root");
        clock.advance(Duration.ofMillis(1));
        assertThatThrownBy(() -> shown(brief.token())).isInstanceOf(UnauthenticatedException.class);
        assertThat(access.tokens(root, Optional.empty())).containsExactly(lasting.about());

        assertThat(access.revokeToken(root, lasting.about().id())).isTrue();
        assertThat(access.revokeToken(root, lasting.about().id())).isFalse();
        assertThatThrownBy(() -> shown(lasting.token())).isInstanceOf(UnauthenticatedException.class);
        assertThatThrownBy(() -> shown("")).isInstanceOf(UnauthenticatedException.class);
        reopen(CHEAP);
        assertThatThrownBy(() -> shown(lasting.token())).isInstanceOf(UnauthenticatedException.class);
    }

    @Test
    void logout_endsTheLoginThatIsShown_butNotThatOfSomebodyElse() {
        user(root(), "eva");
        String first = access.login("eva", "password of eva", 0, HOST, Optional.empty())
                .token();
        Principal eva = login("eva", "password of eva");
        access.logout(stranger(), Authorization.of("Bearer " + first));
        assertThat(shown(first).principal()).isEqualTo(eva);
        access.logout(eva, Authorization.of("Bearer " + first));
        assertThatThrownBy(() -> shown(first)).isInstanceOf(UnauthenticatedException.class);
        assertThat(access.tokens(eva, Optional.empty())).hasSize(1);
    }

    @Test
    void theStore_hasNoTokenAndNoPassword() {
        Principal root = root();
        String token = access.createToken(root, Optional.empty(), "", 0).token();
        try (Snapshot snapshot = store.snapshot()) {
            List<String> texts = Found.of(
                            snapshot, AccessKeys.WHO, found -> found.value().text())
                    .all();
            assertThat(texts)
                    .hasSize(3)
                    .noneMatch(text -> text.contains(token) || text.contains(token.substring(4)))
                    .noneMatch(text -> text.contains("correct horse"))
                    .anyMatch(text -> text.startsWith("password $argon2id$v=19$m=64,t=1,p=1$"));
        }
        assertThat(access.createToken(root, Optional.empty(), "", 0).toString()).doesNotContain("lbt_");
    }

    @Test
    void aDeletedUser_hasNoTokens_notEvenWhenThereIsAnotherOfHisName() {
        Principal root = root();
        user(root, "eva");
        String token = access.login("eva", "password of eva", 0, HOST, Optional.empty())
                .token();
        assertThat(access.deleteUser(root, "eva")).isTrue();
        assertThat(access.deleteUser(root, "eva")).isFalse();
        assertThatThrownBy(() -> shown(token)).isInstanceOf(UnauthenticatedException.class);
        assertThatThrownBy(() -> certified("eva")).isInstanceOf(UnauthenticatedException.class);
        user(root, "eva");
        assertThatThrownBy(() -> shown(token)).isInstanceOf(UnauthenticatedException.class);
        assertThat(access.tokens(root, Optional.of("eva"))).isEmpty();
    }

    @Test
    void theLastRoot_stays_untilAuthenticationIsTurnedOff() {
        Principal root = root();
        user(root, "eva");
        access.putUser(root, "without-password", Optional.empty(), Optional.of(List.of(Role.ROOT)));
        assertThat(refused(() -> access.deleteUser(root, "root"))).isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(refused(() -> access.putUser(root, "root", Optional.empty(), Optional.of(List.of()))))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        access.deleteUser(root, "eva");
        access.deleteUser(root, "without-password");
        assertThatThrownBy(() -> access.deleteUser(root, "root")).hasMessageContaining("lbclient auth disable");
        assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.NOBODY);

        access.accounts().suspend(root);
        assertThat(access.deleteUser(stranger(), "root")).isTrue();
        assertThatThrownBy(() -> access.accounts().resume(stranger())).hasMessageContaining("nobody could log in");
        assertThat(access.isOn()).isFalse();
        assertThat(access.withoutCredentials().principal()).isEqualTo(Principal.EVERYBODY);
    }

    @Test
    void theRoleRoot_cannotBeChanged_andAGuestCannotHaveIt() {
        Principal root = root();
        assertThat(refused(() -> access.putRole(root, reader(Role.ROOT, ""))))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(refused(() -> access.deleteRole(root, Role.ROOT))).isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(refused(() -> user(root, "guest", Role.ROOT))).isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(refused(() -> user(root, "eva", "no-such-role"))).isEqualTo(RefusedChangeException.Reason.NOT_FOUND);
    }

    @Test
    void callersWithoutCredentials_areTheGuest_whoOwnsNothing() {
        Principal root = root();
        access.putRole(root, reader("public", "public/"));
        user(root, "guest", "public");
        GuardedStore guest = access.withoutCredentials();
        assertThat(guest.get(Key.of("public/1"))).isEmpty();
        assertThatThrownBy(() -> guest.get(Key.of("a"))).isInstanceOf(DeniedException.class);
        Principal anybody = guest.principal();
        assertThatThrownBy(() -> access.createToken(anybody, Optional.empty(), "", 0))
                .isInstanceOf(DeniedException.class);
        assertThatThrownBy(() -> access.putUser(anybody, "guest", Optional.of("new password"), Optional.empty()))
                .isInstanceOf(DeniedException.class);
    }

    @Test
    void aUserWithoutRights_dealsWithWhatIsHisOwnAlone() {
        Principal root = root();
        user(root, "eva");
        Principal eva = login("eva", "password of eva");
        CreatedToken rootsToken = access.createToken(root, Optional.empty(), "", 0);
        assertThat(access.putUser(eva, "eva", Optional.of("a new password"), Optional.empty()))
                .isFalse();
        assertThat(login("eva", "a new password").name()).isEqualTo("eva");
        String own = access.createToken(eva, Optional.empty(), "", 0).about().id();
        assertThat(access.tokens(eva, Optional.empty()))
                .hasSize(2)
                .allMatch(token -> token.user().equals("eva"));
        assertThat(access.revokeToken(eva, rootsToken.about().id())).isFalse();
        assertThat(access.revokeToken(eva, own)).isTrue();
        assertThat(shown(rootsToken.token()).principal().name()).isEqualTo("root");
        List<Runnable> refused = List.of(
                () -> access.putUser(eva, "eva", Optional.empty(), Optional.of(List.of(Role.ROOT))),
                () -> access.putUser(eva, "root", Optional.of("a new password"), Optional.empty()),
                () -> access.putUser(eva, "new", Optional.of("a new password"), Optional.empty()),
                () -> access.deleteUser(eva, "eva"),
                () -> access.users(eva),
                () -> access.putRole(eva, reader("dev", "")),
                () -> access.deleteRole(eva, "dev"),
                () -> access.roles(eva),
                () -> access.createToken(eva, Optional.of("root"), "", 0),
                () -> access.tokens(eva, Optional.of("root")),
                () -> access.tokens(Principal.NOBODY, Optional.empty()),
                () -> access.revokeToken(Principal.NOBODY, own),
                () -> access.audit(eva, 0, 10));
        assertThat(refused).allSatisfy(use -> assertThatThrownBy(use::run).isInstanceOf(DeniedException.class));
    }

    @Test
    void aRequestThatBreaksARule_isRefusedWithASentence() {
        Principal root = root();
        List<Runnable> wrong = List.of(
                () -> user(root, "a/b"),
                () -> user(root, ""),
                () -> access.putUser(root, "eva", Optional.of("short"), Optional.empty()),
                () -> access.putUser(root, "eva", Optional.of("x".repeat(1025)), Optional.empty()),
                () -> access.putRole(root, reader("a b", "")),
                () -> access.putRole(root, new Role("r", List.of(new Grant(Right.READ, KeyRange.between("b", "a"))))),
                () -> access.putRole(root, new Role("r", List.of(new Grant(Right.READ, AccessKeys.WHO)))),
                () -> access.createToken(root, Optional.empty(), "x".repeat(201), 0),
                () -> access.createToken(root, Optional.empty(), "", -1),
                () -> access.login("root", "correct horse", -1, HOST, Optional.empty()));
        assertThat(wrong)
                .allSatisfy(change -> assertThat(refused(change)).isEqualTo(RefusedChangeException.Reason.INVALID));
        assertThat(refused(() -> access.createToken(root, Optional.of("nobody"), "", 0)))
                .isEqualTo(RefusedChangeException.Reason.NOT_FOUND);
    }

    @Test
    void aWrongPassword_andAnUnknownUser_areToldTheSame() {
        root();
        String wrong = catchThrowableOfType(
                        UnauthenticatedException.class, () -> access.login("root", "wrong", 0, HOST, Optional.empty()))
                .getMessage();
        assertThatThrownBy(() -> access.login("nobody", "wrong", 0, HOST, Optional.empty()))
                .isInstanceOf(UnauthenticatedException.class)
                .hasMessage(wrong);
    }

    @Test
    void failures_slowDownTheNextAttempts_butOnlyFromThere() {
        root();
        for (String user : List.of("root", "nobody")) {
            long waited = 0;
            for (int i = 0; i < 20; i++) {
                waited += failMillis(user);
            }
            assertThat(Duration.ofMillis(waited)).isBetween(Duration.ofSeconds(100), Duration.ofSeconds(120));
        }
        assertThat(access.login("root", "correct horse", 0, from("192.0.2.8"), Optional.empty())
                        .token())
                .startsWith("lbt_");
        failMillis("root");
        long wait = waitMillis("correct horse");
        assertThat(wait).isBetween(1L, Attempts.DELAY_MAX.toMillis() + 1);
        clock.advance(Duration.ofMillis(wait));
        assertThat(login("root", "correct horse").name()).isEqualTo("root");
        assertThat(waitMillis("wrong")).isZero();
    }

    /// Tries a wrong password until it is looked at, and returns how long this took.
    private long failMillis(String user) {
        UnauthenticatedException failed = catchThrowableOfType(
                UnauthenticatedException.class, () -> access.login(user, "wrong", 0, HOST, Optional.empty()));
        if (failed.waitMillis() == 0) {
            return 0;
        }
        clock.advance(Duration.ofMillis(failed.waitMillis()));
        assertThat(failMillis(user)).isZero();
        return failed.waitMillis();
    }

    /// Returns how long a password of the user root would have to wait.
    private long waitMillis(String password) {
        return catchThrowableOfType(
                        UnauthenticatedException.class, () -> access.login("root", password, 0, HOST, Optional.empty()))
                .waitMillis();
    }

    @Test
    void aPassword_isHashedAnewWhenTheCostHasChanged() {
        root();
        Passwords.Cost dearer = new Passwords.Cost(128, 2, 1);
        reopen(dearer);
        assertThat(login("root", "correct horse").name()).isEqualTo("root");
        assertThat(store.get(AccessKeys.user("root")).orElseThrow().value().text())
                .contains("$m=128,t=2,p=1$");
        assertThat(login("root", "correct horse").name()).isEqualTo("root");
    }

    /// The second change begins while the salt of the first is being drawn.
    @Test
    void aUser_whoChangesHisPasswordTwiceAtOnce_isRefusedAndDoesNotWait() {
        user(root(), "eva");
        Principal eva = login("eva", "password of eva");
        AtomicReference<Runnable> meanwhile = new AtomicReference<>(() -> {});
        Randomness salt = () -> {
            meanwhile.getAndSet(() -> {}).run();
            return 1;
        };
        try (Access other = Access.open(store, clock, salt, CHEAP)) {
            Runnable change = () -> other.putUser(eva, "eva", Optional.of("a new password"), Optional.empty());
            List<Throwable> refused = new ArrayList<>();
            meanwhile.set(() -> refused.add(catchThrowable(change::run)));
            change.run();
            assertThat(refused).singleElement().isInstanceOf(ResourceExhaustedException.class);
        }
    }

    @Test
    @Tag("ci")
    void aUserWithTooManyTokens_canStillLogIn() {
        Principal root = root();
        String first =
                access.login("root", "correct horse", 0, HOST, Optional.empty()).token();
        for (int i = 1; i < Tokens.OF_A_USER_MAX; i++) {
            clock.advance(Duration.ofMillis(1));
            access.createToken(root, Optional.empty(), "", HOUR);
        }
        assertThat(refused(() -> access.createToken(root, Optional.empty(), "", 0)))
                .isEqualTo(RefusedChangeException.Reason.INVALID);
        assertThat(login("root", "correct horse")).isEqualTo(root);
        assertThatThrownBy(() -> shown(first)).isInstanceOf(UnauthenticatedException.class);
        clock.advance(Duration.ofHours(1));
        access.createToken(root, Optional.empty(), "", 0);
        assertThat(access.tokens(root, Optional.empty())).hasSize(2);
    }

    @Test
    void changesOfOthers_areFollowed() {
        Principal root = root();
        try (Access other = Access.open(store, clock, new SimRandomness(99), CHEAP)) {
            user(root, "eva");
            await().until(() -> other.users(root).size() == 2);
            String token = access.createToken(root, Optional.of("eva"), "", 0).token();
            await().until(() -> other.tokens(root, Optional.empty()).size() == 1);
            other.deleteUser(root, "eva");
            await().until(() -> access.users(root).size() == 1);
            assertThatThrownBy(() -> shown(token)).isInstanceOf(UnauthenticatedException.class);
        }
    }

    @Test
    void changesThatTheStoreHasForgotten_areReadAgain() {
        Principal root = root();
        String gone = access.createToken(root, Optional.empty(), "", 0).token();
        String kept = access.createToken(root, Optional.empty(), "", 0).token();
        try (Register register = new Register(store, new AuditTrail(store, clock), clock, People::read)) {
            register.await(store.revision());
            synchronized (register) { // It hears of nothing before the store has forgotten it.
                user(root, "eva");
                access.revokeToken(
                        root, access.tokens(root, Optional.empty()).getFirst().id());
                access.deleteUser(root, "eva");
                user(root, "ida");
                store.put("a", "1");
                store.trimTo(store.revision());
            }
            await().until(() -> register.known().people().users().keySet().equals(Set.of("ida", "root")));
            assertThat(List.of(gone, kept))
                    .filteredOn(token -> register.token(Secrets.hash(token)).isPresent())
                    .hasSize(1);
            user(root, "eva");
            await().until(() -> register.known().people().user("eva").isPresent());
        }
    }

    /// That happens to a node that starts far behind, and applies the trims that it has missed.
    @Test
    void revisionThatIsTrimmedWhileUsersAreRead_stopsNoStart() {
        AtomicInteger readings = new AtomicInteger();
        try (Register register = new Register(store, new AuditTrail(store, clock), clock, snapshot -> {
            if (readings.incrementAndGet() == 1) {
                root();
                store.trimTo(store.put("key", "value").revision());
            }
            return People.read(snapshot);
        })) {
            assertThat(register.known().people().user("root")).isPresent();
        }
    }

    /// Whoever logs in must not wait until all users have been read.
    @Test
    void damage_isNotLookedAtAgain_forEachChange() {
        Principal root = root();
        AtomicInteger readings = new AtomicInteger();
        try (Register register = new Register(store, new AuditTrail(store, clock), clock, snapshot -> {
            readings.incrementAndGet();
            People people = People.read(snapshot);
            return new People(
                    people.users(),
                    people.roles(),
                    people.storedRoles(),
                    people.certificatesEnded(),
                    people.lastChange(),
                    people.quarantine(),
                    false);
        })) {
            for (int i = 0; i < 50; i++) {
                access.createToken(root, Optional.empty(), "", 0);
                register.await(store.revision());
            }
            assertThat(readings).hasValueLessThan(10);
        }
    }

    @Test
    @Tag("ci")
    void damage_isLookedAtAgain_howeverManyChangesThereAre() {
        Principal root = root();
        AtomicInteger readings = new AtomicInteger();
        try (Register register = new Register(store, new AuditTrail(store, clock), clock, snapshot -> {
            People people = People.read(snapshot);
            boolean isWhole = readings.incrementAndGet() > 2;
            return new People(
                    people.users(),
                    people.roles(),
                    people.storedRoles(),
                    people.certificatesEnded(),
                    people.lastChange(),
                    people.quarantine(),
                    isWhole);
        })) {
            await().pollInSameThread().pollInterval(Duration.ofMillis(100)).until(() -> {
                access.createToken(root, Optional.empty(), "", 0);
                register.await(store.revision());
                return readings.get() > 2;
            });
        }
    }

    @Test
    void aProgramsToken_cannotKeepTheAccessForWhoeverFindsIt() {
        Principal root = root();
        user(root, "eva");
        Principal program = shown(
                        access.createToken(root, Optional.of("eva"), "", HOUR).token())
                .principal();
        assertThat(program.name()).isEqualTo("eva");
        List<Runnable> refused = List.of(
                () -> access.createToken(program, Optional.empty(), "", 0),
                () -> access.putUser(program, "eva", Optional.of("a new password"), Optional.empty()),
                () -> access.revokeCertificates(program, "eva"),
                () -> access.tokens(program, Optional.empty()));
        assertThat(refused).allSatisfy(use -> assertThatThrownBy(use::run).isInstanceOf(DeniedException.class));
    }

    @Test
    void certificates_endWithTheirUser_orWhenTheyAreRevoked() {
        Principal root = root();
        user(root, "eva");
        CertifiedUser first = new CertifiedUser("eva", clock.wallMillis());
        assertThat(access.by(first).principal().name()).isEqualTo("eva");
        access.deleteUser(root, "eva");
        user(root, "eva");
        assertThatThrownBy(() -> access.by(first)).isInstanceOf(UnauthenticatedException.class);

        clock.advance(Duration.ofSeconds(1));
        CertifiedUser second = new CertifiedUser("eva", clock.wallMillis());
        Principal eva = access.by(second).principal();
        assertThat(access.revokeCertificates(eva, "eva")).isTrue();
        assertThatThrownBy(() -> access.by(second)).isInstanceOf(UnauthenticatedException.class);
        assertThat(access.revokeCertificates(root, "nobody")).isFalse();
    }

    /// Strangers take all the places that they can get, and try the name of root without a pause.
    @Test
    void whoeverHasLoggedInBefore_isNotHeldUpByStrangers() {
        root();
        String before = access.login("root", "correct horse", HOUR, HOST, Optional.empty())
                .token();
        clock.advance(Duration.ofHours(2)); // The token has expired.
        for (int i = 0; i < 10; i++) {
            failMillis("root");
        }
        assertThat(waitMillis("correct horse")).isPositive();
        Optional<Authorization> shown = Optional.of(Authorization.of("Bearer " + before));
        assertThat(access.login("root", "correct horse", 0, HOST, shown).token())
                .startsWith("lbt_");
        assertThatThrownBy(() -> access.login("eva", "correct horse", 0, HOST, shown))
                .isInstanceOf(UnauthenticatedException.class);
    }

    @Test
    void aUser_whoChangesHisTokensWithoutEnd_isStopped_andHidesNothing() {
        Principal root = root();
        user(root, "eva");
        Principal eva = login("eva", "password of eva");
        for (int i = 0; i < Access.OWN_CHANGES; i++) {
            access.putUser(eva, "eva", Optional.empty(), Optional.empty());
        }
        assertThatThrownBy(() -> access.createToken(eva, Optional.empty(), "", 0))
                .isInstanceOf(ResourceExhaustedException.class);
        clock.advance(Duration.ofMinutes(1));
        access.createToken(eva, Optional.empty(), "", 0);
    }

    /// The handshake looks at a certificate once, and a connection can stay open for years.
    @Test
    void aCertificate_endsWhenItExpires_alsoOnAnOpenConnection() {
        root();
        CertifiedUser shown = new CertifiedUser("root", clock.wallMillis(), clock.wallMillis() + HOUR);
        assertThat(access.by(shown).principal().name()).isEqualTo("root");

        clock.advance(Duration.ofMillis(HOUR + 1));

        assertThatThrownBy(() -> access.by(shown))
                .isInstanceOf(UnauthenticatedException.class)
                .hasMessageContaining("has expired");
    }

    @Test
    @Tag("ci")
    void aUserWhoseTokensAreAllForPrograms_canStillLogIn() {
        Principal root = root();
        for (int i = 0; i < Tokens.OF_A_USER_MAX; i++) {
            access.createToken(root, Optional.empty(), "", 0);
        }
        assertThat(login("root", "correct horse")).isEqualTo(root);
        assertThat(login("root", "correct horse")).isEqualTo(root);
        assertThat(access.tokens(root, Optional.empty())).hasSize(Tokens.OF_A_USER_MAX + 1);
    }

    @Test
    void aUserWhoLogsInWhileTheClockIsAhead_keepsTheirTokens() {
        String token = access.createToken(root(), Optional.empty(), "", HOUR).token();
        clock.stepWall(Duration.ofDays(3650));
        login("root", "correct horse");
        clock.stepWall(Duration.ofDays(-3650));
        assertThat(shown(token).principal().name()).isEqualTo("root");
    }
}
