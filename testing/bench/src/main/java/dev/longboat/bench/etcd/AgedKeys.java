package dev.longboat.bench.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.etcdproto.KeyValue;
import dev.longboat.etcdproto.RangeRequest;
import dev.longboat.etcdproto.RangeResponse;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// The keys and values of an [AgedScene], as functions of their numbers. Names are scattered, as
/// lease ids and generated names are. The numbers below [#liveCount] are alive. Immutable.
final class AgedKeys {
    private static final int DISTINCT_VALUES = 1_000_003;

    private final String folder;
    private final int valueBytes;
    private final ByteString noise;
    private final List<Live> sorted;

    private record Live(ByteString key, int number) {}

    AgedKeys(String folder, int liveCount, int valueBytes) {
        this.folder = folder;
        this.valueBytes = valueBytes;
        noise = noise(DISTINCT_VALUES + valueBytes, valueBytes);
        sorted = IntStream.range(0, liveCount)
                .mapToObj(number -> new Live(key(number), number))
                .sorted(Comparator.comparing(Live::key, ByteString.unsignedLexicographicalComparator()))
                .toList();
    }

    static ByteString noise(int size, long seed) {
        byte[] bytes = new byte[size];
        new SplittableRandom(seed).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    int liveCount() {
        return sorted.size();
    }

    ByteString key(long number) {
        return ByteString.copyFromUtf8(
                folder + "/" + HexFormat.of().toHexDigits(new SplittableRandom(number).nextLong()));
    }

    ByteString value(long number) {
        int offset = Math.floorMod(number * 4099, DISTINCT_VALUES);
        return noise.substring(offset, offset + valueBytes);
    }

    /// Returns a request for the whole prefix.
    RangeRequest.Builder all() {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(folder + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(folder + "0"));
    }

    /// Returns whether a response is exactly the page that begins at an index of the live keys.
    boolean isPage(RangeResponse page, int first, int limit) {
        int left = liveCount() - first;
        return page.getCount() == left
                && page.getKvsCount() == Math.min(left, limit)
                && page.getMore() == (left > limit)
                && IntStream.range(0, page.getKvsCount()).allMatch(i -> matches(page.getKvs(i), sorted.get(first + i)));
    }

    private boolean matches(KeyValue found, Live expected) {
        return found.getKey().equals(expected.key()) && found.getValue().equals(value(expected.number()));
    }
}
