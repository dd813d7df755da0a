package dev.longboat.labs.demo;

import com.google.protobuf.ByteString;
import dev.longboat.labs.checking.Durations;
import dev.longboat.labs.checking.Reason;
import dev.longboat.labs.checking.Tally;
import dev.longboat.labs.run.Trial;
import dev.longboat.labs.sites.AcknowledgedWrites;
import dev.longboat.labs.sites.SiteSnapshot;
import dev.longboat.labs.sites.SiteSnapshot.Put;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.GetRequest;
import dev.longboat.proto.v1.LongboatGrpc;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SitesGrpc;
import dev.longboat.rig.Fleet;
import dev.longboat.rig.Mosquitto;
import dev.longboat.rig.Relay;
import dev.longboat.rig.Scratch;
import dev.longboat.rig.SiteServer;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/// Shows that a site goes on alone, and that nothing is lost when it comes back. It starts a broker
/// and three sites, cuts one off, writes one key on both sides, and heals the line. Confined to the
/// main thread.
@Command(
        name = "demo-sites",
        description = "Starts a broker and three sites, cuts one off, writes on both sides, heals the link, and shows"
                + " the conflict.")
public final class SitesDemo implements Callable<Integer> {
    private final Tally tally = new Tally();
    private final AcknowledgedWrites writes = new AcknowledgedWrites("shop/");
    private final String price = writes.key("price");
    private final String haul = writes.key("catch");

    @Override
    public Integer call() throws IOException {
        Optional<String> missing = Mosquitto.missing();
        if (missing.isPresent()) {
            System.out.println("Not run: " + missing.get());
            return Trial.NOT_RUN;
        }
        System.out.println("Starting a broker and three sites with temporary stores ...");
        try (Scratch scratch = new Scratch();
                Fleet fleet = Fleet.onLoopback(scratch.directory());
                Relay line = Relay.to(fleet.broker().port())) {
            tell(fleet, line);
        } catch (IOException | StatusRuntimeException e) {
            tally.compared(false, () -> Reason.of(e));
        }
        tally.violations().forEach(System.out::println);
        boolean isRight = tally.violations().isEmpty();
        System.out.println(
                isRight
                        ? "All three hold the same, and no acknowledged write is lost."
                        : "FAILURE: the sites have broken a promise.");
        return isRight ? 0 : 1;
    }

    private void tell(Fleet fleet, Relay line) throws IOException {
        SiteServer bergen = fleet.add("bergen");
        SiteServer oslo = fleet.add("oslo");
        SiteServer ship = fleet.add("ship", line);
        List<SiteServer> all = fleet.sites();
        fleet.awaitInStep();
        System.out.println("  The broker is at " + fleet.broker().url() + ".");
        all.forEach(site -> System.out.println("  " + site + " answers at " + site.endpoint() + "."));
        quote(bergen);
        put(bergen, price, "10");
        await(List.of(oslo, ship), price, "10");

        System.out.println("\nCutting the link of ship ...");
        line.cut();
        ship.await("has not noticed the cut", status -> status.getHealth() == SiteStatus.Health.CUT_OFF);
        quote(ship);
        put(ship, haul, "cod");
        Put loser = put(ship, price, "12");
        bergen.await("does not miss ship", status -> status.getHealth() == SiteStatus.Health.DEGRADED);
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

    private Set<List<Put>> conflicts(SiteServer site) {
        return SiteSnapshot.of(site.channel(), price, List.of(price)).conflicts();
    }

    private static void quote(SiteServer site) {
        System.out.println(site + " says: " + site.status().getVerdict());
    }

    private Put put(SiteServer site, String key, String value) {
        SetRequest request = SetRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        Put put =
                Put.of(LongboatGrpc.newBlockingStub(site.channel()).set(request).getWritten(), request.getValue());
        writes.wrote(put);
        System.out.println(site + " writes " + put + ".");
        return put;
    }

    private static String get(SiteServer site, String key) {
        return LongboatGrpc.newBlockingStub(site.channel())
                .get(GetRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .getValue()
                .toStringUtf8();
    }

    private static void await(List<SiteServer> sites, String key, String value) throws IOException {
        Duration took = Propagation.await(sites, site -> get(site, key), value);
        String names =
                String.join(", ", sites.stream().map(SiteServer::toString).toList());
        System.out.println(
                "  " + key + " = " + value + " is read at " + names + " after " + Durations.seconds(took) + ".");
    }
}
