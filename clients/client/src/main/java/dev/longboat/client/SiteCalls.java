package dev.longboat.client;

import com.google.protobuf.ByteString;
import dev.longboat.api.Key;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Value;
import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.ConflictsResponse;
import dev.longboat.proto.v1.DescribeKeyRequest;
import dev.longboat.proto.v1.KeyDescription;
import dev.longboat.proto.v1.OtherSite;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteConfinement;
import dev.longboat.proto.v1.SiteInviteRequest;
import dev.longboat.proto.v1.SiteStatusRequest;
import dev.longboat.proto.v1.SitesGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The calls that tell how a site is in step with others, introduce sites to each other, and show
/// what several of them wrote at once. Safe for concurrent use.
///
/// A server that is no site says so in its status, has no conflicts, and refuses the rest with the
/// reason `SITE_REFUSED`.
///
/// ```java
/// oslo.sites().add(bergen.sites().invite());
/// bergen.sites().add(oslo.sites().invite());
/// ```
public final class SiteCalls {
    private static final int CONFLICTS_MAX = 1000;

    private final CallDriver calls;

    SiteCalls(CallDriver calls) {
        this.calls = calls;
    }

    /// Returns how this site is. It needs the right to read all keys.
    public SiteStatus status() {
        var wire = askStatus();
        return new SiteStatus(
                wire.getName(),
                WireDecoder.named(wire.getHealth(), SiteStatus.Health.values(), "the health of a site"),
                wire.getVerdict(),
                wire.getBroker(),
                wire.getTopic(),
                wire.getShareList(),
                WireDecoder.each(wire.getSitesList(), SiteCalls::other),
                WireDecoder.each(
                        wire.getStrangersList(),
                        it -> new SiteStatus.Stranger(it.getName(), it.getWhy(), it.getLetters())),
                wire.getConflicts());
    }

    private dev.longboat.proto.v1.SiteStatus askStatus() {
        return calls.read(SitesGrpc.getStatusMethod(), SiteStatusRequest.getDefaultInstance());
    }

    private static SiteStatus.Other other(OtherSite wire) {
        return new SiteStatus.Other(
                wire.getName(),
                WireDecoder.named(wire.getState(), SiteStatus.State.values(), "the state of a site"),
                wire.getSilentMs() < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(wire.getSilentMs())),
                wire.getBehind() < 0 ? OptionalLong.empty() : OptionalLong.of(wire.getBehind()),
                wire.getWaiting(),
                Duration.ofMillis(wire.getClockAheadMs()),
                wire.getShareList());
    }

    /// Returns what introduces this site to the others, as `NAME:KEY`. That is no secret. It needs
    /// the right to read all keys.
    public String invite() {
        return calls.read(SitesGrpc.getInviteMethod(), SiteInviteRequest.getDefaultInstance())
                .getIntroduction();
    }

    /// Trusts the site whose [#invite] has returned this, and says in a sentence what has been
    /// done. It needs the right `ADMIN` on all keys.
    public String add(String introduction) {
        return change(SiteChange.newBuilder().setAdd(introduction));
    }

    /// Like [#add(String)], and confines the site: it is sent only what it may read, and nothing
    /// beyond its grants is accepted from it. They replace its earlier ones. A server of an earlier
    /// release refuses this.
    public String add(String introduction, List<Grant> grants) {
        SiteConfinement.Builder confinement = SiteConfinement.newBuilder().setIntroduction(introduction);
        grants.forEach(grant -> confinement.addGrants(AccessCalls.grant(grant)));
        return change(SiteChange.newBuilder().setConfine(confinement));
    }

    /// Returns the terms of the links to the other sites. It needs the right to read all keys.
    public List<SiteLink> links() {
        return askStatus().getSitesList().stream()
                .map(it -> new SiteLink(
                        it.getName(),
                        Duration.ofMillis(it.getHeartbeatMs()),
                        AccessCalls.grants(it.getGrantedList()),
                        AccessCalls.grants(it.getGrantedHereList()),
                        it.getRefusedList(),
                        it.getRefusedThereList()))
                .toList();
    }

    /// Tells whether a key is shared, and whether it has a lease at another site.
    public KeySharing describe(Key key) {
        var request = DescribeKeyRequest.newBuilder().setKey(WireEncoder.key(key));
        KeyDescription wire = calls.read(SitesGrpc.getDescribeMethod(), request.build());
        long deadlineMs = wire.getLeaseDeadlineMs();
        return new KeySharing(
                wire.getShared(),
                Optional.of(wire.getLeaseSite()).filter(site -> !site.isEmpty()),
                Duration.ofMillis(wire.getLeaseTtlMs()),
                deadlineMs == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(deadlineMs)));
    }

    /// Returns when leases of other sites end those of up to 1,000 versions that have one.
    public Map<KeyVersion, Instant> endsElsewhere(List<KeyVersion> versions) {
        DescribeKeyRequest.Builder request = DescribeKeyRequest.newBuilder()
                .setKey(WireEncoder.key(versions.getFirst().key()));
        versions.forEach(it ->
                request.addVersionsBuilder().setKey(WireEncoder.key(it.key())).setRevision(it.revision()));
        List<Long> ends =
                calls.read(SitesGrpc.getDescribeMethod(), request.build()).getEndsMsList();
        return IntStream.range(0, ends.size())
                .filter(i -> ends.get(i) != 0)
                .boxed()
                .collect(Collectors.toMap(versions::get, i -> Instant.ofEpochMilli(ends.get(i))));
    }

    /// Lets a restored hub fetch its lost writes from a site that it confines. The hub cannot check
    /// them, so the caller vouches for that site. This does not wait for them.
    public String recover(String name) {
        return change(SiteChange.newBuilder().setRecover(name));
    }

    /// Lets a site that was recovered from damage send updates again, as soon as it has compared
    /// its keys with the sites in reach. This does not wait for that.
    public String publish() {
        return change(SiteChange.newBuilder().setPublish(true));
    }

    /// Like [#remove], and deletes the keys that have a lease at that site, which would never end.
    public String retire(String name) {
        calls.refuseInTransaction("the retirement of a site");
        return change(SiteChange.newBuilder().setRetire(name));
    }

    /// Trusts a site no longer, and says in a sentence what has been done. What it wrote stays. It
    /// needs the right `ADMIN` on all keys.
    public String remove(String name) {
        return change(SiteChange.newBuilder().setRemove(name));
    }

    private String change(SiteChange.Builder change) {
        return calls.write(SitesGrpc.getChangeMethod(), change.build()).getMessage();
    }

    /// Returns up to 1,000 conflicts of the keys that begin with a prefix, which may be empty. Keys
    /// that the caller may not read are left out.
    public ConflictPage conflicts(byte[] prefix) {
        return conflicts(ConflictsRequest.newBuilder().setPrefix(ByteString.copyFrom(prefix)));
    }

    private ConflictPage conflicts(ConflictsRequest.Builder keys) {
        ConflictsRequest request = keys.setLimit(CONFLICTS_MAX).build();
        ConflictsResponse wire = calls.read(SitesGrpc.getConflictsMethod(), request);
        return new ConflictPage(WireDecoder.each(wire.getConflictsList(), SiteCalls::conflict), wire.getMore());
    }

    private static Conflict conflict(dev.longboat.proto.v1.Conflict wire) {
        List<Conflict.Rival> rivals = WireDecoder.each(wire.getRivalsList(), SiteCalls::rival);
        return new Conflict(WireDecoder.key(wire.getKey()), wire.getOrdinal(), rivals, wire.getReplaced());
    }

    private static Conflict.Rival rival(dev.longboat.proto.v1.Rival wire) {
        Value beginning = new ReceivedValue(wire.getValue());
        return new Conflict.Rival(wire.getSite(), wire.getStampMs(), wire.getAuthor(), beginning, wire.getValueBytes());
    }

    /// Returns the newest 1,000 conflicts of one key.
    public ConflictPage conflictsOf(Key key) {
        return conflicts(ConflictsRequest.newBuilder().setKey(WireEncoder.key(key)));
    }

    /// Makes the value that a site wrote in a conflict the newest version of its key. It needs the
    /// rights to read and to write the key.
    ///
    /// @param ordinal that of the conflict; 0 for the newest one in which the site has a part
    public BroughtBack bringBack(Key key, String site, long ordinal) {
        calls.refuseInTransaction("the resolution of a conflict");
        BringBackRequest request = BringBackRequest.newBuilder()
                .setKey(WireEncoder.key(key))
                .setSite(site)
                .setOrdinal(ordinal)
                .build();
        var wire = calls.write(SitesGrpc.getBringBackMethod(), request);
        return new BroughtBack(wire.getRevision(), wire.getOrdinal());
    }

    /// How a site is in step with the others, as far as it knows without asking them. Immutable.
    ///
    /// @param name      the name of this site; empty if the store belongs to no site
    /// @param health    whether it reaches the broker and all other sites
    /// @param verdict   the same for people, such as `In step with oslo.`
    /// @param broker    the address of the broker
    /// @param topic     the topic under which the sites write to each other
    /// @param share     the prefixes of the keys that it shares; an empty one stands for all keys
    /// @param sites     the other sites, in the order of their names
    /// @param strangers those whose letters it has ignored in the last minute
    /// @param conflicts how many conflicts it holds, counted up to 1,000
    public record SiteStatus(
            String name,
            Health health,
            String verdict,
            String broker,
            String topic,
            List<String> share,
            List<Other> sites,
            List<Stranger> strangers,
            int conflicts) {
        /// Copies the lists.
        public SiteStatus {
            share = List.copyOf(share);
            sites = List.copyOf(sites);
            strangers = List.copyOf(strangers);
        }

        /// How a site is, in one word.
        public enum Health {
            /// The server is no site.
            NO_SITE,
            /// It hears all other sites.
            HEALTHY,
            /// It does not hear one of them, or cannot exchange updates.
            DEGRADED,
            /// It cannot use the broker, and works alone.
            CUT_OFF,
            /// The node does not lead its cluster, and only the leader knows.
            ELSEWHERE
        }

        /// How another site stands to this one.
        public enum State {
            /// It has not been heard for some seconds.
            OUT_OF_REACH,
            /// They hear each other, and updates are on their way.
            CATCHING_UP,
            /// Each of the two has all that the other has told of.
            IN_STEP
        }

        /// Another site. Immutable.
        ///
        /// @param name       its name
        /// @param state      how it stands to this one
        /// @param silence    how long ago it was last heard; empty if not since this site started
        /// @param behind     how many of its revisions this site has yet to get; empty if not known
        /// @param waiting    how many revisions of this site it has yet to confirm
        /// @param clockAhead how far its clock is ahead; negative if it is behind
        /// @param share      the prefixes of the keys that both share
        public record Other(
                String name,
                State state,
                Optional<Duration> silence,
                OptionalLong behind,
                long waiting,
                Duration clockAhead,
                List<String> share) {
            /// Copies the prefixes.
            public Other {
                share = List.copyOf(share);
            }
        }

        /// Somebody who writes to the topic and is ignored. Immutable.
        ///
        /// @param name    the name that its letters give; empty if they are no letters of a site
        /// @param why     why it is ignored
        /// @param letters how many of its letters were ignored
        public record Stranger(String name, String why, long letters) {}
    }

    /// On which terms this site and another one exchange updates. Immutable.
    ///
    /// @param name         that of the other site
    /// @param heartbeat    how long the link is silent when it is idle; zero if the server does not
    ///     say
    /// @param granted      the grants to which this site confines it; none if it may do everything
    /// @param grantedHere  the grants to which it confines this site
    /// @param refused      the first keys whose updates this site has refused, written for people
    /// @param refusedThere the first keys whose updates it has refused from this site
    public record SiteLink(
            String name,
            Duration heartbeat,
            List<Grant> granted,
            List<Grant> grantedHere,
            List<String> refused,
            List<String> refusedThere) {
        /// Copies the lists.
        public SiteLink {
            granted = List.copyOf(granted);
            grantedHere = List.copyOf(grantedHere);
            refused = List.copyOf(refused);
            refusedThere = List.copyOf(refusedThere);
        }
    }

    /// What other sites have to do with a key. Immutable.
    ///
    /// @param isShared  whether the server is a site that exchanges the key with others
    /// @param leaseSite the other site whose lease holds the newest version
    /// @param leaseTtl  the time to live of that lease, or zero. Only its site knows how much is
    ///     left
    /// @param leaseDeadline when it ends unless it has been renewed; empty for a granted lease
    public record KeySharing(
            boolean isShared, Optional<String> leaseSite, Duration leaseTtl, Optional<Instant> leaseDeadline) {}

    /// Versions of a key that sites wrote without knowing of each other. Immutable.
    ///
    /// @param key        the key
    /// @param ordinal    that of the winner, and of each loser whose rivals are still in the
    ///     history
    /// @param rivals     at least two; the winner comes first
    /// @param isReplaced whether the key has been written or deleted since, so that it does not
    ///     hold the winner
    public record Conflict(Key key, long ordinal, List<Rival> rivals, boolean isReplaced) {
        /// Copies the rivals.
        public Conflict {
            rivals = List.copyOf(rivals);
        }

        /// Returns the version that has won, which is the same at every site.
        public Rival winner() {
            return rivals.getFirst();
        }

        /// Returns the other versions.
        public List<Rival> losers() {
            return rivals.subList(1, rivals.size());
        }

        /// One of the versions. Immutable.
        ///
        /// @param site       the site that wrote it
        /// @param stampMs    the time of the write there, in milliseconds since 1970
        /// @param author     who wrote it and where, such as `ada (bergen)`
        /// @param beginning  the first 1,024 bytes of the value
        /// @param valueBytes the length of the whole value
        public record Rival(String site, long stampMs, String author, Value beginning, long valueBytes) {
            /// Whether this is no version, but the delete or purge that has won.
            public boolean isDelete() {
                return author.equals("deleted");
            }
        }
    }

    /// The first conflicts of some keys. Immutable.
    ///
    /// @param conflicts short keys come first, and the conflicts of a key from the oldest on. If
    ///     they were asked of one key, the newest comes first
    /// @param more      whether there are more; a longer prefix finds those of other keys
    public record ConflictPage(List<Conflict> conflicts, boolean more) {
        /// Copies the conflicts.
        public ConflictPage {
            conflicts = List.copyOf(conflicts);
        }
    }

    /// The new version that has the value of one in a conflict. Immutable.
    ///
    /// @param revision the revision at which it was written
    /// @param ordinal  its ordinal, which is above that of the conflict
    public record BroughtBack(long revision, long ordinal) {}
}
