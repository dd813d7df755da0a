package dev.longboat.raft;

import dev.longboat.engine.internal.repair.FrameQuery;
import dev.longboat.engine.internal.repair.PieceCopy;
import dev.longboat.engine.internal.repair.PieceQuery;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// What nodes tell each other about damage. A cluster stays correct without any of these, so they
/// may be dropped. Immutable, and so are its buffers.
sealed interface RepairMessage {
    /// Asks for good copies of pieces of values.
    ///
    /// @param question a random number
    record PiecesRequest(long question, List<PieceQuery> queries) implements RepairMessage {}

    /// Answers a [PiecesRequest], with one element for each query.
    record PiecesReply(long question, List<Optional<PieceCopy>> copies) implements RepairMessage {}

    /// Tells the sender of a snapshot which of its files have arrived damaged.
    record DamageFound(List<String> files) implements RepairMessage {}

    /// Says that the sender has a damaged table. It is repeated for as long as that is so.
    record Unsound(Advice advice) implements RepairMessage {}

    /// What the receiver of an [Unsound] is to do if it needs the sender's snapshot.
    enum Advice {
        /// A sound voter may still come back and take over, so nothing damaged is copied.
        WAIT,
        /// No sound voter can lead. The receiver takes the snapshot unless it has a sound store.
        TAKE_UNLESS_SOUND,
        /// No sound voter can lead, and nothing can be committed unless the receiver catches up.
        TAKE
    }

    /// Asks where the log of a node ends.
    ///
    /// @param question a random number
    record LogEndRequest(long question) implements RepairMessage {}

    /// Answers a [LogEndRequest].
    ///
    /// @param voters those of the last membership entry in that log; none if its store does not
    ///     open
    record LogEndReply(long question, EntryId last, List<NodeId> voters) implements RepairMessage {}

    /// Asks for good copies of the payloads of frames.
    record FramesRequest(List<FrameQuery> queries) implements RepairMessage {}

    /// Brings one of the payloads that a [FramesRequest] has asked for.
    record FrameReply(ByteBuffer payload) implements RepairMessage {}
}
