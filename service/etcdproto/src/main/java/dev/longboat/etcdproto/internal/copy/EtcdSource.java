package dev.longboat.etcdproto.internal.copy;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LeaseLeasesRequest;
import dev.longboat.etcdproto.LeaseStatus;
import dev.longboat.etcdproto.LeaseTimeToLiveRequest;
import dev.longboat.etcdproto.LeaseTimeToLiveResponse;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.ResponseHeader;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.WatchCreateRequest;
import dev.longboat.etcdproto.internal.connection.EtcdConnection;
import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Reads a running etcd. An import has nothing else of it, and so cannot write to it. Safe for
/// concurrent use.
public final class EtcdSource implements EtcdKeys {
    /// How many keys are listed at once. For each page, etcd counts all the keys that remain.
    private static final int PAGE_KEYS = 5000;

    static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private final EtcdConnection connection;
    private final AtomicLong cluster = new AtomicLong();

    public EtcdSource(EtcdConnection connection) {
        this.connection = connection;
    }

    /// Returns the id of the cluster, once something has been read.
    long cluster() {
        return cluster.get();
    }

    @Override
    public long revision(ByteString prefix) {
        RangeRequest request = range(prefix).clearRangeEnd().setCountOnly(true).build();
        ResponseHeader header = connection
                .call(KVGrpc.getRangeMethod(), request, EtcdConnection.PROBE_DEADLINE)
                .getHeader();
        requireSameCluster(header);
        return header.getRevision();
    }

    /// Fails unless all keys with a prefix may be read at a revision.
    public void requireReadable(ByteString prefix, long revision) {
        call(range(prefix).setRevision(revision).setCountOnly(true));
    }

    @Override
    public void list(ByteString prefix, long revision, Consumer<KeyValue> each) {
        RangeRequest.Builder request =
                range(prefix).setRevision(revision).setKeysOnly(true).setLimit(PAGE_KEYS);
        while (true) {
            RangeResponse page = call(request);
            page.getKvsList().forEach(each);
            if (!page.getMore()) {
                return;
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(ZERO_BYTE));
        }
    }

    static RangeRequest.Builder range(ByteString prefix) {
        return RangeRequest.newBuilder()
                .setKey(prefix.isEmpty() ? ZERO_BYTE : prefix)
                .setRangeEnd(end(prefix));
    }

    /// Returns the key after all that have a prefix, or the zero byte if there is none.
    private static ByteString end(ByteString prefix) {
        for (int last = prefix.size() - 1; last >= 0; last--) {
            if (prefix.byteAt(last) != (byte) 0xff) {
                byte[] end = prefix.substring(0, last + 1).toByteArray();
                end[last]++;
                return ByteString.copyFrom(end);
            }
        }
        return ZERO_BYTE;
    }

    @Override
    public List<KeyValue> read(List<ByteString> keys, long revision) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        keys.forEach(key -> request.addSuccess(RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key).setRevision(revision))));
        TxnResponse response = connection.call(KVGrpc.getTxnMethod(), request.build());
        requireSameCluster(response.getHeader());
        return response.getResponsesList().stream()
                .flatMap(each -> each.getResponseRange().getKvsList().stream())
                .toList();
    }

    @Override
    public List<KeyValue> readSpan(ByteString first, ByteString last, long revision) {
        return call(RangeRequest.newBuilder()
                        .setKey(first)
                        .setRangeEnd(last.concat(ZERO_BYTE))
                        .setRevision(revision))
                .getKvsList();
    }

    /// Opens a watch of the keys with a prefix, from a revision on.
    EtcdWatch watch(ByteString prefix, long revision) {
        return new EtcdWatch(
                connection,
                WatchCreateRequest.newBuilder()
                        .setKey(range(prefix).getKey())
                        .setRangeEnd(end(prefix))
                        .setStartRevision(revision)
                        .setFragment(true)
                        .build(),
                this::requireSameCluster);
    }

    @Override
    public List<Long> leases() {
        return connection
                .call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                .getLeasesList()
                .stream()
                .map(LeaseStatus::getID)
                .toList();
    }

    @Override
    public Optional<Duration> timeToLive(long lease) {
        LeaseTimeToLiveResponse found = connection.call(
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build());
        return Optional.of(Duration.ofSeconds(found.getGrantedTTL())).filter(Duration::isPositive);
    }

    RangeResponse call(RangeRequest.Builder request) {
        RangeResponse response = connection.call(KVGrpc.getRangeMethod(), request.build());
        requireSameCluster(response.getHeader());
        return response;
    }

    void requireSameCluster(ResponseHeader header) {
        long known = cluster.compareAndExchange(0, header.getClusterId());
        if (known != 0 && known != header.getClusterId()) {
            throw EtcdException.refused(
                    Sentence.of("two different clusters of etcd have answered at %s", connection.address()));
        }
    }
}
