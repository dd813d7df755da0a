package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import dev.longboat.etcdproto.TxnRequest;
import java.util.Locale;
import java.util.function.DoubleConsumer;

/// What a client does ten times a second in [QuietExperiment]. Immutable.
public enum QuietJob {
    GET,
    /// A Txn compares the value of a key, and writes it again.
    TXN,
    /// Reads the 100 keys of the two jobs above.
    LIST,
    /// Takes and releases a lock of [AgedScene#LOCK].
    LOCK,
    /// Reads the 500 live keys of [AgedScene#CHURN].
    AGED_LIST;

    private static final AgedKeys SMALL = new AgedKeys("/quiet", 100, 600);
    private static final AgedKeys LOCKS = AgedScene.LOCK.keys("/registry/", 0);
    private static final AgedKeys CHURNED = AgedScene.CHURN.keys("/registry/", 0);

    /// Writes the keys of [#GET], [#TXN] and [#LIST] in one call, which warms up next to nothing.
    static void loadSmall(EtcdKvClient client) {
        AgedScene.HOT.load(client, SMALL, 0, _ -> {});
    }

    /// Writes the keys of [#LOCK] and [#AGED_LIST], with 1.2 million changes for each day.
    ///
    /// @param progress is told the finished share, from 0 to 1
    public static void loadAged(EtcdKvClient client, double days, DoubleConsumer progress) {
        AgedScene.LOCK.load(client, LOCKS, days, share -> progress.accept(share / 2));
        AgedScene.CHURN.load(client, CHURNED, days, share -> progress.accept((1 + share) / 2));
    }

    /// Does the job once, and returns whether every response was right.
    ///
    /// @param call counts the calls, and so chooses the key
    public boolean run(EtcdKvClient client, long call) {
        long number = call % SMALL.liveCount();
        return switch (this) {
            case GET -> get(client, SMALL.key(number), SMALL.value(number));
            case TXN -> rewrite(client, SMALL.key(number), SMALL.value(number));
            case LIST -> AgedJob.LIST.run(client, SMALL, call);
            case LOCK -> AgedJob.TAKE_AND_RELEASE.run(client, LOCKS, call);
            case AGED_LIST -> AgedJob.LIST.run(client, CHURNED, call);
        };
    }

    private static boolean get(EtcdKvClient client, ByteString key, ByteString value) {
        RangeResponse found = client.range(RangeRequest.newBuilder().setKey(key));
        return found.getKvsCount() == 1 && found.getKvs(0).getValue().equals(value);
    }

    private static boolean rewrite(EtcdKvClient client, ByteString key, ByteString value) {
        Compare.Builder unchanged = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.VALUE)
                .setValue(value);
        return client.txn(TxnRequest.newBuilder().addCompare(unchanged).addSuccess(EtcdKvClient.putOp(key, value)))
                .getSucceeded();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
