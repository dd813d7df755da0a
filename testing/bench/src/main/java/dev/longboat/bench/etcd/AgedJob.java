package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.RequestOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import java.util.Locale;

/// What a client of etcd does with the prefix of an [AgedScene]. Immutable.
enum AgedJob {
    /// A Txn puts a key and reads the prefix's oldest, as etcd's Mutex does. A delete follows.
    TAKE_AND_RELEASE,
    /// A Txn puts a key and reads the prefix's first. A delete follows.
    PUSH_AND_POP,
    LIST,
    COUNT,
    FIRST_PAGE,
    /// Reads the later pages at the revision of the first, as Kubernetes does.
    ALL_PAGES;

    private static final int FIRST_PAGE_KEYS = 500;
    private static final int PAGE_KEYS = 10_000;

    /// Does the job once, and returns whether every response was right.
    ///
    /// @param call counts the calls, so that each puts a new key
    /// @throws io.grpc.StatusRuntimeException if the server refuses
    boolean run(EtcdClient client, AgedKeys keys, long call) {
        return switch (this) {
            case TAKE_AND_RELEASE -> putAndReadFirst(client, keys, call, RangeRequest.SortTarget.CREATE);
            case PUSH_AND_POP -> putAndReadFirst(client, keys, call, RangeRequest.SortTarget.KEY);
            case LIST -> keys.isPage(client.range(keys.all()), 0, Integer.MAX_VALUE);
            case COUNT -> client.range(keys.all().setCountOnly(true)).getCount() == keys.liveCount();
            case FIRST_PAGE -> keys.isPage(client.range(keys.all().setLimit(FIRST_PAGE_KEYS)), 0, FIRST_PAGE_KEYS);
            case ALL_PAGES -> readPages(client, keys);
        };
    }

    private static boolean putAndReadFirst(EtcdClient client, AgedKeys keys, long call, RangeRequest.SortTarget order) {
        ByteString key = keys.key(-1 - call);
        RangeRequest.Builder first =
                keys.all().setLimit(1).setSortTarget(order).setSortOrder(RangeRequest.SortOrder.ASCEND);
        TxnResponse response;
        boolean wasStored;
        try {
            response = client.txn(TxnRequest.newBuilder()
                    .addCompare(Compare.newBuilder()
                            .setKey(key)
                            .setTarget(Compare.CompareTarget.CREATE)
                            .setCreateRevision(0))
                    .addSuccess(EtcdClient.putOp(key, keys.value(call)))
                    .addSuccess(RequestOp.newBuilder().setRequestRange(first)));
        } finally {
            wasStored = client.delete(key);
        }
        if (!response.getSucceeded() || !wasStored) {
            return false;
        }
        RangeResponse found = response.getResponses(1).getResponseRange();
        return found.getCount() == 1
                && found.getKvsCount() == 1
                && found.getKvs(0).getKey().equals(key);
    }

    private static boolean readPages(EtcdClient client, AgedKeys keys) {
        RangeRequest.Builder request = keys.all().setLimit(PAGE_KEYS);
        for (int first = 0; first < keys.liveCount(); first += PAGE_KEYS) {
            RangeResponse page = client.range(request);
            if (first == 0) {
                request.setRevision(page.getHeader().getRevision());
            }
            if (!keys.isPage(page, first, PAGE_KEYS)
                    || page.getKvsList().stream().anyMatch(pair -> pair.getModRevision() > request.getRevision())) {
                return false;
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFromUtf8("\0")));
        }
        return true;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
