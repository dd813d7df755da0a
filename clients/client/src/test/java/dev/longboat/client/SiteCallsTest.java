package dev.longboat.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.Key;
import dev.longboat.api.Value;
import dev.longboat.client.SiteCalls.BroughtBack;
import dev.longboat.client.SiteCalls.Conflict;
import dev.longboat.client.SiteCalls.SiteStatus;
import io.grpc.Status;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The calls about sites speak the client's own types. The server is one in memory.
final class SiteCallsTest {
    private static final Key PRICE = Key.of("price");

    private final MemoryServer server = MemoryServer.start();
    private final LongboatClient client = TestClients.connect(server.endpoint());
    private final SiteCalls sites = client.sites();

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void status_whatIsNotKnown_isEmpty() {
        server.sites().be("DEGRADED");

        SiteStatus status = sites.status();

        assertThat(status.health()).isEqualTo(SiteStatus.Health.DEGRADED);
        assertThat(status.sites())
                .extracting(SiteStatus.Other::behind)
                .containsExactly(OptionalLong.of(7), OptionalLong.empty());
        assertThat(status.sites().getFirst().silence()).contains(Duration.ofMillis(300));
        assertThat(status.sites().getLast().silence()).isEmpty();
        assertThat(status.strangers()).extracting(SiteStatus.Stranger::name).containsExactly("pirate");
    }

    @Test
    void changes_sayWhatTheyHaveDone() {
        server.sites().be("HEALTHY");

        assertThat(sites.add(sites.invite())).isEqualTo("bergen:KEY is trusted.");
        assertThat(sites.remove("oslo")).isEqualTo("oslo is forgotten.");
        assertThat(sites.bringBack(PRICE, "oslo", 1)).isEqualTo(new BroughtBack(41, 3));
    }

    @Test
    void conflicts_areOfAPrefixOrOfAKey() {
        server.sites().be("HEALTHY");

        Conflict first = sites.conflicts(Key.of("pri").bytes()).conflicts().getFirst();

        assertThat(first.winner().beginning()).isEqualTo(Value.of("12"));
        assertThat(first.losers()).extracting(Conflict.Rival::site).containsExactly("oslo");
        assertThat(sites.conflictsOf(PRICE).conflicts()).hasSize(2);
        assertThat(sites.conflictsOf(Key.of("pri")).conflicts()).isEmpty();
    }

    @Test
    void callThatTheServerLacks_isRefused_andGetsNoEmptyAnswer() {
        server.order(new Fault.Refuse(
                Status.UNIMPLEMENTED.withDescription("Method not found").asRuntimeException()));

        assertThatThrownBy(() -> sites.conflictsOf(PRICE))
                .isInstanceOf(LongboatException.InvalidRequest.class)
                .hasMessageContaining("the server does not have this call: upgrade it");
    }
}
