package dev.longboat.bench.sites;

import com.google.protobuf.ByteString;
import dev.longboat.bench.checking.Tally;
import dev.longboat.bench.sites.SiteSnapshot.Put;
import dev.longboat.proto.v1.SetRequest;
import dev.longboat.rig.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// What sites have acknowledged for the keys with one prefix, and what all of them must therefore
/// show in the end (F6). Every put has a value that no other has. Safe for concurrent use.
public final class AcknowledgedWrites {
    private final String prefix;
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private final Set<Put> written = ConcurrentHashMap.newKeySet();
    private final Set<Put> deleted = ConcurrentHashMap.newKeySet();

    public AcknowledgedWrites(String prefix) {
        this.prefix = prefix;
    }

    /// Returns the key with a name, and notes that it may be written.
    public String key(String name) {
        keys.add(prefix + name);
        return prefix + name;
    }

    /// Writes a key at a site, and notes the version if the site acknowledges it.
    public Put put(Node site, String key, String value) {
        SetRequest request = SetRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        Put put = new Put(
                key,
                SiteSnapshot.store(site.channel()).set(request).getWritten().getOrdinal(),
                value);
        wrote(put);
        return put;
    }

    void wrote(Put put) {
        written.add(put);
    }

    /// Notes the version that a delete has ended.
    void deleted(Put put) {
        deleted.add(put);
    }

    /// Whether some sites have the same newest versions of these keys.
    boolean lookAlike(List<Node> sites) {
        return sites.stream()
                        .map(site -> SiteSnapshot.newest(site.channel(), prefix))
                        .distinct()
                        .count()
                == 1;
    }

    /// Reads these keys at some sites, and returns the snapshots by the names of the sites.
    public Map<String, SiteSnapshot> snapshots(List<Node> sites) {
        List<SiteSnapshot> all = sites.parallelStream()
                .map(site -> SiteSnapshot.of(site.channel(), prefix, keys))
                .toList();
        Map<String, SiteSnapshot> named = new LinkedHashMap<>();
        sites.forEach(site -> named.put(site.toString(), all.get(named.size())));
        return named;
    }

    /// Checks that the sites are equal, have every acknowledged put, and show none that was
    /// deleted.
    public void check(Map<String, SiteSnapshot> snapshots, Tally tally) {
        snapshots.forEach((site, snapshot) -> {
            snapshots.forEach((other, theirs) -> {
                if (!other.equals(site)) {
                    var surplus = snapshot.beyond(theirs);
                    tally.compared(
                            surplus.isEmpty(),
                            () -> site + " has " + surplus.orElseThrow() + ", and " + other + " not");
                }
            });
            for (Put put : written) {
                tally.compared(snapshot.kept().contains(put), () -> site + " lacks the acknowledged " + put);
            }
            for (Put put : deleted) {
                tally.compared(!snapshot.shows(put), () -> site + " shows the deleted " + put);
            }
        });
    }
}
