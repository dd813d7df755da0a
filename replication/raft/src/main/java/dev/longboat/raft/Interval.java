package dev.longboat.raft;

/// Lets something happen at most once in a given time. Confined to the store-journal thread.
final class Interval {
    private final MessageSender sender;
    private final long millis;
    private long dueMillis = Long.MIN_VALUE;

    /// Makes one that is over at once.
    Interval(MessageSender sender, long millis) {
        this.sender = sender;
        this.millis = millis;
    }

    boolean isOver() {
        return sender.millis() >= dueMillis;
    }

    void restart() {
        dueMillis = sender.millis() + millis;
    }

    /// Begins it anew if it is over, and returns whether it was.
    boolean tryRestart() {
        boolean wasOver = isOver();
        if (wasOver) {
            restart();
        }
        return wasOver;
    }
}
