package dev.longboat.raft;

/// Says when to repeat a request that has a long reply. Each repetition brings the reply once more,
/// so at a fixed interval the copies would fill a link that needs longer than that for one. As in
/// TCP, the timeout doubles with each repetition, and follows only those round trips that had none
/// (Karn's algorithm). Confined to the store-journal thread.
final class RetransmissionTimer {
    private long timeoutMillis = MessageSender.HEARTBEAT_MILLIS;
    private long sentMillis;
    private boolean isRepeated;

    /// @param nowMillis when the first request is sent
    RetransmissionTimer(long nowMillis) {
        this.sentMillis = nowMillis;
    }

    /// Notes that the reply has come, and the next request is sent.
    void advance(long nowMillis) {
        if (!isRepeated) {
            // One short reply says little about the next.
            timeoutMillis = doubled(Math.max(nowMillis - sentMillis, timeoutMillis / 4));
        }
        isRepeated = false;
        sentMillis = nowMillis;
    }

    /// Notes that a copy of an earlier reply has come, behind which the awaited one had to wait.
    void restart(long nowMillis) {
        sentMillis = nowMillis;
    }

    /// Returns whether the request is overdue. If so, the caller must send it again.
    boolean tryRepeat(long nowMillis) {
        if (nowMillis - sentMillis < timeoutMillis) {
            return false;
        }
        timeoutMillis = doubled(timeoutMillis);
        isRepeated = true;
        sentMillis = nowMillis;
        return true;
    }

    private static long doubled(long millis) {
        return Math.clamp(2 * millis, MessageSender.HEARTBEAT_MILLIS, MessageSender.PATIENCE_MILLIS * 3 / 4);
    }
}
