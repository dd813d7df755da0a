package dev.longboat.kube;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Something that was done to an object. A deletion is one change, at the revision at which it
/// began; the [ChangeScan] adds how it went on. Confined to one thread.
public final class Change {
    /// What was done.
    public enum Type {
        MADE,
        EDITED,
        DELETED,
        /// It was deleted, and another object has taken its name.
        REPLACED,
        /// Its deletion has begun and not ended.
        TERMINATING,
        /// It came back after a deletion, with its UID.
        RESTORED
    }

    /// What a write has changed, and who made it.
    ///
    /// @param fields the paths as people read them, down into lists
    record Detail(List<List<String>> paths, List<String> fields, String manager) {
        static final Detail NONE = new Detail(List.of(), List.of(), "");
    }

    /// The paths that controllers have written, and the last version that they wrote.
    record ControllerWrites(Set<List<String>> paths, Candidate last) {
        ControllerWrites then(ControllerWrites later) {
            return new ControllerWrites(
                    Stream.concat(paths.stream(), later.paths.stream()).collect(Collectors.toSet()), later.last);
        }
    }

    private final ObjectKey key;
    private final long revision;
    private final Instant time;

    Type type;
    Detail detail = Detail.NONE;

    /// The version before the change, unless there was none or it is out of reach.
    Optional<Candidate> before = Optional.empty();

    /// The version that an edit wrote, or the last one of an object that is being deleted.
    Optional<Candidate> after = Optional.empty();

    /// Whether it is the everyday work of a controller, which is not listed.
    boolean isRoutine;

    boolean isSelected;

    /// Whether it is one of a series that goes on and on.
    boolean isSteady;

    /// Names the long series of less similar deletions that it belongs to, if it is not steady.
    Optional<String> looseSeries = Optional.empty();

    Provenance provenance = Provenance.UNKNOWN;

    /// The gap of which it is a net result. Its time, order and author are then unknown.
    Optional<CopyGap> gap = Optional.empty();

    /// What controllers have written after an edit, and before the object's next change.
    Optional<ControllerWrites> followUp = Optional.empty();

    /// The revision at which a deleted object left the store.
    long goneRevision = Long.MAX_VALUE;

    /// The change that has brought a deleted object back.
    Optional<Change> comeback = Optional.empty();

    /// The deletion of the namespace, definition or owner that took this object with it.
    Optional<Change> cause = Optional.empty();

    Change(ObjectKey key, Type type, Version version) {
        this.key = key;
        this.type = type;
        this.revision = version.revision();
        this.time = Instant.ofEpochMilli(version.stampMs());
    }

    public ObjectKey key() {
        return key;
    }

    public Type type() {
        return type;
    }

    public long revision() {
        return revision;
    }

    public Instant time() {
        return time;
    }

    /// The fields that an edit has changed; none if the object cannot be read.
    public List<String> fields() {
        return detail.fields();
    }

    /// The field manager; empty if Kubernetes has recorded none, as for every deletion.
    public String manager() {
        return detail.manager();
    }

    /// The revision of the version before the change, if that is known.
    public Optional<Long> previousRevision() {
        return before.map(Candidate::revision);
    }

    /// Whether it is a deletion that has not been taken back.
    public boolean isLoss() {
        return isDeletion() && comeback.isEmpty();
    }

    boolean isDeletion() {
        return type == Type.DELETED || type == Type.REPLACED || type == Type.TERMINATING;
    }

    /// Returns this change, its cause, the cause of that, and so on.
    Stream<Change> withCauses() {
        return Stream.iterate(Optional.of(this), Optional::isPresent, each -> each.flatMap(it -> it.cause))
                .flatMap(Optional::stream);
    }

    /// Returns the change that has set this one off, which may be itself.
    Change origin() {
        return withCauses().toList().getLast();
    }

    /// Changes with the same actor can be one burst. Edits without a field manager are told apart
    /// by their fields, or by their kind if they cannot be read.
    String actor() {
        if (isDeletion()) {
            return "deletion";
        }
        return manager().isEmpty()
                ? type + " " + ((type == Type.EDITED && fields().isEmpty()) ? key.folder() : detail.paths())
                : "write by " + manager().toLowerCase(Locale.ROOT);
    }
}
