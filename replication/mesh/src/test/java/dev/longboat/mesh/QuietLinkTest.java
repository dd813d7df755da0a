package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Shops with a heartbeat of a minute, at a hub with the usual one.
final class QuietLinkTest {
    private static final long MINUTE = 60_000;

    /// More than the topic, the other headers and the acknowledgement of an MQTT message take.
    private static final int MQTT_BYTES = 60;

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"2, true", "20, true", "20, false"})
    void idleShop_needsAtMostFiveMegabytesADay_whileOthersWrite(int shops, boolean isConfined) {
        try (Chain chain = new Chain(0, shops, MINUTE)) {
            chain.shops.forEach(shop -> shop.share(new Share(List.of("prices/", shop.name() + "/"))));
            (isConfined ? chain.confined() : chain).started();
            MessageSigner signer = new MessageSigner("shop0", new byte[MessageSigner.SECRET_BYTES]);
            AtomicLong bytes = new AtomicLong();
            chain.broker.sieve((envelope, receiver) -> {
                if (receiver.name().equals("shop0") || envelope.from().equals("shop0")) {
                    bytes.addAndGet(MQTT_BYTES + signer.sign(MessageCodec.encode(envelope)).length);
                }
                return true;
            });

            for (int i = 0; i < 60; i++) {
                chain.shops.get(1).store().put("shop1/till", "sale " + i);
                chain.world.pass(10_000);
            }

            long daily = bytes.get() * 6 * 24;
            System.out.printf("%d shops, confined %b: %,d bytes a day%n", shops, isConfined, daily);
            assertThat(daily).isBetween(1L, 5_000_000L);
            chain.settle();
        }
    }

    @Test
    void writesLeaveAtOnce_aLossIsNoticedWithinAHeartbeat_andASilentSiteWithinFour() {
        try (Chain chain = new Chain(0, 2, MINUTE).confined().started()) {
            SimulatedSite shop = chain.shops.getFirst();
            chain.shops.getLast().store().put("common/k", "relayed");
            chain.world.pass(400);
            assertThat(Chain.value(shop, "common/k")).contains("relayed");
            chain.world.pass(2000);
            assertThat(Chain.verdict(chain.hub)).isEqualTo("In step with shop0, shop1.");

            chain.broker.deafen(shop);
            chain.hub.store().put("common/k", "lost once");
            chain.world.pass(1000);
            chain.broker.mend();
            chain.world.pass(MINUTE + 1000);
            assertThat(Chain.value(shop, "common/k")).contains("lost once");

            chain.broker.cut(shop);
            chain.world.pass(3 * MINUTE);
            assertThat(Chain.verdict(chain.hub)).doesNotContain("Out of reach");
            chain.world.pass(MINUTE);
            assertThat(Chain.verdict(chain.hub)).isEqualTo("Out of reach: shop0.");
        }
    }
}
