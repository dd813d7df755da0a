package dev.longboat.etcd;

import dev.longboat.calls.CallResources;
import dev.longboat.calls.Reply;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.proto.v1.NodeState;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Makes the header of every response. The ids and the term are looked up a few times a second, and
/// not for each response. Safe for concurrent use.
public final class Headers {
    /// The number of the header's field, in every response.
    private static final int FIELD = 1;

    private static final int REFRESH_MILLIS = 100;

    private final CallResources resources;
    private final Supplier<UUID> storeId;

    /// A header that lacks only the revision.
    private volatile ResponseHeader known = ResponseHeader.getDefaultInstance();

    /// Makes headers that follow the term of the node until the timer of the resources ends.
    Headers(CallResources resources, Supplier<UUID> storeId) {
        this.resources = resources;
        this.storeId = storeId;
        refresh();
        if (resources.node().getRole() != NodeState.Role.ALONE) {
            var _ = resources
                    .timer()
                    .scheduleWithFixedDelay(this::refresh, REFRESH_MILLIS, REFRESH_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void refresh() {
        NodeState node = resources.membership().here();
        known = ResponseHeader.newBuilder()
                .setClusterId(clusterId(storeId.get()))
                .setMemberId(memberId(node))
                .setRaftTerm(Math.max(1, node.getTerm()))
                .build();
    }

    /// Returns an id that has all 16 hexadecimal digits. `etcdctl` pads a shorter one with blanks,
    /// which scripts and etcd's own tests do not expect.
    static long clusterId(UUID store) {
        return store.getMostSignificantBits() | 1L << 60;
    }

    /// Returns the id by which etcd's clients know a node. A single server has no id of its own,
    /// and takes one from its store.
    public long memberId(NodeState node) {
        return node.getId().isEmpty()
                ? storeId.get().getLeastSignificantBits()
                : Long.parseUnsignedLong(node.getId(), 16);
    }

    /// Returns the header of a response that names this revision.
    public ResponseHeader at(long revision) {
        return known.toBuilder().setRevision(revision).build();
    }

    /// Returns [#at] as a part of any response.
    public Reply.Part part(long revision) {
        return new Reply.Nested(FIELD, Reply.of(at(revision)));
    }
}
