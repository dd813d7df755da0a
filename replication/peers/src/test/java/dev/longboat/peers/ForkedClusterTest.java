package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.engine.Store;
import dev.longboat.engine.StoreRecovery;
import dev.longboat.peers.internal.NodeFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lets a cluster go on without acknowledged writes, and looks at what the status says of that.
@Tag("ci")
final class ForkedClusterTest extends MemberFixture {
    @Test
    void nodeWithEntriesThatTheLeaderLacks_isNamed_untilItIsReplaced() throws IOException {
        List<Member> three = three();
        change(three.getFirst(), asking().setTransfer("n3"));
        three.getFirst().close();
        copy(folder.resolve("n1"), folder.resolve("copy"));
        Member original = ready(listed("n1", "n1", false));
        three.get(1).close();
        for (int i = 0; i < 20; i++) {
            store(three.getLast()).put("lost" + i, "value");
        }
        original.close();
        three.getLast().close();
        Member n1 = listed("copy", "n1", false);
        store(ready(listed("n2", "n2", false))).put("later", "value");

        Member n3 = listed("n3", "n3", false);

        String fault =
                "n3 has committed entries that the leader lacks (save them by lbserver recover before you empty that node)";
        for (Member asked : List.of(n1, n3)) {
            awaitVerdict(
                    asked,
                    "Degraded: " + fault + ". Acknowledged writes may be missing: docs/damage.md says what to do.");
        }
        assertThat(n3.here().getTrouble()).isEqualTo(fault + ".");
        assertThat(NodeFaults.diverged(n3.here())).contains(fault);
        assertThat(NodeFaults.differs(n3.here())).isEmpty();
        assertThat(store(n1).get("lost0")).isEmpty();

        n3.close();
        var _ = StoreRecovery.recover(folder.resolve("n3"), folder.resolve("saved"), _ -> {});
        try (Store saved = Store.open(folder.resolve("saved"), STORE)) {
            assertThat(saved.get("lost19")).isPresent();
        }
        listed("empty", "n3", false);
        awaitVerdict(n1, "Healthy. One more node may fail.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emptyFounder_isDegraded_whileAFormerMemberCalls(boolean isSecure) throws IOException {
        Entrance alone = new Entrance.Listed("n1", Plan.parse("n1=" + Samples.freeAddress()), isSecure);
        Member first = ready(open("n1", alone, Optional.empty()));
        String command = change(first, asking().setAdd("n2")).getJoinCommand();
        ready(invited("n2", command)).close();
        first.close();
        Member empty = ready(open("empty", alone, Optional.empty()));

        Member n2 = invited("n2", command);

        await(() -> NodeFaults.formerMember(empty.here()).isPresent());
        assertThat(empty.status().join().getVerdict())
                .startsWith("Degraded: n1 is called ")
                .containsOnlyOnce(isSecure ? "that rejects its certificate" : "by n2 at " + n2.address());
        assertThat(empty.here().getReady()).isTrue();

        n2.close();
        awaitVerdict(empty, "Healthy. If one more voter fails, the store stops.");
    }

    private static Member ready(Member member) {
        await(() -> member.here().getReady());
        return member;
    }

    private static Store store(Member member) {
        return member.node().join().store();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
