package dev.longboat.releases.life;

import static dev.longboat.releases.life.Waits.answered;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A client of the etcd API that has cached keys with their revisions, and holds leases. Immutable.
record EtcdApiUse() implements Use {
    @Override
    public String name() {
        return "etcd API";
    }

    @Override
    public Check work(Deployment store, Round round) {
        String prefix = round.prefix("etcd");
        EtcdClient writer = store.etcdApi();
        long first = writer.put(prefix + "key", "first");
        writer.put(prefix + "key", "second");
        writer.put(prefix + "long", BadDisk.fragile(prefix));
        List<Long> leases = new ArrayList<>();
        List<Long> cached = new ArrayList<>();
        for (int pass = 0; pass < round.passes(); pass++) {
            leases.add(writer.grantAnHour());
            writer.put(prefix + "leased/" + pass, "here", leases.getLast());
            cached.add(writer.put(prefix + "cached/" + pass, "old"));
        }
        return (cell, pass) -> {
            EtcdClient etcd = store.etcdApi();
            Fate fate = store.fate();
            Map<String, String> list = etcd.list(prefix);
            Map.of("key", "second", "long", BadDisk.fragile(prefix), "leased/" + pass, "here")
                    .forEach((name, value) -> fate.check(
                            cell, round, prefix + name, Optional.ofNullable(list.get(prefix + name)), value));
            assertThat(etcd.putIf(prefix + "cached/" + pass, cached.get(pass), "new"))
                    .isEqualTo(!fate.isLost(round));
            assertThat(etcd.put(prefix + "later", "x")).isGreaterThan(cached.getLast());
            if (!fate.isLost(round)) {
                etcd.revoke(leases.get(pass));
                assertThat(etcd.get(prefix + "leased/" + pass)).isEmpty();
            }
            Optional<String> reported = answered(() -> etcd.watch(prefix + "key", first + 1));
            try {
                assertThat(etcd.get(prefix + "key", first)).contains("first");
                assertThat(reported).contains("second");
            } catch (StatusRuntimeException e) {
                assertThat(e).hasMessageContaining("required revision has been compacted");
                cell.refused(whyCompacted(store, round, first).orElseThrow(() -> e));
                reported.ifPresent(value -> assertThat(value).isEqualTo("second"));
            }
        };
    }

    private static Optional<Reason> whyCompacted(Deployment store, Round round, long revision) {
        if (store.fate().isLost(round)) {
            return Optional.of(Reason.SKIPPED_REVISION);
        } else if (store.fate().isTrimmed(revision)) {
            return Optional.of(Reason.BELOW_THE_HORIZON);
        } else if (revision < store.fate().switchedAt()) {
            return Optional.of(Reason.COMPACTED_BY_THE_SWITCH);
        }
        return store.option("--follow").map(_ -> Reason.COMPACTED_BY_THE_COPY);
    }
}
