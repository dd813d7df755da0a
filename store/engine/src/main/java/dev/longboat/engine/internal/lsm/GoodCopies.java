package dev.longboat.engine.internal.lsm;

/// Gets good copies of damaged values from other nodes, and adds them to the [Replacements]. Safe
/// for concurrent use.
public interface GoodCopies {
    /// Asks for a copy, and does not wait.
    void order(DamagedPiece piece);

    /// Asks for a copy before all that nobody waits for, and waits if the calling thread may.
    ///
    /// @return whether the piece can be read now
    boolean await(DamagedPiece piece);

    /// Whether some pieces have been ordered, and the other nodes have not answered yet.
    boolean arePending();

    /// How many pieces no node had, although reads can see their versions.
    long lostCount();

    /// How many pieces so far no node had, because no read can see their versions any more.
    long garbageCount();
}
