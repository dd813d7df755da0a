package dev.longboat.etcdproto.internal.connection;

/// A copy from or to an etcd cannot begin, or cannot go on. The sentence says why, and what to do.
/// Immutable.
public sealed class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// What went wrong, as far as a caller can act on it.
    public enum Kind {
        USAGE,
        REFUSED,
        UNAVAILABLE,
        NOT_PERMITTED,
        EXHAUSTED
    }

    private final Kind kind;
    private final transient Sentence sentence;

    public EtcdException(Kind kind, Sentence sentence) {
        super(sentence.toString());
        this.kind = kind;
        this.sentence = sentence;
    }

    public static EtcdException refused(Sentence sentence) {
        return new EtcdException(Kind.REFUSED, sentence);
    }

    /// Sets the thread's interrupt flag again, and returns the failure that ends the work.
    public static EtcdException interrupted() {
        Thread.currentThread().interrupt();
        return new EtcdException(Kind.UNAVAILABLE, Sentence.of("the copy was interrupted"));
    }

    public Kind kind() {
        return kind;
    }

    public Sentence sentence() {
        return sentence;
    }

    /// Whether etcd has answered with this text. Its errors have no other identity.
    public boolean says(String text) {
        return sentence.toString().contains(text);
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
                    Kind.EXHAUSTED,
                    Sentence.of("etcd at %s was compacted during the import; stop its writers first", address));
        }
    }

    /// The copy and etcd no longer have the same history, so a person must decide. Immutable.
    public static final class Diverged extends EtcdException {
        private static final long serialVersionUID = 1L;

        public Diverged(Sentence sentence) {
            super(Kind.REFUSED, sentence);
        }
    }

    /// The lock or the checkpoint of a copy is not as this process left it. Immutable.
    public static final class Fenced extends EtcdException {
        private static final long serialVersionUID = 1L;

        public Fenced() {
            super(Kind.REFUSED, Sentence.of("another import has taken over the copy"));
        }
    }
}
