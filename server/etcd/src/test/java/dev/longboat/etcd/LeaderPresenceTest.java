package dev.longboat.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.calls.Failure;
import dev.longboat.proto.v1.NodeState;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LeaderPresenceTest {
    @Test
    void streamThatRequiresALeader_outlastsAnElection_butNotALongerLoss() {
        AtomicReference<String> leader = new AtomicReference<>("");
        LeaderPresence presence = new LeaderPresence(
                () -> NodeState.newBuilder().setLeader(leader.get()).build());
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        Supplier<Optional<Failure>> requiring = presence.reasonToEnd(headers);

        IntStream.range(1, LeaderPresence.LOOKS_MAX).forEach(_ -> presence.look());
        assertThat(requiring.get()).isEmpty();
        presence.look();
        assertThat(requiring.get()).contains(EtcdError.NO_LEADER.failure());
        assertThat(presence.reasonToEnd(new Metadata()).get()).isEmpty();
        leader.set("n1");
        presence.look();
        assertThat(requiring.get()).isEmpty();
    }
}
