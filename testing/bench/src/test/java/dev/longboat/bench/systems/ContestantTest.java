package dev.longboat.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the names of contestants, which consist of a product and a door.
final class ContestantTest {
    @Test
    void names_comeBack() {
        for (Product product : Product.ALL) {
            for (String door : product.doors()) {
                Contestant contestant = new Contestant(product, door);
                Contestant parsed = Contestant.parse(contestant.name());
                assertThat(parsed.product().name()).isEqualTo(product.name());
                assertThat(parsed.door()).isEqualTo(door);
            }
        }
    }

    @Test
    void nameOfAnotherBuild_saysWhetherItIsACluster() {
        assertThat(Contestant.parse("again-cluster/session=bin/lbserver")
                        .product()
                        .settings()
                        .get())
                .startsWith("three nodes");
        assertThat(Contestant.parse("again=bin/lbserver").product().settings().get())
                .startsWith("lbserver");
    }

    @Test
    void libraryThatNeedsItsOwnProcess_isSentToTheBatches() {
        for (String name : List.of("lmdb", "mvstore", "old-embedded=bin/lbserver")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Contestant.parse(name))
                    .withMessageContaining("engine --batches");
        }
    }

    @Test
    void unknownSystemOrDoor_isRefusedWithThoseThatThereAre() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Contestant.parse("mongo"))
                .withMessageContaining("longboat, longboat-secure, longboat-etcd, etcd, redis");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Contestant.parse("etcd/session"))
                .withMessageContaining("etcd has no API 'session'");
    }
}
