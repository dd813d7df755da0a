package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.internal.shared.Features;
import dev.longboat.proto.peers.Answer;
import dev.longboat.proto.peers.Hello;
import dev.longboat.proto.peers.Question;
import dev.longboat.raft.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Shows that a node is refused unless it announces all that release 1.5.0 does.
final class OldNodeTest extends MemberFixture {
    private static final long OF_1_5_0 = 0x7d974;
    private static final long OF_1_3_0 = OF_1_5_0 & ~Features.PREFIX_RETENTION.bits();
    private static final String STEP =
            "n2 runs a release that is too old to work with this one: upgrade it to 1.5.0 first";

    @AutoClose
    private final PeersDriver driver = new PeersDriver();

    private final PeerTransport transport = new PeerTransport(driver, Optional.empty(), false);
    private final Address second = plan.places().get(1).address();

    private Hello.Builder hello(long features) {
        return Hello.newBuilder()
                .setContact(Samples.contact(5, "n2", second.toString()).text())
                .setPlan(plan.toString())
                .setFeatures(features);
    }

    @Test
    void nodeThatDials_isToldTheUpgradeStep() throws IOException {
        try (OutboundConnection open = transport.dial(listed("n1", "n1", false).address())) {
            assertThat(open.ask(Question.newBuilder().setHello(hello(OF_1_3_0))).getRefusal())
                    .isEqualTo(STEP);
        }
    }

    @Test
    void nodeOfTheLastRelease_isAccepted_andHearsAllThatItWaitsFor() throws IOException {
        try (OutboundConnection open = transport.dial(listed("n1", "n1", false).address())) {
            Answer answer = open.ask(Question.newBuilder().setHello(hello(OF_1_5_0)));

            assertThat(answer.getHello().getFeatures() & OF_1_5_0)
                    .as(answer.getRefusal())
                    .isEqualTo(OF_1_5_0);
        }
    }

    @Test
    void nodeThatIsDialled_isRefused_andTheLogHasTheUpgradeStep() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.longboat.peers.Link");
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            transport.listen(second);
            transport.serve(new InboundConnection.Handler() {
                @Override
                public void take(NodeId from, byte[] message) {}

                @Override
                public Answer.Builder answer(Question question, InboundConnection from) {
                    return Answer.newBuilder().setHello(hello(OF_1_3_0));
                }
            });

            listed("n1", "n1", false);

            await(() -> lines.stream().anyMatch(line -> line.startsWith("no contact") && line.endsWith(STEP)));
        } finally {
            logger.setFilter(null);
        }
    }
}
