package dev.longboat.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.longboat.api.Key;
import dev.longboat.api.Operation;
import dev.longboat.api.internal.Rank;
import dev.longboat.api.internal.Update;
import dev.longboat.rows.UpdateTags;
import dev.longboat.testkit.Samples;
import dev.longboat.testkit.Seeds;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Shows ME5, and that messages are the JSON which `docs/mesh.md` describes.
final class GateTest {
    private static final MessageSigner BERGEN = signer("bergen", 1);
    private static final MessageSigner OSLO = signer("oslo", 2);

    private final MessageVerifier verifier = new MessageVerifier(OSLO.own());

    private static MessageSigner signer(String site, int secret) {
        return new MessageSigner(site, Arrays.copyOf(new byte[] {(byte) secret}, MessageSigner.SECRET_BYTES));
    }

    private static byte[] push(String from, byte[] value) {
        Update put = new Update(
                Key.of("greeting"), Update.Kind.PUT, new Rank(2, 1767225600000L, from, 7), "ada (" + from + ")");
        return push(put, value);
    }

    private static byte[] push(Update put, byte[] value) {
        String from = put.rank().site();
        Message.UpdateBatch batch =
                new Message.UpdateBatch(List.of(new UpdatePart(put, 12, value, 0, value.length)), 12, Map.of(), false);
        Message push = new Message.Push(
                11,
                batch,
                Map.of("oslo", new Watermark(5, 40)),
                List.of("oslo"),
                Map.of("oslo", 6L),
                Map.of("oslo", 9L));
        return MessageCodec.encode(
                Envelopes.of(from, Optional.empty(), new Watermark(7, 12), 3, 1767225600050L, Share.ALL, push));
    }

    private static byte[] push(String from) {
        return push(from, "hello".getBytes(StandardCharsets.UTF_8));
    }

    private String reason() {
        return verifier.strangers(0).getFirst().why();
    }

    @Test
    void news_areJsonThatAnybodyCanRead() {
        assertThat(new String(BERGEN.sign(push("bergen")), StandardCharsets.UTF_8))
                .matches("\\{\"signer\":\"bergen:.{43}\",.*,\"signature\":\".{86}\"}")
                .contains("""
                        "from":"bergen","format":1,"at":{"epoch":7,"revision":12},"number":3,"time":1767225600050,"share":[""],\
                        "terms":{"level":2},\
                        "type":"news","after":11,"has":{"oslo":{"epoch":5,"revision":40}},"hears":["oslo"],\
                        "rallies":{"oslo":6},"acks":{"oslo":9},"through":12,"omitted":{},\
                        "updates":[{"op":"put","key":"greeting","value":"hello","ordinal":2,"stamp":1767225600000,\
                        "site":"bergen","epoch":7,"author":"ada (bergen)","revision":12}]""");
    }

    @Test
    void anyBytes_arriveAsTheyWereSent() {
        Seeds.of(GateTest.class).run(200, seed -> {
            Samples samples = new Samples(seed);
            byte[] value =
                    samples.oneIn(4) ? "é \" \\ \n 😀 \u2028".getBytes(StandardCharsets.UTF_8) : samples.value(20);

            assertThat(PeerState.batch(MessageCodec.decode(push("bergen", value)))
                            .parts()
                            .getFirst()
                            .bytes())
                    .isEqualTo(value);
        });
    }

    @Test
    void removal_arrivesWithItsTags() {
        Update trim = new Update(Key.of("a"), Update.Kind.TRIM, new Rank(5, 1, "bergen", 7), "(bergen)");
        Update tagged = UpdateTags.purging(UpdateTags.sparing(trim, 1), 3);
        byte[] message = push(tagged, new byte[0]);

        assertThat(new String(message, StandardCharsets.UTF_8)).contains("\"author\":\"(bergen)\"");
        assertThat(PeerState.batch(MessageCodec.decode(message))
                        .parts()
                        .getFirst()
                        .update())
                .isEqualTo(tagged);
    }

    @Test
    void lease_arrivesWithItsWholeId_andItsDeadline() {
        Optional<Operation.Grant> lease = Optional.of(new Operation.Grant(Long.MAX_VALUE, 5000));
        Update put = new Update(Key.of("lock"), Update.Kind.PUT, new Rank(1, 1, "bergen", 7), "(bergen)", lease, 6000);

        Envelope envelope = MessageCodec.decode(push(put, new byte[0]));

        assertThat(PeerState.batch(envelope).parts().getFirst().update()).isEqualTo(put);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"terms\":{\"level\":1},"})
    void siteWithoutNotes_isRefused_withTheUpgradeStep(String terms) {
        verifier.trust(List.of(BERGEN.own()), false);
        String old = new String(push("bergen"), StandardCharsets.UTF_8).replace("\"terms\":{\"level\":2},", terms);

        assertThat(verifier.admit(BERGEN.sign(old.getBytes(StandardCharsets.UTF_8)), 0))
                .isEmpty();
        assertThat(reason()).contains("upgrade it to 1.5.0 first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"ours\":{\"level\":2},\"theirs\":{\"level\":1}}"})
    void storedTermsWithoutNotes_stillCallForAComparison_afterTheyAreSavedAgain(String stored) {
        Agreement old = LinkCodec.agreement(JsonMapper.shared().readTree(stored));
        Agreement present =
                LinkCodec.agreement(JsonMapper.shared().readTree("{\"ours\":{\"level\":2},\"theirs\":{\"level\":2}}"));
        byte[] saved = MessageCodec.object(out -> LinkCodec.write(out, old));

        assertThat(LinkCodec.agreement(JsonMapper.shared().readTree(saved))).isEqualTo(old);
        assertThat(old.carriesTheSame(present)).isFalse();
    }

    @Test
    void letterThatIsRepeated_isIgnored() {
        verifier.trust(List.of(BERGEN.own()), false);
        byte[] signed = BERGEN.sign(push("bergen"));

        assertThat(verifier.admit(signed, 0)).isPresent();
        assertThat(verifier.admit(signed, 0)).isEmpty();
    }

    @Test
    void letter_isIgnoredAndReported_untilItsSiteIsIntroduced() {
        assertThat(verifier.admit(BERGEN.sign(push("bergen")), 0)).isEmpty();
        assertThat(verifier.strangers(0))
                .containsExactly(new Stranger("bergen", "it has not been introduced; see lbclient site invite", 1));

        verifier.trust(List.of(BERGEN.own()), false);

        assertThat(verifier.admit(BERGEN.sign(push("bergen")), 0)).isPresent();
        assertThat(verifier.strangers(0)).isEmpty();
    }

    /// A stranger that is reported anew is also logged anew.
    @Test
    void strangerInTheNameOfASite_staysReportedWhileThatSiteWrites() {
        verifier.trust(List.of(BERGEN.own()), false);
        byte[] signed = BERGEN.sign(push("bergen"));
        byte[] changed = signed.clone();
        changed[signed.length / 2] ^= 1;

        for (byte[] forged : List.of(signer("bergen", 3).sign(push("bergen")), changed)) {
            assertThat(verifier.admit(forged, 0)).isEmpty();
            var _ = verifier.admit(signed, 0);
        }

        assertThat(verifier.strangers(0)).containsExactly(new Stranger("bergen", "its signature is wrong", 2));
    }

    @Test
    void letter_withAnyByteChangedOrCutOff_isIgnored() {
        verifier.trust(List.of(BERGEN.own()), false);
        byte[] signed = BERGEN.sign(push("bergen"));

        for (int at = 0; at < signed.length; at++) {
            byte[] changed = signed.clone();
            changed[at] ^= 0x20;
            assertThat(verifier.admit(changed, 0)).isEmpty();
            assertThat(verifier.admit(Arrays.copyOf(signed, at), 0)).isEmpty();
        }
    }

    @Test
    void openGate_takesAnybody_butNotInTheNameOfAnIntroducedSite() {
        verifier.trust(List.of(BERGEN.own()), true);

        assertThat(verifier.admit(signer("ship", 3).sign(push("ship")), 0)).isPresent();
        assertThat(verifier.admit(signer("bergen", 3).sign(push("bergen")), 0)).isEmpty();
        assertThat(reason()).contains("another key");
    }

    @Test
    void trustedSite_cannotWriteLettersOfAnother() {
        verifier.trust(List.of(BERGEN.own()), false);

        assertThat(verifier.admit(BERGEN.sign(push("ship")), 0)).isEmpty();
        assertThat(reason()).contains("another site");
    }

    @Test
    void fragments_makeTheirLetter_unlessOneIsMissing() {
        byte[] envelope = push("bergen");
        List<FragmentAssembler.Publication> cut = FragmentAssembler.cut("longboat/from/bergen/all", envelope, 100, 7);
        FragmentAssembler fragments = new FragmentAssembler();

        assertThat(cut.stream().filter(it -> !it.topic().contains("/2-of-")).map(fragments::take))
                .allMatch(Optional::isEmpty);
        assertThat(cut.stream().flatMap(it -> fragments.take(it).stream())).containsExactly(envelope);
    }

    @Test
    void fragmentsOfSeveralLetters_mayComeInAnyOrder_andTwice() {
        byte[] first = push("bergen", new byte[] {'a'});
        byte[] second = push("bergen", new byte[] {'b'});
        for (int seed = 0; seed < 50; seed++) {
            List<FragmentAssembler.Publication> cut =
                    new ArrayList<>(FragmentAssembler.cut("longboat/from/bergen/all", first, 50, 1));
            cut.addAll(FragmentAssembler.cut("longboat/from/bergen/all", second, 50, 2));
            cut.add(cut.getFirst());
            Collections.shuffle(cut, new Random(seed));
            FragmentAssembler fragments = new FragmentAssembler();

            assertThat(cut.stream().flatMap(it -> fragments.take(it).stream()))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrder(first, second);
        }
    }

    /// Sites of the release 241a98a9 send none. A message that has lost a fragment comes first.
    @ParameterizedTest
    @CsvSource({"23, 123", "13, 213", "12, 321", "1, 213", "3, 123", "'', 231"})
    void fragmentsWithoutAnId_makeTheirLetter_inAnyOrder(String leftOver, String order) {
        byte[] lost = BERGEN.sign(push("bergen", "a".repeat(2000).getBytes(StandardCharsets.UTF_8)));
        byte[] envelope = BERGEN.sign(push("bergen", "b".repeat(2000).getBytes(StandardCharsets.UTF_8)));
        FragmentAssembler fragments = new FragmentAssembler();

        assertThat(Stream.concat(thirdsWithoutId(lost, leftOver), thirdsWithoutId(envelope, order))
                        .flatMap(it -> fragments.take(it).stream()))
                .containsExactly(envelope);
    }

    private static Stream<FragmentAssembler.Publication> thirdsWithoutId(byte[] envelope, String numbers) {
        List<FragmentAssembler.Publication> cut =
                FragmentAssembler.cut("longboat/from/bergen/all", envelope, envelope.length / 3 + 1, 7);
        return numbers.chars()
                .mapToObj(digit -> cut.get(digit - '1'))
                .map(it -> new FragmentAssembler.Publication(it.topic(), it.payload()));
    }

    @Test
    void letter_toASiteThatIsNamedLikeAFragment_isWhole() {
        byte[] envelope = push("bergen");

        for (int bytesMax : List.of(100, envelope.length)) {
            FragmentAssembler fragments = new FragmentAssembler();
            assertThat(FragmentAssembler.cut("longboat/from/bergen/to/1-of-3", envelope, bytesMax, 7).stream()
                            .flatMap(it -> fragments.take(it).stream()))
                    .containsExactly(envelope);
        }
    }

    @Test
    void fragmentsOfManySites_mayTakeTurns() {
        byte[] envelope = push("bergen");
        FragmentAssembler fragments = new FragmentAssembler();

        assertThat(IntStream.range(0, 2)
                        .boxed()
                        .flatMap(part -> IntStream.range(0, 50)
                                .mapToObj(site -> "longboat/from/" + site + "/all")
                                .map(topic -> FragmentAssembler.cut(topic, envelope, envelope.length - 1, 7)
                                        .get(part)))
                        .flatMap(it -> fragments.take(it).stream()))
                .hasSize(50);
    }

    /// A buffer that doubles would take four times their length in a heap with small regions.
    @Test
    void fragmentsOfAnUnfinishedLetter_areNotCopied() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<FragmentAssembler.Publication> cut =
                FragmentAssembler.cut("longboat/from/x/all", new byte[4 << 20], 256 << 10, 7);
        FragmentAssembler fragments = new FragmentAssembler();
        var _ = fragments.take(cut.getFirst());

        long before = threads.getCurrentThreadAllocatedBytes();
        cut.subList(1, cut.size() - 1).forEach(fragments::take);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
    }

    @ParameterizedTest
    @CsvSource({"1, 70, 1, 262144", "60000, 200, 1, 0", "1, 1, 600000, 0"})
    @Tag("ci")
    void unfinishedLetters_pushOutTheOldest_byAllThatTheyTake(int nameChars, int envelopes, int parts, int bytes) {
        List<FragmentAssembler.Publication> oldest =
                FragmentAssembler.cut("longboat/from/bergen/all", new byte[2], 1, 7);
        FragmentAssembler fragments = new FragmentAssembler();
        var _ = fragments.take(oldest.getFirst());

        for (int envelope = 0; envelope < envelopes; envelope++) {
            String topic = "longboat/from/" + "x".repeat(nameChars) + envelope + "/all/";
            for (int part = 1; part <= parts; part++) {
                var _ = fragments.take(new FragmentAssembler.Publication(topic + part + "-of-999999", new byte[bytes]));
            }
        }

        assertThat(fragments.take(oldest.getLast())).isEmpty();
    }
}
