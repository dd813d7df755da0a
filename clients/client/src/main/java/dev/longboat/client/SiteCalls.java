package dev.longboat.client;

import dev.longboat.proto.v1.BringBackRequest;
import dev.longboat.proto.v1.ConflictsRequest;
import dev.longboat.proto.v1.DescribeKeyRequest;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteChanged;
import dev.longboat.proto.v1.SiteConfinement;
import dev.longboat.proto.v1.SiteInvitation;
import dev.longboat.proto.v1.SiteInviteRequest;
import dev.longboat.proto.v1.SiteStatusRequest;
import dev.longboat.proto.v1.SitesGrpc;
import java.util.List;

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
        return calls.run(new UnaryCall<>(
                SitesGrpc.getStatusMethod(), Effect.READ, SiteStatusRequest.getDefaultInstance(), SiteWire::status));
    }

    /// Returns what introduces this site to the others, as `NAME:KEY`. That is no secret. It needs
    /// the right to read all keys.
    public String invite() {
        return calls.run(new UnaryCall<>(
                SitesGrpc.getInviteMethod(),
                Effect.READ,
                SiteInviteRequest.getDefaultInstance(),
                SiteInvitation::getIntroduction));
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
        grants.forEach(grant -> confinement.addGrants(AccessWire.grant(grant)));
        return change(SiteChange.newBuilder().setConfine(confinement));
    }

    /// Returns the terms of the links to the other sites. It needs the right to read all keys.
    public List<SiteLink> links() {
        return calls.run(new UnaryCall<>(
                SitesGrpc.getStatusMethod(), Effect.READ, SiteStatusRequest.getDefaultInstance(), SiteWire::links));
    }

    /// Tells whether a key is shared, and whether it has a lease at another site.
    public KeySharing describe(Key key) {
        DescribeKeyRequest request =
                DescribeKeyRequest.newBuilder().setKey(key.wire()).build();
        return calls.run(new UnaryCall<>(SitesGrpc.getDescribeMethod(), Effect.READ, request, SiteWire::sharing));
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
        return change(SiteChange.newBuilder().setRetire(name));
    }

    /// Trusts a site no longer, and says in a sentence what has been done. What it wrote stays. It
    /// needs the right `ADMIN` on all keys.
    public String remove(String name) {
        return change(SiteChange.newBuilder().setRemove(name));
    }

    private String change(SiteChange.Builder change) {
        return calls.run(
                new UnaryCall<>(SitesGrpc.getChangeMethod(), Effect.WRITE, change.build(), SiteChanged::getMessage));
    }

    /// Returns up to 1,000 conflicts of the keys that begin with a prefix, which may be empty. Keys
    /// that the caller may not read are left out.
    public ConflictPage conflicts(Key prefix) {
        return conflicts(ConflictsRequest.newBuilder().setPrefix(prefix.wire()));
    }

    private ConflictPage conflicts(ConflictsRequest.Builder keys) {
        ConflictsRequest request = keys.setLimit(CONFLICTS_MAX).build();
        return calls.run(new UnaryCall<>(SitesGrpc.getConflictsMethod(), Effect.READ, request, SiteWire::page));
    }

    /// Returns the newest 1,000 conflicts of one key.
    public ConflictPage conflictsOf(Key key) {
        return conflicts(ConflictsRequest.newBuilder().setKey(key.wire()));
    }

    /// Makes the value that a site wrote in a conflict the newest version of its key. It needs the
    /// rights to read and to write the key.
    ///
    /// @param ordinal that of the conflict; 0 for the newest one in which the site has a part
    public BroughtBack bringBack(Key key, String site, long ordinal) {
        BringBackRequest request = BringBackRequest.newBuilder()
                .setKey(key.wire())
                .setSite(site)
                .setOrdinal(ordinal)
                .build();
        return calls.run(new UnaryCall<>(
                SitesGrpc.getBringBackMethod(),
                Effect.WRITE,
                request,
                wire -> new BroughtBack(wire.getRevision(), wire.getOrdinal())));
    }
}
