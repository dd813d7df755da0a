package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;

/// The live copy is stopped or killed, and the uses have an [accident][Use.Accident] in etcd before
/// it is back. Immutable.
///
/// @param compacts whether etcd compacts, both while the copy is current and while it is down
record CopyOutage(boolean compacts) implements Event {
    @Override
    public String name() {
        return compacts ? "etcd-compaction" : "copy-outage";
    }

    @Override
    public boolean fits(Deployment store) {
        return store.follows("/");
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        Use.Accident accident = uses.prepareForOutage();
        compact(store);
        if (store.random().nextBoolean()) {
            store.kill();
        } else {
            store.stop();
        }
        Use.Mistake mistake = accident.begin();
        // A time counts to the second, and the copy does not notice less than two seconds.
        Instant time = Instant.ofEpochSecond(Instant.now().getEpochSecond() + 2);
        uses.workElsewhere();
        eventually(() -> assertThat(Instant.now()).isAfter(time.plusSeconds(1)));
        Use.Check check = mistake.make(time, compacts);
        compact(store);
        store.start();
        check.run(new Cell(Life.OPERATOR, name()), 0);
    }

    private void compact(Deployment store) throws Exception {
        if (compacts) {
            store.etcd().compact();
        }
    }
}
