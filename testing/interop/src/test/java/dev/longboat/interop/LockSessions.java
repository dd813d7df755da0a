package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.LeaseGrantRequest;
import dev.longboat.etcdproto.LeaseGrpc;
import dev.longboat.etcdproto.LockGrpc;
import dev.longboat.etcdproto.LockRequest;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import dev.longboat.etcdproto.UnlockRequest;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Sessions that compete for one lock of etcd's Lock service. Each raises a counter under it, and
/// leaves a key behind that must end with its lease. Safe for concurrent use.
final class LockSessions {
    /// Where the keys with leases are.
    static final String FOLDER = "/soak/sessions";

    /// Matches the errors of a call whose lease has ended.
    static final String LEASE_GONE = ".*(lease not found|session is expired)";

    private static final ByteString LOCK = ByteString.copyFromUtf8(FOLDER + "/lock");
    private static final ByteString COUNTER = ByteString.copyFromUtf8("/counters" + FOLDER);
    private static final long TTL_SECONDS = 10;

    private final AtomicLong acknowledged = new AtomicLong();

    /// Runs one session.
    ///
    /// @throws AssertionError when the counter has fallen, another session has written meanwhile,
    ///     or the lease has ended early
    void run(Channel channel) {
        Deadline earliestEnd = Deadline.after(TTL_SECONDS, TimeUnit.SECONDS);
        try {
            assertThat(tryRaise(channel) || earliestEnd.isExpired())
                    .as("the lock lasts as long as its lease")
                    .isTrue();
        } catch (StatusRuntimeException e) {
            if (!earliestEnd.isExpired()) {
                assertThat(e.getMessage())
                        .as("an error within the time to live")
                        .doesNotMatch(LEASE_GONE);
            }
            throw e;
        }
    }

    /// Returns whether the lock was still held when the counter was to be raised.
    private boolean tryRaise(Channel channel) {
        Deadline deadline = Deadline.after(2 * TTL_SECONDS, TimeUnit.SECONDS);
        KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel).withDeadline(deadline);
        LockGrpc.LockBlockingStub locks = LockGrpc.newBlockingStub(channel).withDeadline(deadline);
        long lease = LeaseGrpc.newBlockingStub(channel)
                .withDeadline(deadline)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                .getID();
        ByteString held = locks.lock(
                        LockRequest.newBuilder().setName(LOCK).setLease(lease).build())
                .getKey();

        long least = acknowledged.get();
        long read = kv.range(RangeRequest.newBuilder().setKey(COUNTER).build()).getKvsList().stream()
                .mapToLong(KeyValue::getVersion)
                .sum();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(held)
                .setTarget(Compare.CompareTarget.LEASE)
                .setLease(lease);
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(COUNTER).setPrevKv(true);
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8(FOLDER + "/" + lease))
                .setLease(lease);
        TxnResponse response = kv.txn(txn.build());
        if (response.getSucceeded()) {
            acknowledged.set(read + 1);
            assertThat(response.getResponses(0).getResponsePut().getPrevKv().getVersion())
                    .as("the counter under the lock")
                    .isEqualTo(read)
                    .isGreaterThanOrEqualTo(least);
        }
        locks.unlock(UnlockRequest.newBuilder().setKey(held).build());
        return response.getSucceeded();
    }
}
