package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.answered;
import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.FencedLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Keys live and end with their leases, and a lock has one holder and rising tokens. Immutable.
record LeaseUse() implements Use {
    private static final Duration HOUR = Duration.ofHours(1);

    @Override
    public String name() {
        return "leases and locks";
    }

    @Override
    public Check work(Deployment store, Round round) throws Exception {
        String prefix = round.prefix("leased");
        LongboatClient holder = store.lastingClient();
        holder.put(Operation.put(prefix + "brief", "soon gone").living(Lifetime.of(Duration.ofSeconds(1))));
        List<Long> leases = new ArrayList<>();
        List<FencedLock> locks = new ArrayList<>();
        for (int pass = 0; pass < round.passes(); pass++) {
            leases.add(answered(() -> holder.grant(HOUR)).id());
            Lifetime lifetime = Lifetime.ofLease(leases.getLast());
            holder.put(Operation.put(prefix + pass + "/short", "here").living(lifetime));
            holder.put(Operation.put(prefix + pass + "/long", BadDisk.fragile(prefix))
                    .living(lifetime));
            locks.add(
                    holder.tryLock(prefix + pass + "/lock", Duration.ZERO, HOUR).orElseThrow());
        }
        return (cell, pass) -> {
            Fate fate = store.fate();
            String folder = prefix + pass + "/";
            fate.check(cell, round, folder + "short", store.get(folder + "short"), "here");
            fate.check(cell, round, folder + "long", store.get(folder + "long"), BadDisk.fragile(prefix));
            FencedLock held = locks.get(pass);
            eventually(() -> holder.get(prefix));
            if (fate.isLost(round)) {
                assertThat(holder.renew(leases.get(pass))).isEmpty();
                cell.refused(Reason.AFTER_THE_BACKUP);
                eventually(() -> assertThat(held.isHeld())
                        .as("a lock that the store lacks is held")
                        .isFalse());
            } else {
                assertThat(holder.renew(leases.get(pass))).contains(HOUR);
                holder.revoke(leases.get(pass));
                assertThat(held.isHeld()).as("the lock is held").isTrue();
                assertThat(store.client().tryLock(folder + "lock", Duration.ZERO))
                        .isEmpty();
                held.close();
            }
            try (FencedLock next =
                    store.client().tryLock(folder + "lock", Duration.ZERO).orElseThrow()) {
                assertThat(next.token()).isGreaterThan(held.token());
            }
            assertThat(store.get(folder + "short")).isEmpty();
            assertThat(store.get(folder + "long")).isEmpty();
            eventually(() -> assertThat(store.get(prefix + "brief")).isEmpty());
        };
    }
}
