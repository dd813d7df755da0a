package dev.longboat.examples;

import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.concurrent.TypedStore;
import dev.longboat.engine.StoreOptions;
import dev.longboat.peers.Entrance;
import dev.longboat.peers.MemberOptions;
import dev.longboat.peers.Plan;
import dev.longboat.quorum.Quorum;
import dev.longboat.testkit.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// The contract on a member of a quorum of three that forwards its writes to the leader.
@Tag("ci")
final class QuorumTypedStoreTest extends TypedStoreContract {
    private final List<Quorum> members;
    private final Quorum follower;

    QuorumTypedStoreTest(@TempDir Path directory) {
        members = open(directory, "a", "b", "c");
        Quorum first = members.getFirst();
        until(() -> !first.member().here().getLeader().isEmpty());
        follower = members.get(first.member().here().getLeader().equals("c") ? 1 : 2);
    }

    private static List<Quorum> open(Path directory, String... names) {
        Plan plan = Plan.parse(Stream.of(names)
                .map(name -> name + "=127.0.0.1:" + TestPorts.free())
                .collect(Collectors.joining(",")));
        StoreOptions options =
                StoreOptions.builder().memoryBytes(32 << 20).ballastBytes(0).build();
        List<CompletableFuture<Quorum>> opening = Stream.of(names)
                .map(name -> elsewhere(() -> Quorum.open(
                        directory.resolve(name), MemberOptions.of(new Entrance.Listed(name, plan, false), options))))
                .toList();
        return opening.stream().map(CompletableFuture::join).toList();
    }

    @AfterAll
    void close() {
        members.reversed().forEach(Quorum::close);
    }

    @Override
    Quorum store() {
        return follower;
    }

    @Override
    TypedStore openAnother(Path directory) {
        return open(directory, "alone").getFirst();
    }

    @Override
    RuntimeException outage() {
        return ResourceExhaustedException.overQuota(2, 1);
    }

    @Override
    void expireLeases(Duration ttl) {
        store().store().leases(0, 1000).stream()
                .filter(each -> each.lease().ttl().equals(ttl))
                .forEach(each -> store().revoke(each.lease().id()));
    }

    @Override
    void trimTo(long revision) {
        store().store().trimTo(revision);
    }
}
