package dev.longboat.raft;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/// Encodes and decodes letters. They are little-endian. Immutable; holds no state.
///
/// ```
/// 0         1          17       25       33     34
/// +---------+----------+--------+--------+------+-- ... --+--------+
/// | version | cluster  | from   | to     | kind | fields  | crc32c |
/// +---------+----------+--------+--------+------+-- ... --+--------+
/// ```
///
/// The fields are those of the [Message], in their order. A list, a text and bytes follow their
/// length, which has four bytes.
final class LetterCodec {
    private static final byte VERSION = 1;

    private static final byte CANVASS = 1;
    private static final byte VOTE = 2;
    private static final byte TAKE_OVER = 3;
    private static final byte APPEND = 4;
    private static final byte APPENDED = 5;
    private static final byte OUTDATED = 6;
    private static final byte WANT_PART = 7;
    private static final byte PART = 8;
    private static final byte WANT_INDEX = 9;
    private static final byte INDEX = 10;
    private static final byte WANT_RANGE = 11;
    private static final byte RANGE = 12;

    private LetterCodec() {}

    static byte[] encode(Letter letter) {
        UUID cluster = letter.cluster();
        return new Writing()
                .put(VERSION)
                .put(cluster.getMostSignificantBits())
                .put(cluster.getLeastSignificantBits())
                .put(letter.from().number())
                .put(letter.to().number())
                .message(letter.message())
                .finish();
    }

    /// Returns the letter in some bytes, which it shares; empty when they are not a whole letter.
    static Optional<Letter> decode(byte[] bytes) {
        ByteBuffer source = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        int end = bytes.length - Integer.BYTES;
        if (end < 1 || source.getInt(end) != checksum(source.slice(0, end)) || source.get() != VERSION) {
            return Optional.empty();
        }
        try {
            Letter letter = new Reading(source.limit(end)).letter();
            return source.hasRemaining() ? Optional.empty() : Optional.of(letter);
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /// A letter being written. Confined to one thread.
    private static final class Writing {
        private ByteBuffer target = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);

        Writing message(Message message) {
            return switch (message) {
                case Message.Canvass(var term, var last, var isTrial, var isInvited) ->
                    put(CANVASS).put(term).put(last).put(isTrial).put(isInvited);
                case Message.Vote(var term, var isTrial, var isGranted) ->
                    put(VOTE).put(term).put(isTrial).put(isGranted);
                case Message.TakeOver(var term, var last) ->
                    put(TAKE_OVER).put(term).put(last);
                case Message.Append append -> put(APPEND).put(append);
                case Message.Appended(var term, var echo, var index) ->
                    put(APPENDED).put(term).put(echo).put(index);
                case Message.Outdated(var term) -> put(OUTDATED).put(term);
                case Message.WantPart wanted -> put(WANT_PART).put(wanted);
                case Message.Part(var wanted, var bytes) ->
                    put(PART).put(wanted).put(bytes);
                case Message.WantIndex(var question) -> put(WANT_INDEX).put(question);
                case Message.Index(var question, var index) ->
                    put(INDEX).put(question).put(index);
                case Message.WantRange wanted -> put(WANT_RANGE).put(wanted);
                case Message.Range(var wanted, var fileCount, var name, var fileBytes, var bytes) ->
                    put(RANGE)
                            .put(wanted)
                            .put(fileCount)
                            .put(StandardCharsets.UTF_8.encode(name))
                            .put(fileBytes)
                            .put(bytes);
            };
        }

        Writing put(Message.Append append) {
            put(append.term()).put(append.echo()).put(append.previous()).put(append.isOldest());
            put(append.committed()).put(append.entries().size());
            append.entries()
                    .forEach(entry -> put(entry.term()).put(entry.partCount()).put(entry.payload()));
            return this;
        }

        Writing put(Message.WantPart wanted) {
            return put(wanted.term()).put(wanted.index()).put(wanted.number());
        }

        Writing put(Message.WantRange wanted) {
            return put(wanted.image()).put(wanted.file()).put(wanted.offset());
        }

        Writing put(Message.Echo echo) {
            return put(echo.round()).put(echo.flow());
        }

        Writing put(EntryId id) {
            return put(id.term()).put(id.index());
        }

        Writing put(boolean flag) {
            return put((byte) (flag ? 1 : 0));
        }

        Writing put(byte number) {
            room(1).put(number);
            return this;
        }

        Writing put(int number) {
            room(Integer.BYTES).putInt(number);
            return this;
        }

        Writing put(long number) {
            room(Long.BYTES).putLong(number);
            return this;
        }

        Writing put(ByteBuffer bytes) {
            put(bytes.remaining()).room(bytes.remaining()).put(bytes.duplicate());
            return this;
        }

        private ByteBuffer room(int bytes) {
            if (target.remaining() < bytes) {
                target = ByteBuffer.allocate(2 * target.capacity() + bytes)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(target.flip());
            }
            return target;
        }

        byte[] finish() {
            put(checksum(target.duplicate().flip()));
            byte[] bytes = new byte[target.position()];
            target.get(0, bytes);
            return bytes;
        }
    }

    /// A letter being read. Confined to one thread.
    private record Reading(ByteBuffer source) {
        Letter letter() {
            UUID cluster = new UUID(source.getLong(), source.getLong());
            return new Letter(cluster, new NodeId(source.getLong()), new NodeId(source.getLong()), message());
        }

        private Message message() {
            byte kind = source.get();
            return switch (kind) {
                case CANVASS -> new Message.Canvass(source.getInt(), id(), flag(), flag());
                case VOTE -> new Message.Vote(source.getInt(), flag(), flag());
                case TAKE_OVER -> new Message.TakeOver(source.getInt(), id());
                case APPEND -> new Message.Append(source.getInt(), echo(), id(), flag(), source.getLong(), entries());
                case APPENDED -> new Message.Appended(source.getInt(), echo(), source.getLong());
                case OUTDATED -> new Message.Outdated(source.getInt());
                case WANT_PART -> wantPart();
                case PART -> new Message.Part(wantPart(), bytes());
                case WANT_INDEX -> new Message.WantIndex(source.getLong());
                case INDEX -> new Message.Index(source.getLong(), source.getLong());
                case WANT_RANGE -> wantRange();
                case RANGE -> new Message.Range(wantRange(), source.getInt(), text(), source.getLong(), bytes());
                default -> throw new IllegalArgumentException("a message of unknown kind " + kind);
            };
        }

        private List<Message.Entry> entries() {
            List<Message.Entry> entries = new ArrayList<>();
            for (int left = source.getInt(); left > 0; left--) {
                entries.add(new Message.Entry(source.getInt(), source.getInt(), bytes()));
            }
            return entries;
        }

        private Message.WantPart wantPart() {
            return new Message.WantPart(source.getInt(), source.getLong(), source.getInt());
        }

        private Message.WantRange wantRange() {
            return new Message.WantRange(source.getLong(), source.getInt(), source.getLong());
        }

        private Message.Echo echo() {
            return new Message.Echo(source.getLong(), source.getLong());
        }

        private EntryId id() {
            return new EntryId(source.getInt(), source.getLong());
        }

        private boolean flag() {
            return source.get() != 0;
        }

        private String text() {
            return StandardCharsets.UTF_8.decode(bytes()).toString();
        }

        private ByteBuffer bytes() {
            int length = source.getInt();
            ByteBuffer bytes = source.slice(source.position(), length);
            source.position(source.position() + length);
            return bytes;
        }
    }
}
