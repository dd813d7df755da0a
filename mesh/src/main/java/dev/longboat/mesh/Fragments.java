package dev.longboat.mesh;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Puts letters together that were cut to the limit of a broker. The topic of a fragment ends with
/// `/3-of-7`. Nothing is signed at this point, so all that it holds is limited. Confined to one
/// thread at a time.
final class Fragments {
    private static final Pattern FRAGMENT =
            Pattern.compile("(.*/from/[^/]+/(?:all|to/[^/]+))/(\\d{1,6})-of-(\\d{1,6})");
    private static final int LETTER_BYTES_MAX = 4 << 20;
    private static final int BEGUN_MAX = 256;
    private static final int BEGUN_BYTES_MAX = 4 * LETTER_BYTES_MAX;

    /// What a fragment takes in the heap besides its bytes.
    private static final int OVERHEAD_BYTES = 32;

    /// The letters that lack fragments, by their topics, the least recent first.
    private final SequencedMap<String, Begun> begun = new LinkedHashMap<>();

    /// The fragments of a letter so far. They stay apart, as a growing buffer would take up to four
    /// times their length.
    private record Begun(List<byte[]> parts, int length) {
        int heapBytes(String topic) {
            return length + OVERHEAD_BYTES * parts.size() + Character.BYTES * topic.length();
        }

        byte[] joined() {
            ByteBuffer letter = ByteBuffer.allocate(length);
            parts.forEach(letter::put);
            return letter.array();
        }
    }

    /// A message for the broker.
    record Publication(String topic, byte[] payload) {}

    static List<Publication> cut(String topic, byte[] letter, int bytesMax) {
        int count = Math.ceilDiv(letter.length, bytesMax);
        return count == 1
                ? List.of(new Publication(topic, letter))
                : IntStream.range(0, count)
                        .mapToObj(i -> new Publication(
                                topic + "/" + (i + 1) + "-of-" + count,
                                Arrays.copyOfRange(letter, i * bytesMax, Math.min(letter.length, (i + 1) * bytesMax))))
                        .toList();
    }

    /// Returns the letter that a message is or completes. After a gap there is none.
    Optional<byte[]> take(Publication message) {
        Matcher fragment = FRAGMENT.matcher(message.topic());
        if (!fragment.matches()) {
            return Optional.of(message.payload());
        }
        int number = Integer.parseInt(fragment.group(2));
        Begun kept = begun.remove(fragment.group(1));
        Begun before = number == 1 || kept == null ? new Begun(new ArrayList<>(), 0) : kept;
        Begun letter = new Begun(before.parts(), before.length() + message.payload().length);
        if (number != letter.parts().size() + 1 || letter.length() > LETTER_BYTES_MAX) {
            return Optional.empty();
        }
        letter.parts().add(message.payload());
        if (number == Integer.parseInt(fragment.group(3))) {
            return Optional.of(letter.joined());
        }
        begun.putLast(fragment.group(1), letter);
        while (begun.size() > BEGUN_MAX || heapBytes() > BEGUN_BYTES_MAX) {
            begun.pollFirstEntry();
        }
        return Optional.empty();
    }

    private int heapBytes() {
        return begun.entrySet().stream()
                .mapToInt(it -> it.getValue().heapBytes(it.getKey()))
                .sum();
    }
}
