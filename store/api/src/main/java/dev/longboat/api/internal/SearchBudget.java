package dev.longboat.api.internal;

/// How many keys may be looked at in vain for one answer. Cursors share it, and stop when it is
/// spent. So an answer does not take long, however many keys have ended or have not changed.
/// Confined to one thread at a time.
public final class SearchBudget {
    private long keysLeft;

    /// @param keysMax how many keys may be looked at in vain
    public SearchBudget(long keysMax) {
        this.keysLeft = keysMax;
    }

    /// Counts a key that was looked at in vain.
    public void spend() {
        keysLeft--;
    }

    /// Whether no further key should be looked at.
    public boolean isSpent() {
        return keysLeft <= 0;
    }
}
