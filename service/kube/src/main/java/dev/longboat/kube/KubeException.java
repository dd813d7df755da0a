package dev.longboat.kube;

/// Thrown when a request about an object cannot be carried out.
public final class KubeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Notice notice;

    public KubeException(Notice notice) {
        super(notice.toString());
        this.notice = notice;
    }

    /// Says why.
    public Notice notice() {
        return notice;
    }
}
