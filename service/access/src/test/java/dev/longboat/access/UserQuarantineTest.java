package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Shows A9 for a store with the mark of a salvage, whose users were not enforced before.
final class UserQuarantineTest extends AccessGround {
    private static final String VERB = "lbclient user confirm";

    private long salvagedMillis;

    @BeforeEach
    void mark() {
        Principal root = root();
        access.putRole(root, reader("all", ""));
        user(root, "eva", Role.ROOT);
        user(root, "guest", "all");
        access.accounts().suspend(root);
        byte[] former = store.get(AccessKeys.user("root")).orElseThrow().value().bytes();
        store.commit(Transaction.of(
                new Operation.Put(AccessKeys.QUARANTINE, NewValue.of(former)),
                PeopleChange.resetRoot(Optional.empty()).operations().getFirst()));
        salvagedMillis =
                store.get(AccessKeys.QUARANTINE).orElseThrow().version().stampMs();
        reopen(CHEAP);
    }

    private Principal renewedRoot() {
        assertThat(access.quarantine().offerPassword("a new password", false)).isTrue();
        return login("root", "a new password");
    }

    @Test
    void others_areRefusedWithTheReason_untilRootConfirms() {
        Principal root = renewedRoot();
        String token = access.createToken(root, Optional.of("eva"), "", 0).token();
        List<Runnable> entries = List.of(
                () -> login("eva", "password of eva"),
                () -> access.accounts().login("eva", "password of eva", from("192.0.2.8"), Optional.empty()),
                () -> shown(token),
                () -> access.by(new CertifiedUser("eva", salvagedMillis + 1)),
                () -> access.by(new CertifiedUser("root", salvagedMillis)),
                () -> access.withoutCredentials().requireAnyRight());
        entries.forEach(entry -> assertThatThrownBy(entry::run).hasMessageContaining(VERB));
        assertThatThrownBy(() ->
                        access.quarantine().confirm(access.withoutCredentials().principal()))
                .isInstanceOf(DeniedException.class);

        assertThat(access.quarantine().confirm(root)).isTrue();
        reopen(CHEAP);
        entries.forEach(Runnable::run);
        assertThat(access.isOn()).isTrue();
        assertThat(access.quarantine().confirm(root)).isFalse();
        assertThat(access.quarantine().offerPassword("another password", true)).isFalse();
    }

    @Test
    void root_canNeitherOpenTheStoreNorLockItselfOut() {
        Principal root = renewedRoot();
        List<Runnable> changes = List.of(
                () -> access.deleteUser(root, "root"),
                () -> access.putUser(root, "root", Optional.empty(), Optional.of(List.of("all"))),
                () -> access.accounts().suspend(root));
        changes.forEach(change -> assertThatThrownBy(change::run).hasMessageContaining(VERB));
        assertThat(access.deleteUser(root, "eva")).isTrue();
    }

    @Test
    void newCertificateOfRoot_setsAnyPasswordButTheFormer() {
        Principal root =
                access.by(new CertifiedUser("root", salvagedMillis + 1)).principal();
        assertThatThrownBy(() -> access.putUser(root, "root", Optional.of("correct horse"), Optional.empty()))
                .hasMessageContaining("choose a new one");
        access.putUser(root, "root", Optional.of("another horse"), Optional.empty());
        assertThat(login("root", "another horse").name()).isEqualTo("root");
    }

    @Test
    void password_outlastsTheNextStart_butNotAFailedOne() {
        renewedRoot();
        assertThat(access.quarantine().offerPassword("another password", false)).isFalse();
        access.takeBackFirstUser("root");
        assertThat(access.isOn()).isTrue();
        assertThat(access.quarantine().offerPassword("another password", false)).isTrue();
    }
}
