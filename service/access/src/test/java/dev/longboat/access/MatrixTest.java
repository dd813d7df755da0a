package dev.longboat.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Lease;
import dev.longboat.api.LeaseStatus;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Revert;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.Sweep;
import dev.longboat.api.Transaction;
import dev.longboat.api.Undo;
import dev.longboat.api.internal.HeldKeys;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tries every method of a guarded store on keys inside, outside and across the edge of what a role
/// grants. A use must be allowed exactly when a simple rule says so, and nothing may change when it
/// is refused (A2).
final class MatrixTest {
    private static final String USER = "mia";

    private final SimClock clock = new SimClock();
    private final Store store = Store.open(
            new StorePorts(new SimDisk(), clock, new SimRandomness(7), false),
            StoreOptions.builder().memoryBytes(8L << 20).segmentBytes(16 << 20).build());

    @AfterEach
    void close() {
        store.close();
    }

    /// What a refused use must leave as it was.
    private record State(
            long revision,
            long oldestRevision,
            long compactedRevision,
            List<LeaseStatus> leases,
            StoreSettings settings,
            ScrubStatus scrub) {}

    private State state() {
        return new State(
                store.revision(),
                store.oldestRevision(),
                store.core().compactedRevision(),
                store.leases(0, 100),
                store.settings(),
                store.core().scrub().status());
    }

    private static List<GrantedSpans> roles() {
        List<GrantedSpans> roles = new ArrayList<>(List.of(GrantedSpans.NOTHING, GrantedSpans.ROOT));
        for (Right right : Right.values()) {
            roles.add(GrantedSpans.of(right, Span.key("b")));
            roles.add(GrantedSpans.of(right, Span.prefix("b")));
            roles.add(GrantedSpans.of(right, Span.range("b", "bz")));
            roles.add(GrantedSpans.of(right, Span.range("a", "bb")));
            roles.add(GrantedSpans.of(right, Span.range("b", "bb"), Span.range("bb", "c")));
            roles.add(GrantedSpans.of(right, Span.range("b", "bb"), Span.range("bc", "c")));
            roles.add(GrantedSpans.of(right, Span.from("b")));
            roles.add(GrantedSpans.of(right, Span.prefix("")));
        }
        roles.add(GrantedSpans.of(Right.READ, Span.prefix("")).and(Right.WRITE, Span.prefix("b")));
        roles.add(GrantedSpans.of(Right.WRITE, Span.range("b", "bb")).and(Right.ADMIN, Span.range("bb", "c")));
        return roles;
    }

    @Test
    @Tag("ci")
    void everyUse_isAllowedExactlyWhenTheRuleSaysSo() {
        List<Matrix.Use> uses = Matrix.uses();
        List<String> wrong = new ArrayList<>();
        int cases = 0;
        int refused = 0;
        for (GrantedSpans role : roles()) {
            GuardedStore guarded = new GuardedStore(store, new Principal(USER, role.rights()));
            for (Matrix.Use use : uses) {
                prepare();
                State before = state();
                boolean expected = use.isAllowed().test(role);
                boolean allowed = isAllowed(use, guarded);
                cases++;
                refused += allowed ? 0 : 1;
                if (allowed != expected) {
                    wrong.add(use.method() + " (" + use.what() + ") by " + role + " was " + (allowed ? "" : "not ")
                            + "allowed");
                } else if (!allowed && !state().equals(before)) {
                    wrong.add(
                            use.method() + " (" + use.what() + ") by " + role + " was refused, but changed something");
                }
            }
            assertThat(wrong).isEmpty();
        }
        System.out.printf("%,d cases, %,d of them refused%n", cases, refused);
        assertThat(cases).isGreaterThan(5000);
        assertThat(refused).isBetween(cases / 4, cases * 3 / 4);
    }

    /// Makes what the uses need: a new version of some keys, and the two leases.
    private void prepare() {
        clock.advance(Duration.ofMillis(1));
        grant(Matrix.OWN_LEASE, USER);
        store.lease(Matrix.FOREIGN_LEASE) // Its keys would let others use it.
                .filter(it -> !store.core()
                        .heldKeys(it.lease(), new byte[0], 1)
                        .keys()
                        .isEmpty())
                .ifPresent(it -> store.revoke(it.lease().id()));
        grant(Matrix.FOREIGN_LEASE, "somebody");
        if (store.lease(Matrix.NO_LEASE).isPresent()) {
            store.revoke(Matrix.NO_LEASE);
        }
        store.commit(Transaction.of(
                new Operation.Put(Key.of("ba"), NewValue.of(new byte[] {5})),
                new Operation.Put(Key.of("c"), NewValue.of(new byte[] {5}))));
    }

    private void grant(long lease, String author) {
        if (store.lease(lease).isEmpty()) {
            store.commit(Transaction.of(
                            new Operation.Grant(lease, Duration.ofHours(1).toMillis()))
                    .by(author));
        }
    }

    private static boolean isAllowed(Matrix.Use use, GuardedStore store) {
        try {
            Object result = use.action().apply(store);
            if (result instanceof AutoCloseable open) {
                close(open);
            }
            return true;
        } catch (DeniedException _) {
            return false;
        } catch (CompletionException e) {
            if (e.getCause() instanceof DeniedException) {
                return false;
            }
            throw new AssertionError(use.method() + " (" + use.what() + ")", e);
        } catch (RuntimeException e) {
            throw new AssertionError(use.method() + " (" + use.what() + ")", e);
        }
    }

    private static void close(AutoCloseable open) {
        try {
            open.close();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void increment_needsTheRightToWriteItsKey() {
        Transaction adding = Transaction.of(Operation.increment("b", 1));

        for (GrantedSpans role :
                List.of(GrantedSpans.of(Right.READ, Span.key("b")), GrantedSpans.of(Right.WRITE, Span.key("c")))) {
            assertThatThrownBy(() -> new GuardedStore(store, new Principal(USER, role.rights())).commit(adding))
                    .isInstanceOf(DeniedException.class);
        }
        new GuardedStore(
                        store,
                        new Principal(
                                USER,
                                GrantedSpans.of(Right.WRITE, Span.key("b")).rights()))
                .commit(adding);

        assertThat(store.get("b").orElseThrow().value().text()).isEqualTo("1");
    }

    @Test
    void everyPublicMethod_isInTheMatrix() {
        Set<String> known =
                Matrix.uses().stream().map(Matrix.Use::method).collect(Collectors.toCollection(TreeSet::new));
        Set<String> all = new TreeSet<>(methods(GuardedStore.class));
        methods(GuardedSnapshot.class).forEach(name -> all.add("snapshot." + name));
        assertThat(all).containsExactlyElementsOf(known).contains("commit/1", "snapshot.history/3");
    }

    private static List<String> methods(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .map(method -> method.getName() + "/" + method.getParameterCount())
                .toList();
    }

    @Test
    void whateverIsCommitted_namesThePrincipal() {
        GuardedStore guarded = new GuardedStore(store, new Principal(USER, Rights.ALL));
        guarded.commit(Transaction.of(Operation.put("a", "1")).by("somebody else"));
        assertThat(store.get("a").orElseThrow().version().author()).isEqualTo(USER);
        guarded.sweepBatchAsync(KeyRange.prefix("a"), new Sweep.Delete(), 10, new Caller(), _ -> {})
                .join();
        try (GuardedSnapshot snapshot = guarded.snapshot()) {
            assertThat(snapshot.history(Key.of("a"), Long.MAX_VALUE, 1))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            KeyEvent.Deleted.class,
                            deleted -> assertThat(deleted.author()).isEqualTo(USER));
        }
    }

    @Test
    void revertAndUndo_nameThePrincipal() {
        GuardedStore guarded = new GuardedStore(store, new Principal(USER, Rights.ALL));
        store.put("a", "1");
        long then = store.revision();
        store.put("a", "2");
        long revision = guarded.revert(Revert.to(KeyRange.all(), then)).revision();
        assertThat(store.get("a").orElseThrow().version().author()).isEqualTo(USER);
        guarded.undos().run(Undo.of(revision));
        assertThat(store.get("a").orElseThrow())
                .satisfies(found -> assertThat(found.value().text()).isEqualTo("2"))
                .satisfies(found -> assertThat(found.version().author()).isEqualTo(USER));
    }

    @Test
    void undo_thatIsRefused_tellsNoKeyThatTheUserDidNotName() {
        store.put("secret", "1");
        GuardedStore guarded = new GuardedStore(
                store,
                new Principal(USER, GrantedSpans.of(Right.WRITE, Span.key("b")).rights()));
        assertThatThrownBy(() -> guarded.undos().run(Undo.of(store.revision())))
                .isInstanceOf(DeniedException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void undoOfAChangeOfUsers_isRefused() {
        Key user = AccessKeys.user("root");
        store.commit(Transaction.of(new Operation.Put(user, NewValue.of(new byte[] {5}))));
        GuardedStore guarded = new GuardedStore(store, new Principal(USER, Rights.ALL));
        assertThatThrownBy(() -> guarded.undos().run(Undo.of(store.revision())))
                .isInstanceOf(RefusedChangeException.class);
        assertThat(store.get(user)).isPresent();
    }

    @Test
    void leases_showsThoseOfTheUserAlone_howeverManyOthersThereAre() {
        for (int i = 100; i < 2300; i++) {
            grant(i, i % 1100 == 0 ? USER : "somebody");
        }
        GuardedStore guarded = new GuardedStore(
                store,
                new Principal(USER, GrantedSpans.of(Right.READ, Span.key("b")).rights()));
        assertThat(guarded.leases(0, 10))
                .extracting(found -> found.lease().id())
                .containsExactly(1100L, 2200L);
        assertThat(guarded.leases(0, 1)).extracting(found -> found.lease().id()).containsExactly(1100L);
    }

    @Test
    void leaseWithKeysThatItsOwnerHasLost_neitherNamesNorDeletesThem() {
        grant(Matrix.OWN_LEASE, USER);
        NewValue value = NewValue.of(new byte[] {1});
        store.commit(Transaction.of(
                new Operation.Put(Key.of("b"), value, Matrix.OWN_LEASE),
                new Operation.Put(Key.of("c"), value, Matrix.OWN_LEASE)));
        GuardedStore guarded = new GuardedStore(
                store,
                new Principal(USER, GrantedSpans.of(Right.WRITE, Span.key("c")).rights()));
        Lease lease = store.lease(Matrix.OWN_LEASE).orElseThrow().lease();
        assertThat(guarded.heldKeys(lease, new byte[0], 1)).isEqualTo(new HeldKeys(List.of(Key.of("c")), false));
        Transaction revocation = Transaction.of(new Operation.Revoke(Matrix.OWN_LEASE));
        assertThatThrownBy(() -> guarded.commit(revocation)).isInstanceOf(DeniedException.class);
        store.delete(Key.of("b"));
        assertThat(guarded.commit(revocation).succeeded()).isTrue();
    }
}
