package dev.longboat.mesh;

import java.io.ByteArrayOutputStream;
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
    private static final int BEGUN_BYTES_MAX = 8 * LETTER_BYTES_MAX;

    /// The letters that lack fragments, by their topics, the least recent first.
    private final SequencedMap<String, Begun> begun = new LinkedHashMap<>();

    private record Begun(ByteArrayOutputStream bytes, int count) {}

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
        Begun before = begun.remove(fragment.group(1));
        Begun letter = number == 1 || before == null ? new Begun(new ByteArrayOutputStream(), 0) : before;
        if (number != letter.count() + 1 || letter.bytes().size() + message.payload().length > LETTER_BYTES_MAX) {
            return Optional.empty();
        }
        letter.bytes().writeBytes(message.payload());
        if (number == Integer.parseInt(fragment.group(3))) {
            return Optional.of(letter.bytes().toByteArray());
        }
        begun.putLast(fragment.group(1), new Begun(letter.bytes(), number));
        while (begun.size() > BEGUN_MAX
                || begun.values().stream().mapToInt(it -> it.bytes().size()).sum() > BEGUN_BYTES_MAX) {
            begun.pollFirstEntry();
        }
        return Optional.empty();
    }
}
