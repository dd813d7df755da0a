package dev.longboat.cli.verbs.etcd.connection;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.ExitCode;

/// A copy from or to an etcd cannot begin, or cannot go on. The phrase says why, and what to do.
/// Immutable.
public sealed class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final transient Phrase phrase;

    public EtcdException(ExitCode code, Phrase phrase) {
        super(phrase.toString());
        this.code = code;
        this.phrase = phrase;
    }

    public static EtcdException refused(Phrase phrase) {
        return new EtcdException(ExitCode.REFUSED, phrase);
    }

    /// Sets the thread's interrupt flag again, and returns the failure that ends the work.
    public static EtcdException interrupted() {
        Thread.currentThread().interrupt();
        return new EtcdException(ExitCode.UNAVAILABLE, Phrase.of("the copy was interrupted"));
    }

    public ExitCode code() {
        return code;
    }

    public Phrase phrase() {
        return phrase;
    }

    /// Whether etcd has answered with this text. Its errors have no other identity.
    public boolean says(String text) {
        return phrase.toString().contains(text);
    }

    /// Whether a request had more bytes or operations than etcd takes.
    public boolean isTooLarge() {
        return says("request is too large") || says("larger than max") || says("too many operations");
    }

    /// etcd no longer has the revision that was asked for. Immutable.
    public static final class Compacted extends EtcdException {
        private static final long serialVersionUID = 1L;

        public Compacted(String address) {
            super(
                    ExitCode.EXHAUSTED,
                    Phrase.of("etcd at %s was compacted during the import; stop its writers first", address));
        }
    }

    /// The [ImportLock] or the [Checkpoint] is not as this process left it. Immutable.
    public static final class Fenced extends EtcdException {
        private static final long serialVersionUID = 1L;

        public Fenced() {
            super(ExitCode.REFUSED, Phrase.of("another import has taken over the copy"));
        }
    }
}
