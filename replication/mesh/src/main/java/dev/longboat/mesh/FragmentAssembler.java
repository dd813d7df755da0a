package dev.longboat.mesh;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Reassembles messages that were cut to the limit of a broker. The topic of a fragment ends with
/// `/3-of-7`. MQTT keeps the order only within one topic, so fragments may come in any order, and
/// an id tells which belong together. Sites of the release 241a98a9 send no id and ignore it.
///
/// Nothing is trusted at this point, so all that it holds is limited. Confined to one thread at a
/// time.
final class FragmentAssembler {
    /// Some brokers deliver the dots of a site's name as slashes.
    private static final String NAME = "[^/]++(?:/[^/]*+){0,31}";

    private static final Pattern FRAGMENT =
            Pattern.compile("(.*/from/" + NAME + "/(?:all|to/" + NAME + "))/(\\d{1,6})-of-(\\d{1,6})");
    private static final int MESSAGE_BYTES_MAX = 4 << 20;
    private static final int BEGUN_MAX = 256;
    private static final int BEGUN_BYTES_MAX = 4 * MESSAGE_BYTES_MAX;

    /// What a fragment takes in the heap besides its bytes.
    private static final int OVERHEAD_BYTES = 80;

    /// The messages that lack fragments, the least recent first.
    private final SequencedMap<Origin, Begun> begun = new LinkedHashMap<>();

    /// An MQTT message.
    ///
    /// @param id the same for all fragments of one message; empty for a whole message
    record Publication(String topic, byte[] payload, OptionalLong id) {
        Publication(String topic, byte[] payload) {
            this(topic, payload, OptionalLong.empty());
        }
    }

    /// What the fragments of one message have in common.
    private record Origin(String topic, int count, OptionalLong id) {}

    /// The fragments of a message so far, by their numbers. They stay apart, as a growing buffer
    /// would take up to four times their length.
    private static final class Begun {
        private final SortedMap<Integer, byte[]> parts = new TreeMap<>();
        private int length;

        void put(int number, byte[] part) {
            byte[] replaced = parts.put(number, part);
            length += part.length - (replaced == null ? 0 : replaced.length);
        }

        Begun between(int first, int last) {
            Begun some = new Begun();
            parts.subMap(first, last + 1).forEach(some::put);
            return some;
        }

        int heapBytes(Origin origin) {
            return length
                    + OVERHEAD_BYTES * parts.size()
                    + Character.BYTES * origin.topic().length();
        }

        byte[] joined() {
            ByteBuffer envelope = ByteBuffer.allocate(length);
            parts.values().forEach(envelope::put);
            return envelope.array();
        }
    }

    /// @param id one that no other recent message of the sender has had
    static List<Publication> cut(String topic, byte[] envelope, int bytesMax, long id) {
        int count = Math.ceilDiv(envelope.length, bytesMax);
        return count == 1
                ? List.of(new Publication(topic, envelope))
                : IntStream.range(0, count)
                        .mapToObj(i -> new Publication(
                                topic + "/" + (i + 1) + "-of-" + count,
                                Arrays.copyOfRange(
                                        envelope, i * bytesMax, Math.min(envelope.length, (i + 1) * bytesMax)),
                                OptionalLong.of(id)))
                        .toList();
    }

    /// Returns the whole message that an MQTT message is or completes.
    Optional<byte[]> take(Publication message) {
        Matcher fragment = FRAGMENT.matcher(message.topic());
        if (!fragment.matches()) {
            return Optional.of(message.payload());
        }
        int number = Integer.parseInt(fragment.group(2));
        Origin origin = new Origin(fragment.group(1), Integer.parseInt(fragment.group(3)), message.id());
        if (number < 1 || number > origin.count()) {
            return Optional.empty();
        }
        Begun envelope = Optional.ofNullable(begun.remove(origin)).orElseGet(Begun::new);
        envelope.put(number, message.payload());
        if (envelope.length > MESSAGE_BYTES_MAX) {
            return Optional.empty();
        }
        if (envelope.parts.size() == origin.count()) {
            byte[] whole = envelope.joined();
            if (origin.id().isPresent() || isOneMessage(whole)) {
                return Optional.of(whole);
            }
            // Some are left over from a message that lost a fragment. As a rule, they are those
            // that were still to come.
            envelope = envelope.between(number == origin.count() ? number : 1, number);
        }
        keep(origin, envelope);
        return Optional.empty();
    }

    /// Without an id, only the signature tells whether fragments belong together.
    private static boolean isOneMessage(byte[] joined) {
        return MessageSigner.signer(joined)
                .filter(signer -> MessageSigner.isTrue(joined, signer))
                .isPresent();
    }

    private void keep(Origin origin, Begun envelope) {
        begun.putLast(origin, envelope);
        while (begun.size() > BEGUN_MAX || heapBytes() > BEGUN_BYTES_MAX) {
            begun.pollFirstEntry();
        }
    }

    private int heapBytes() {
        return begun.entrySet().stream()
                .mapToInt(it -> it.getValue().heapBytes(it.getKey()))
                .sum();
    }
}
