package dev.longboat.formats;

import java.io.IOException;
import java.util.Optional;

/// Passes on the pairs of a file whose time is not up. Confined to one thread.
public final class UnexpiredPairs implements PairSink {
    private final PairSink sink;
    private final long nowMillis;
    private final boolean makesPermanent;
    private long expired;

    /// @param makesPermanent whether all pairs are passed on, without their expiry
    public UnexpiredPairs(PairSink sink, long nowMillis, boolean makesPermanent) {
        this.sink = sink;
        this.nowMillis = nowMillis;
        this.makesPermanent = makesPermanent;
    }

    /// @throws FormatException if the pair has a lease whose end the file does not tell
    @Override
    public void accept(Pair pair) throws IOException {
        if (makesPermanent || pair.expiresMillis() == Pair.PERMANENT) {
            sink.accept(pair.until(Pair.PERMANENT));
        } else if (pair.expiresMillis() == Pair.EXPIRY_UNKNOWN) {
            throw new FormatException(pair.line(), Problem.LEASE_WITHOUT_END, FormatException.shown(pair.key()));
        } else if (pair.expiresMillis() > nowMillis) {
            sink.accept(pair);
        } else {
            expired++;
        }
    }

    /// Tells how many pairs were left out, if any.
    public Optional<Warning> warning() {
        return expired == 0 ? Optional.empty() : Optional.of(Warning.Kind.EXPIRED.with(expired));
    }
}
