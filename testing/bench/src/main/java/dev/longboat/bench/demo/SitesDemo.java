package dev.longboat.bench.demo;

import com.google.protobuf.ByteString;
import dev.longboat.bench.checking.Findings;
import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.sites.AcknowledgedWrites;
import dev.longboat.bench.sites.SiteSnapshot;
import dev.longboat.bench.sites.SiteSnapshot.Put;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SitesGrpc;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Node;
import dev.longboat.rig.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// Shows that a site goes on alone, and that nothing is lost when it comes back. It starts a broker
/// and three sites, cuts one off, writes one key on both sides, and heals the line. Confined to the
/// main thread.
final class SitesDemo {
    private final Tally tally;
    private final AcknowledgedWrites writes = new AcknowledgedWrites("shop/");
    private final String price = writes.key("price");
    private final String haul = writes.key("catch");

    SitesDemo(Tally tally) {
        this.tally = tally;
    }

    void run(Path directory) throws IOException {
        System.out.println("Starting a broker and three sites with temporary stores ...");
        try (Fleet fleet = new Fleet(directory, Mosquitto.onLoopback(directory));
                Relay line = Relay.to(fleet.broker().port())) {
            tell(fleet, line);
        }
    }

    private void tell(Fleet fleet, Relay line) throws IOException {
        Node bergen = fleet.add("bergen", fleet.broker().port());
        Node oslo = fleet.add("oslo", fleet.broker().port());
        Node ship = fleet.add("ship", line.port());
        List<Node> all = fleet.sites();
        fleet.awaitInStep();
        System.out.println("  The broker is at " + fleet.broker().url() + ".");
        all.forEach(site -> System.out.println("  " + site + " answers at " + site.endpoint() + "."));
        quote(bergen);
        put(bergen, price, "10");
        await(List.of(oslo, ship), price, "10");

        System.out.println("\nCutting the link of ship ...");
        line.cut();
        ship.awaitSite("did not notice the cut", status -> status.getHealth() == SiteStatus.Health.CUT_OFF);
        quote(ship);
        put(ship, haul, "cod");
        Put loser = put(ship, price, "12");
        bergen.awaitSite("did not miss ship", status -> status.getHealth() == SiteStatus.Health.DEGRADED);
        quote(bergen);
        Put winner = put(bergen, price, "11");
        await(List.of(oslo), price, "11");
        tally.compared(get(ship, price).equals("12"), () -> "ship has lost its own price while it was alone");

        System.out.println("\nHealing the link ...");
        line.heal();
        await(all, haul, "cod");
        await(all, price, "11");
        Propagation.await(all, this::conflicts, Set.of(List.of(winner, loser)));
        System.out.println(
                "All three list the same conflict. Of two writes with one ordinal, the later wins, and the other is kept:");
        System.out.println("  " + winner + " of bergen\n  " + loser + " of ship");

        System.out.println("\noslo brings the version of ship back.");
        var _ = SitesGrpc.newBlockingStub(oslo.channel())
                .bringBack(BringBackRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(price))
                        .setSite(ship.toString())
                        .build());
        await(all, price, "12");
        fleet.awaitInStep();
        quote(ship);
        writes.check(writes.snapshots(all), tally);
    }

    private Set<List<Put>> conflicts(Node site) {
        return SiteSnapshot.of(site.channel(), price, List.of(price)).conflicts();
    }

    private static void quote(Node site) {
        System.out.println(site + " says: " + site.siteStatus().getVerdict());
    }

    private Put put(Node site, String key, String value) {
        Put put = writes.put(site, key, value);
        System.out.println(site + " writes " + put + ".");
        return put;
    }

    private static String get(Node site, String key) {
        return LongboatGrpc.newBlockingStub(site.channel())
                .get(GetRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .getValue()
                .toStringUtf8();
    }

    private static void await(List<Node> sites, String key, String value) throws IOException {
        Duration took = Propagation.await(sites, site -> get(site, key), value);
        String names = String.join(", ", sites.stream().map(Node::toString).toList());
        System.out.println(
                "  " + key + " = " + value + " is read at " + names + " after " + Findings.seconds(took) + ".");
    }
}
