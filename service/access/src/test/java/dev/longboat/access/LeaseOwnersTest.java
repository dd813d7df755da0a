package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Who may use the lease of a user.
final class LeaseOwnersTest extends AccessGround {
    @Test
    void whoeverMayWriteAllKeysOfALease_keepsAndRenewsIt() {
        Principal root = root();
        access.putRole(root, new Role("shop", List.of(new Grant(Right.WRITE, KeyRange.prefix("shop/")))));
        user(root, "eva", "shop");
        user(root, "ada", "shop");
        NewValue value = NewValue.of(new byte[1]);
        certified("eva").commit(Transaction.of(new Operation.Put(Key.of("shop/1"), value, 7, HOUR)));
        GuardedStore ada = certified("ada");
        Transaction keeping = Transaction.of(new Operation.Put(Key.of("shop/1"), value, 7));

        assertThat(ada.commit(keeping).changed()).isTrue();
        assertThat(ada.sharedLeases().renew(7, Runnable::run).join()).isPresent();
        assertThat(ada.sharedLeases().status(7, Runnable::run).join()).isPresent();

        store.commit(Transaction.of(new Operation.Put(Key.of("private"), value, 7)));
        assertThatThrownBy(() -> ada.commit(keeping)).isInstanceOf(DeniedException.class);
        assertThatThrownBy(ada.sharedLeases().renew(7, Runnable::run)::join).hasCauseInstanceOf(DeniedException.class);
    }

    @Test
    void aUserWhoIsMadeAgain_inheritsNoLeases() {
        Principal root = root();
        access.putRole(root, new Role("shop", List.of(new Grant(Right.WRITE, KeyRange.prefix("shop/")))));
        user(root, "eva", "shop");
        certified("eva").commit(Transaction.of(new Operation.Grant(7, HOUR)));
        access.putUser(root, "eva", Optional.of("another password"), Optional.empty());
        assertThat(certified("eva").sharedLeases().renew(7, Runnable::run).join())
                .isPresent();
        access.deleteUser(root, "eva");
        user(root, "eva", "shop");
        GuardedStore another = new GuardedStore(store, login("eva", "password of eva"));
        assertThat(another.leases(0, 10)).isEmpty();
        assertThatThrownBy(another.sharedLeases().renew(7, Runnable::run)::join)
                .hasCauseInstanceOf(DeniedException.class);
        another.commit(Transaction.of(
                new Operation.Grant(8, HOUR), new Operation.Put(Key.of("shop/1"), NewValue.of(new byte[1]), 8)));
        assertThat(another.sharedLeases().renew(8, Runnable::run).join()).isPresent();
    }
}
