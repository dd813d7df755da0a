package dev.longboat.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.Compare;
import dev.longboat.etcdproto.KVGrpc;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.ResponseOp;
import dev.longboat.etcdproto.TxnRequest;
import dev.longboat.etcdproto.TxnResponse;
import io.grpc.Channel;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Writes a folder in numbered Txns, and knows what it must hold. Confined to one thread at a time.
///
/// Each Txn raises the version of a counter, and applies only if that equals its number. So it can
/// be repeated after an error, and the next one shows if it was lost. Every value that it replaces
/// or deletes is checked too.
final class ChainedWriter {
    static final int PUTS_PER_TXN = 25;

    /// The scenes `hot`, `lock` and `churn` of `lbbench aged`, for four writers each.
    enum Scene {
        HEARTBEATS(864_000, 400, 25),
        LOCKS(300_000, 0, 25),
        OBJECTS(300_000, 600, 125);

        private final int putsPerDay;
        private final int valueBytes;
        private final int liveKeys;

        Scene(int putsPerDay, int valueBytes, int liveKeys) {
            this.putsPerDay = putsPerDay;
            this.valueBytes = valueBytes;
            this.liveKeys = liveKeys;
        }

        int putsPerDay() {
            return putsPerDay;
        }

        String folder() {
            return "/soak/" + name().toLowerCase(Locale.ROOT);
        }
    }

    private final Scene scene;
    private final int id;
    private final ByteString counter;
    private long done;
    private boolean unanswered;

    ChainedWriter(Scene scene, int id) {
        this.scene = scene;
        this.id = id;
        this.counter = ByteString.copyFromUtf8("/counters" + scene.folder() + "/" + id);
    }

    String folder() {
        return scene.folder() + "/" + id;
    }

    /// Sends the next Txn, or the last one again if that had no answer.
    ///
    /// @throws AssertionError when the store does not hold what it has acknowledged
    void write(Channel channel) {
        boolean repeats = unanswered;
        unanswered = true;
        TxnResponse response = KVGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .txn(next());
        unanswered = false;
        long number = done++;
        if (response.getSucceeded()) {
            long oldest = number * PUTS_PER_TXN - scene.liveKeys;
            assertThat(pairs(response.getResponsesList().stream().flatMap(ChainedWriter::replaced)))
                    .as("what Txn %d replaced in %s", number, folder())
                    .isEqualTo(expected(oldest, oldest + PUTS_PER_TXN));
        } else {
            done = response.getResponses(0).getResponseRange().getKvsList().stream()
                    .mapToLong(KeyValue::getVersion)
                    .sum();
            assertThat(done).as("the Txns applied to %s", folder()).isEqualTo(repeats ? number + 1 : number);
        }
    }

    /// Requires that a list of the folder is exactly what the answered Txns have left.
    void verify(List<KeyValue> listed) {
        long puts = done * PUTS_PER_TXN;
        assertThat(pairs(listed.stream())).as(folder()).isNotEmpty().isEqualTo(expected(puts - scene.liveKeys, puts));
    }

    private TxnRequest next() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(counter)
                .setTarget(Compare.CompareTarget.VERSION)
                .setVersion(done);
        txn.addFailureBuilder().getRequestRangeBuilder().setKey(counter);
        txn.addSuccessBuilder().getRequestPutBuilder().setKey(counter);
        for (long put = done * PUTS_PER_TXN; put < (done + 1) * PUTS_PER_TXN; put++) {
            txn.addSuccessBuilder()
                    .getRequestPutBuilder()
                    .setKey(key(put))
                    .setValue(value(put))
                    .setPrevKv(true);
            if (scene != Scene.HEARTBEATS) {
                txn.addSuccessBuilder()
                        .getRequestDeleteRangeBuilder()
                        .setKey(key(put - scene.liveKeys))
                        .setPrevKv(true);
            }
        }
        return txn.build();
    }

    private static Stream<KeyValue> replaced(ResponseOp response) {
        return response.getResponsePut().hasPrevKv()
                ? Stream.of(response.getResponsePut().getPrevKv())
                : response.getResponseDeleteRange().getPrevKvsList().stream();
    }

    private static Map<ByteString, ByteString> pairs(Stream<KeyValue> found) {
        return found.collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue));
    }

    private Map<ByteString, ByteString> expected(long firstPut, long endPut) {
        return LongStream.range(Math.max(0, firstPut), endPut)
                .boxed()
                .collect(Collectors.toMap(this::key, this::value));
    }

    private ByteString key(long put) {
        long name = scene == Scene.HEARTBEATS ? put % scene.liveKeys : new SplittableRandom(put).nextLong();
        return ByteString.copyFromUtf8(folder() + "/" + HexFormat.of().toHexDigits(name));
    }

    private ByteString value(long put) {
        byte[] bytes = new byte[scene.valueBytes];
        new SplittableRandom(((long) folder().hashCode() << 32) + put).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }
}
