package dev.longboat.cli.verbs.etcd;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.ShownText;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseKeepAliveRequest;
import dev.longboat.etcdproto.PutRequest;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.copy.WireKeys;
import java.time.Duration;
import java.util.List;

/// Writes to a running etcd, for an export. Safe for concurrent use.
record EtcdTarget(EtcdConnection connection) implements CopiedLeases.Destination {
    /// Puts keys at one revision, or at several if etcd's limits refuse that.
    void put(List<PutRequest> puts) {
        try {
            if (puts.size() == 1) {
                connection.call(KVGrpc.getPutMethod(), puts.getFirst());
            } else {
                TxnRequest.Builder request = TxnRequest.newBuilder();
                puts.forEach(put -> request.addSuccess(RequestOp.newBuilder().setRequestPut(put)));
                connection.call(KVGrpc.getTxnMethod(), request.build());
            }
        } catch (EtcdException e) {
            if (!e.isTooLarge()) {
                throw e;
            }
            if (puts.size() == 1) {
                throw CopyException.refused(Phrase.of(
                        "'%s' has %d bytes; raise etcd's --max-request-bytes, or delete the key",
                        ShownText.of(WireKeys.key(puts.getFirst().getKey())),
                        puts.getFirst().getSerializedSize()));
            }
            put(puts.subList(0, puts.size() / 2));
            put(puts.subList(puts.size() / 2, puts.size()));
        }
    }

    /// etcd counts in seconds, so the time is rounded up.
    @Override
    public long grant(long lease, Duration ttl) {
        try {
            connection.call(
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder()
                            .setID(lease)
                            .setTTL(Math.ceilDiv(ttl.toMillis(), 1000))
                            .build());
        } catch (EtcdException e) {
            if (!e.says("lease already exists")) {
                throw e;
            }
            renew(lease);
        }
        return lease;
    }

    @Override
    public void renew(long lease) {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        if (connection.call(LeaseGrpc.getLeaseKeepAliveMethod(), request).getTTL() <= 0) {
            throw CopyException.refused(Phrase.of("the lease %d has ended in etcd", lease));
        }
    }
}
