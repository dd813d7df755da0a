package dev.longboat.raft;

import dev.longboat.disk.Packer;
import dev.longboat.disk.Unpacker;
import dev.longboat.engine.internal.repair.FrameQuery;
import dev.longboat.engine.internal.repair.PieceCopy;
import dev.longboat.engine.internal.repair.PieceQuery;
import java.util.Optional;

/// Encodes and decodes a [RepairMessage]: a byte for its kind, and then its fields in their order.
/// Immutable; holds no state.
final class RepairCodec {
    private static final byte PIECES_REQUEST = 1;
    private static final byte PIECES_REPLY = 2;
    private static final byte DAMAGE_FOUND = 3;
    private static final byte UNSOUND = 4;
    private static final byte LOG_END_REQUEST = 5;
    private static final byte LOG_END_REPLY = 6;
    private static final byte FRAMES_REQUEST = 7;
    private static final byte FRAME_REPLY = 8;

    private RepairCodec() {}

    static Packer pack(RepairMessage message, Packer target) {
        return switch (message) {
            case RepairMessage.PiecesRequest(var question, var queries) ->
                target.put(PIECES_REQUEST).put(question).put(queries, each -> pack(each, target));
            case RepairMessage.PiecesReply(var question, var copies) ->
                target.put(PIECES_REPLY).put(question).put(copies, each -> pack(each, target));
            case RepairMessage.DamageFound(var files) ->
                target.put(DAMAGE_FOUND).put(files, target::put);
            case RepairMessage.Unsound(var advice) -> target.put(UNSOUND).put(advice);
            case RepairMessage.LogEndRequest(var question) ->
                target.put(LOG_END_REQUEST).put(question);
            case RepairMessage.LogEndReply(var question, var last, var voters) ->
                MessageCodec.pack(last, target.put(LOG_END_REPLY).put(question))
                        .put(voters, each -> target.put(each.number()));
            case RepairMessage.FramesRequest(var queries) ->
                target.put(FRAMES_REQUEST).put(queries, each -> pack(each, target));
            case RepairMessage.FrameReply(var payload) ->
                target.put(FRAME_REPLY).put(payload);
        };
    }

    private static void pack(PieceQuery query, Packer target) {
        target.put(query.storedKey()).put(query.revision()).put(query.number());
        target.put(query.length()).put(query.crc32c());
    }

    private static void pack(Optional<PieceCopy> copy, Packer target) {
        target.put(copy.isPresent());
        copy.ifPresent(it -> target.put(it.compression()).put(it.length()).put(it.bytes()));
    }

    private static void pack(FrameQuery query, Packer target) {
        target.put(query.term()).put(query.index()).put(query.length()).put(query.crc32c());
    }

    /// @throws IllegalArgumentException when the bytes are no such message
    static RepairMessage unpack(Unpacker source) {
        byte kind = source.u8();
        return switch (kind) {
            case PIECES_REQUEST -> new RepairMessage.PiecesRequest(source.u64(), source.list(() -> pieceQuery(source)));
            case PIECES_REPLY -> new RepairMessage.PiecesReply(source.u64(), source.list(() -> copy(source)));
            case DAMAGE_FOUND -> new RepairMessage.DamageFound(source.list(source::text));
            case UNSOUND -> new RepairMessage.Unsound(source.oneOf(RepairMessage.Advice.values()));
            case LOG_END_REQUEST -> new RepairMessage.LogEndRequest(source.u64());
            case LOG_END_REPLY ->
                new RepairMessage.LogEndReply(
                        source.u64(), MessageCodec.id(source), source.list(() -> new NodeId(source.u64())));
            case FRAMES_REQUEST ->
                new RepairMessage.FramesRequest(
                        source.list(() -> new FrameQuery(source.u64(), source.u64(), source.u32(), source.u32())));
            case FRAME_REPLY -> new RepairMessage.FrameReply(source.view());
            default -> throw new IllegalArgumentException("a message about damage of unknown kind " + kind);
        };
    }

    private static PieceQuery pieceQuery(Unpacker source) {
        return new PieceQuery(source.bytes(), source.u64(), source.u32(), source.u32(), source.u32());
    }

    private static Optional<PieceCopy> copy(Unpacker source) {
        return source.flag() ? Optional.of(new PieceCopy(source.u32(), source.u32(), source.view())) : Optional.empty();
    }
}
