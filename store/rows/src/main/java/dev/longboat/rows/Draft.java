package dev.longboat.rows;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The effects of a transaction that is too large for an entry. They are worked out beforehand, and
/// go ahead into the journal in [DraftChunk]s. An entry then commits the draft, and so makes all of
/// it count at one revision. Nothing is left of a draft that no entry commits.
///
/// Immutable.
///
/// @param id drawn at random, so that an entry never takes the chunks of another draft for its own
public record Draft(long id, List<DraftChunk> chunks) {
    /// Stands for no draft.
    public static final Draft NONE = new Draft(0, List.of());

    public Draft {
        chunks = List.copyOf(chunks);
    }

    /// Whether it has this id and all of its chunks.
    public boolean is(long wanted, long count) {
        return id == wanted && chunks.size() == count;
    }

    /// Returns this draft if it is the one that an entry commits.
    ///
    /// @throws IllegalArgumentException when it is another one, or chunks are missing
    public Draft committed(long wanted, long count) {
        if (!is(wanted, count)) {
            throw new IllegalArgumentException("no draft " + wanted + " of " + count + " chunks");
        }
        return this;
    }

    /// Returns the segments of this node's journal in which its values are.
    public Set<Integer> segments() {
        return chunks.stream().flatMap(chunk -> chunk.segments().stream()).collect(Collectors.toSet());
    }

    /// Passes on the effects, in the order of their keys.
    ///
    /// @param revision the revision of the transaction
    /// @param commitTime that of the entry that commits the draft
    public void forEach(long revision, long commitTime, Consumer<Effect> sink) {
        for (DraftChunk chunk : chunks) {
            chunk.decodedRows().forEach(row -> sink.accept(row.effect(revision, commitTime)));
        }
    }
}
