package dev.longboat.raft;

import dev.longboat.disk.Crc32c;
import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.shared.Slip;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.UUID;

/// Encodes and decodes messages. They are little-endian. Immutable; holds no state.
///
/// ```
/// 0         1          17       25       33     34
/// +---------+----------+--------+--------+------+-- ... --+--------+
/// | version | cluster  | from   | to     | kind | fields  | crc32c |
/// +---------+----------+--------+--------+------+-- ... --+--------+
/// ```
///
/// The fields are those of the [Message], in their order, as a [Packer] puts them.
final class MessageCodec {
    private static final byte VERSION = 1;

    private static final byte REQUEST_VOTE = 1;
    private static final byte VOTE_REPLY = 2;
    private static final byte TIMEOUT_NOW = 3;
    private static final byte APPEND_ENTRIES = 4;
    private static final byte APPEND_REPLY = 5;
    private static final byte STALE_TERM = 6;
    private static final byte PART_REQUEST = 7;
    private static final byte PART_REPLY = 8;
    private static final byte READ_INDEX_REQUEST = 9;
    private static final byte READ_INDEX_REPLY = 10;
    private static final byte SNAPSHOT_REQUEST = 11;
    private static final byte SNAPSHOT_REPLY = 12;
    private static final byte OPEN_SESSION = 13;
    private static final byte SESSION_OPENED = 14;
    private static final byte FORWARD_BATCH = 15;
    private static final byte FORWARD_REPLIES = 16;
    private static final byte ROLLBACK_PROBE = 17;
    private static final byte ROLLED_BACK = 18;
    private static final byte LEADER_GONE = 19;
    private static final byte SYNC_TIME_REQUEST = 20;
    private static final byte SYNC_TIME_REPLY = 21;

    private static final byte REPAIR = 23;

    private MessageCodec() {}

    static byte[] encode(Envelope envelope) {
        UUID cluster = envelope.cluster();
        Packer target = new Packer().put(VERSION);
        target.put(cluster.getMostSignificantBits()).put(cluster.getLeastSignificantBits());
        target.put(envelope.from().number()).put(envelope.to().number());
        byte[] bytes = pack(envelope.message(), target).put(0).finish();
        int end = bytes.length - Integer.BYTES;
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(end, Crc32c.of(bytes, end));
        return bytes;
    }

    /// Returns the message in some bytes, which it shares; empty when they are not a whole message.
    static Optional<Envelope> decode(byte[] bytes) {
        ByteBuffer whole = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        int end = bytes.length - Integer.BYTES;
        if (end < 1 || whole.getInt(end) != Crc32c.of(bytes, end) || whole.get() != VERSION) {
            return Optional.empty();
        }
        try {
            Unpacker source = new Unpacker(whole.limit(end));
            UUID cluster = new UUID(source.u64(), source.u64());
            Envelope envelope =
                    new Envelope(cluster, new NodeId(source.u64()), new NodeId(source.u64()), message(source));
            return Optional.of(envelope).filter(_ -> source.isAtEnd());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static Packer pack(Message message, Packer target) {
        return switch (message) {
            case Message.RequestVote(var term, var last, var isTrial, var isInvited) ->
                pack(last, target.put(REQUEST_VOTE).put(term)).put(isTrial).put(isInvited);
            case Message.VoteReply(var term, var isTrial, var isGranted) ->
                target.put(VOTE_REPLY).put(term).put(isTrial).put(isGranted);
            case Message.TimeoutNow(var term, var last) ->
                pack(last, target.put(TIMEOUT_NOW).put(term));
            case Message.AppendEntries(var term, var echo, var previous, var isOldest, var committed, var entries) -> {
                pack(previous, pack(echo, target.put(APPEND_ENTRIES).put(term)));
                yield target.put(isOldest).put(committed).put(entries, each -> packEntry(each, target));
            }
            case Message.AppendReply(var term, var echo, var index, var capacity) -> {
                pack(echo, target.put(APPEND_REPLY).put(term)).put(index);
                yield capacity == WriteCapacity.PUTS ? target : target.put(capacity); // The usual one is left out.
            }
            case Message.Repair(var content) -> RepairCodec.pack(content, target.put(REPAIR));
            case Message.StaleTerm(var term) -> target.put(STALE_TERM).put(term);
            case Message.LeaderGone(var term, var last) ->
                pack(last, target.put(LEADER_GONE).put(term));
            case Message.SyncTimeRequest() -> target.put(SYNC_TIME_REQUEST);
            case Message.SyncTimeReply(var millis) ->
                target.put(SYNC_TIME_REPLY).put(millis);
            case Message.PartRequest wanted -> packWanted(wanted, target.put(PART_REQUEST));
            case Message.PartReply(var wanted, var bytes) ->
                packWanted(wanted, target.put(PART_REPLY)).put(bytes);
            case Message.ReadIndexRequest(var question) ->
                target.put(READ_INDEX_REQUEST).put(question);
            case Message.ReadIndexReply(var question, var index) ->
                target.put(READ_INDEX_REPLY).put(question).put(index);
            case Message.SnapshotRequest wanted -> packWanted(wanted, target.put(SNAPSHOT_REQUEST));
            case Message.SnapshotReply(var wanted, var files, var imageBytes, var name, var fileBytes, var bytes) -> {
                packWanted(wanted, target.put(SNAPSHOT_REPLY)).put(files).put(imageBytes);
                yield target.put(name).put(fileBytes).put(bytes);
            }
            case Message.OpenSession(var term, var question) ->
                target.put(OPEN_SESSION).put(term).put(question);
            case Message.SessionOpened(var question, var session) ->
                target.put(SESSION_OPENED).put(question).put(session);
            case Message.ForwardBatch(var session, var isReminder, var awaited, var first, var items) -> {
                target.put(FORWARD_BATCH).put(session).put(isReminder).put(awaited, each -> target.put((long) each));
                yield target.put(first).put(items, target::put);
            }
            case Message.ForwardReplies(var session, var taken, var isOver, var hasGap, var applied, var answers) -> {
                target.put(FORWARD_REPLIES).put(session).put(taken).put(isOver).put(hasGap);
                yield target.put(applied)
                        .put(answers, each -> target.put(each.number()).put(each.bytes()));
            }
            case Message.RollbackProbe(var term, var entry, var last) ->
                pack(last, pack(entry, target.put(ROLLBACK_PROBE).put(term)));
            case Message.RolledBack(var confirmedIndex, var lastIndex) ->
                target.put(ROLLED_BACK).put(confirmedIndex).put(lastIndex);
        };
    }

    private static Message message(Unpacker source) {
        byte kind = source.u8();
        return switch (kind) {
            case REQUEST_VOTE -> new Message.RequestVote(source.u32(), id(source), source.flag(), source.flag());
            case VOTE_REPLY -> new Message.VoteReply(source.u32(), source.flag(), source.flag());
            case TIMEOUT_NOW -> new Message.TimeoutNow(source.u32(), id(source));
            case APPEND_ENTRIES ->
                new Message.AppendEntries(
                        source.u32(),
                        echo(source),
                        id(source),
                        source.flag(),
                        source.u64(),
                        source.list(() -> entry(source)));
            case APPEND_REPLY ->
                new Message.AppendReply(
                        source.u32(),
                        echo(source),
                        source.u64(),
                        source.isAtEnd() ? WriteCapacity.PUTS : source.oneOf(WriteCapacity.values()));
            case REPAIR -> new Message.Repair(RepairCodec.unpack(source));
            case STALE_TERM -> new Message.StaleTerm(source.u32());
            case LEADER_GONE -> new Message.LeaderGone(source.u32(), id(source));
            case SYNC_TIME_REQUEST -> new Message.SyncTimeRequest();
            case SYNC_TIME_REPLY -> new Message.SyncTimeReply(source.u64());
            case PART_REQUEST -> partRequest(source);
            case PART_REPLY -> new Message.PartReply(partRequest(source), source.view());
            case READ_INDEX_REQUEST -> new Message.ReadIndexRequest(source.u64());
            case READ_INDEX_REPLY -> new Message.ReadIndexReply(source.u64(), source.u64());
            case SNAPSHOT_REQUEST -> snapshotRequest(source);
            case SNAPSHOT_REPLY ->
                new Message.SnapshotReply(
                        snapshotRequest(source),
                        source.u32(),
                        source.u64(),
                        source.text(),
                        source.u64(),
                        source.view());
            case OPEN_SESSION -> new Message.OpenSession(source.u32(), source.u64());
            case SESSION_OPENED -> new Message.SessionOpened(source.u64(), source.u64());
            case FORWARD_BATCH ->
                new Message.ForwardBatch(
                        source.u64(), source.flag(), source.list(source::u64), source.u64(), source.list(source::view));
            case FORWARD_REPLIES ->
                new Message.ForwardReplies(
                        source.u64(),
                        source.u64(),
                        source.flag(),
                        source.flag(),
                        source.u64(),
                        source.list(() -> new Message.ForwardReply(source.u64(), source.view())));
            case ROLLBACK_PROBE -> new Message.RollbackProbe(source.u32(), id(source), id(source));
            case ROLLED_BACK -> new Message.RolledBack(source.u64(), source.u64());
            default -> throw new IllegalArgumentException("a message of unknown kind " + kind);
        };
    }

    private static void packEntry(Message.Entry entry, Packer target) {
        target.put(entry.term()).put(entry.partCount()).put(entry.payload());
        target.put(entry.slips().isPresent());
        entry.slips()
                .ifPresent(slips -> target.put(
                        slips,
                        each -> target.put(each.desk()).put(each.itemNumber()).put(each.answer())));
    }

    private static Message.Entry entry(Unpacker source) {
        return new Message.Entry(
                source.u32(),
                source.u32(),
                source.view(),
                source.flag() ? Optional.of(source.list(() -> slip(source))) : Optional.empty());
    }

    /// The answer is copied, because it is kept for longer than the message.
    private static Slip slip(Unpacker source) {
        return new Slip(source.u64(), source.u64(), ByteBuffer.wrap(source.bytes()));
    }

    private static Packer packWanted(Message.PartRequest wanted, Packer target) {
        return target.put(wanted.term()).put(wanted.index()).put(wanted.number());
    }

    private static Message.PartRequest partRequest(Unpacker source) {
        return new Message.PartRequest(source.u32(), source.u64(), source.u32());
    }

    private static Packer packWanted(Message.SnapshotRequest wanted, Packer target) {
        return target.put(wanted.image()).put(wanted.file()).put(wanted.offset());
    }

    private static Message.SnapshotRequest snapshotRequest(Unpacker source) {
        return new Message.SnapshotRequest(source.u64(), source.u32(), source.u64());
    }

    private static Packer pack(Message.Echo echo, Packer target) {
        return target.put(echo.round()).put(echo.flow());
    }

    private static Message.Echo echo(Unpacker source) {
        return new Message.Echo(source.u64(), source.u64());
    }

    static Packer pack(EntryId id, Packer target) {
        return target.put(id.term()).put(id.index());
    }

    static EntryId id(Unpacker source) {
        return new EntryId(source.u32(), source.u64());
    }
}
