package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.BroughtBack;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.DescribeKeyRequest;
import dev.longboat.proto.v1.KeyDescription;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.Rival;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteChanged;
import dev.longboat.proto.v1.SiteInvitation;
import dev.longboat.proto.v1.SiteInviteRequest;
import dev.longboat.proto.v1.SiteStatus;
import dev.longboat.proto.v1.SiteStatusRequest;
import dev.longboat.proto.v1.SitesGrpc;
import dev.longboat.proto.v1.Stranger;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Function;

/// Says of the site bergen what a test has told it to say. Until then it answers as a server that
/// is no site. It has two conflicts of the key `price`. Safe for concurrent use.
public final class MemorySites extends SitesGrpc.SitesImplBase {
    private static final ByteString KEY = ByteString.copyFromUtf8("price");
    private static final long NOON_MS = 1_797_422_400_000L;

    private volatile SiteStatus.Health health = SiteStatus.Health.NO_SITE;

    /// Answers from now on with this health, such as `CUT_OFF`.
    public void be(String name) {
        health = SiteStatus.Health.valueOf(name);
    }

    private <T> void answer(StreamObserver<T> answers, Function<SiteStatus.Health, T> answer) {
        answers.onNext(answer.apply(health));
        answers.onCompleted();
    }

    @Override
    public void describe(DescribeKeyRequest request, StreamObserver<KeyDescription> answers) {
        answer(answers, _ -> KeyDescription.getDefaultInstance());
    }

    @Override
    public void status(SiteStatusRequest request, StreamObserver<SiteStatus> answers) {
        answer(answers, now -> status(now).setHealth(now).build());
    }

    private static SiteStatus.Builder status(SiteStatus.Health now) {
        SiteStatus.Builder site = SiteStatus.newBuilder()
                .setName("bergen")
                .setBroker("mqtts://broker:8883")
                .setTopic("longboat")
                .addShare("")
                .setConflicts(2);
        OtherSite.Builder oslo =
                OtherSite.newBuilder().setName("oslo").addShare("").setSilentMs(300);
        return switch (now) {
            case HEALTHY -> site.setVerdict("In step with oslo.").addSites(oslo.setState(OtherSite.State.IN_STEP));
            case DEGRADED ->
                site.setVerdict("Out of reach: ship. A stranger on the topic is ignored.")
                        .addSites(oslo.setState(OtherSite.State.CATCHING_UP).setBehind(7))
                        .addSites(OtherSite.newBuilder()
                                .setName("ship")
                                .addAllShare(List.of("cargo/", "crew/"))
                                .setSilentMs(-1)
                                .setBehind(-1)
                                .setWaiting(120))
                        .addStrangers(Stranger.newBuilder()
                                .setName("pirate")
                                .setWhy("nobody has introduced it")
                                .setLetters(3));
            case CUT_OFF -> site.setVerdict("Cut off from the broker.").addSites(oslo.setSilentMs(90_000));
            case ELSEWHERE -> site.setVerdict("The leader of this cluster speaks for the site.");
            case NO_SITE, UNRECOGNIZED -> SiteStatus.newBuilder().setVerdict("This server is no site.");
        };
    }

    @Override
    public void invite(SiteInviteRequest request, StreamObserver<SiteInvitation> answers) {
        answer(
                answers,
                _ -> SiteInvitation.newBuilder().setIntroduction("bergen:KEY").build());
    }

    @Override
    public void change(SiteChange change, StreamObserver<SiteChanged> answers) {
        String done = change.hasAdd() ? change.getAdd() + " is trusted." : change.getRemove() + " is forgotten.";
        answer(answers, _ -> SiteChanged.newBuilder().setMessage(done).build());
    }

    @Override
    public void conflicts(ConflictsRequest request, StreamObserver<ConflictsResponse> answers) {
        ConflictsResponse.Builder found = ConflictsResponse.newBuilder();
        if (request.hasKey() ? KEY.equals(request.getKey()) : KEY.startsWith(request.getPrefix())) {
            found.addConflictsBuilder()
                    .setKey(KEY)
                    .setOrdinal(1)
                    .setReplaced(true)
                    .addRivals(rival("bergen", "ada", 2, "12"))
                    .addRivals(rival("oslo", "eva", 1, "11"));
            found.addConflictsBuilder()
                    .setKey(KEY)
                    .setOrdinal(2)
                    .addRivals(rival("bergen", "ada", 4, "14"))
                    .addRivals(rival("ship", "kim", 3, "13").setValueBytes(5000));
        }
        var oldestFirst = List.copyOf(found.getConflictsList());
        found.clearConflicts().addAllConflicts(request.hasKey() ? oldestFirst.reversed() : oldestFirst);
        answer(
                answers,
                now -> now == SiteStatus.Health.NO_SITE ? ConflictsResponse.getDefaultInstance() : found.build());
    }

    private static Rival.Builder rival(String site, String user, long second, String value) {
        return Rival.newBuilder()
                .setSite(site)
                .setAuthor(user + " (" + site + ")")
                .setStampMs(NOON_MS + second * 1000)
                .setValue(ByteString.copyFromUtf8(value))
                .setValueBytes(value.length());
    }

    /// Answers with a revision that is 40 above the ordinal which was asked for.
    @Override
    public void bringBack(BringBackRequest request, StreamObserver<BroughtBack> answers) {
        answer(
                answers,
                _ -> BroughtBack.newBuilder()
                        .setRevision(40 + request.getOrdinal())
                        .setOrdinal(3)
                        .build());
    }
}
