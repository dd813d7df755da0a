package dev.longboat.client;

import dev.longboat.client.SiteCalls.Conflict;
import dev.longboat.client.SiteCalls.ConflictPage;
import dev.longboat.client.SiteCalls.KeySharing;
import dev.longboat.client.SiteCalls.SiteLink;
import dev.longboat.client.SiteCalls.SiteStatus;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.KeyDescription;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.Rival;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Converts the answers about sites into the client's own types. Immutable.
final class SiteWire {
    private SiteWire() {}

    static SiteStatus status(dev.longboat.proto.v1.SiteStatus wire) {
        return new SiteStatus(
                wire.getName(),
                switch (wire.getHealth()) {
                    case NO_SITE -> SiteStatus.Health.NO_SITE;
                    case HEALTHY -> SiteStatus.Health.HEALTHY;
                    case DEGRADED -> SiteStatus.Health.DEGRADED;
                    case CUT_OFF -> SiteStatus.Health.CUT_OFF;
                    case ELSEWHERE -> SiteStatus.Health.ELSEWHERE;
                    case UNRECOGNIZED -> throw WireDecoder.notUnderstood("the health of a site");
                },
                wire.getVerdict(),
                wire.getBroker(),
                wire.getTopic(),
                wire.getShareList(),
                wire.getSitesList().stream().map(SiteWire::other).toList(),
                wire.getStrangersList().stream()
                        .map(it -> new SiteStatus.Stranger(it.getName(), it.getWhy(), it.getLetters()))
                        .toList(),
                wire.getConflicts());
    }

    private static SiteStatus.Other other(OtherSite wire) {
        return new SiteStatus.Other(
                wire.getName(),
                switch (wire.getState()) {
                    case OUT_OF_REACH -> SiteStatus.State.OUT_OF_REACH;
                    case CATCHING_UP -> SiteStatus.State.CATCHING_UP;
                    case IN_STEP -> SiteStatus.State.IN_STEP;
                    case UNRECOGNIZED -> throw WireDecoder.notUnderstood("the state of a site");
                },
                wire.getSilentMs() < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(wire.getSilentMs())),
                wire.getBehind() < 0 ? OptionalLong.empty() : OptionalLong.of(wire.getBehind()),
                wire.getWaiting(),
                Duration.ofMillis(wire.getClockAheadMs()),
                wire.getShareList());
    }

    static List<SiteLink> links(dev.longboat.proto.v1.SiteStatus wire) {
        return wire.getSitesList().stream()
                .map(it -> new SiteLink(
                        it.getName(),
                        Duration.ofMillis(it.getHeartbeatMs()),
                        AccessWire.grants(it.getGrantedList()),
                        AccessWire.grants(it.getGrantedHereList()),
                        it.getRefusedList(),
                        it.getRefusedThereList()))
                .toList();
    }

    static KeySharing sharing(KeyDescription wire) {
        return new KeySharing(
                wire.getShared(),
                Optional.of(wire.getLeaseSite()).filter(site -> !site.isEmpty()),
                Duration.ofMillis(wire.getLeaseTtlMs()),
                Optional.of(wire.getLeaseDeadlineMs())
                        .filter(millis -> millis != 0)
                        .map(Instant::ofEpochMilli));
    }

    static ConflictPage page(ConflictsResponse wire) {
        return new ConflictPage(
                wire.getConflictsList().stream().map(SiteWire::conflict).toList(), wire.getMore());
    }

    private static Conflict conflict(dev.longboat.proto.v1.Conflict wire) {
        return new Conflict(
                WireDecoder.key(wire.getKey()),
                wire.getOrdinal(),
                wire.getRivalsList().stream().map(SiteWire::rival).toList(),
                wire.getReplaced());
    }

    private static Conflict.Rival rival(Rival wire) {
        return new Conflict.Rival(
                wire.getSite(),
                wire.getStampMs(),
                wire.getAuthor(),
                new ReceivedValue(wire.getValue()),
                wire.getValueBytes());
    }
}
