package dev.longboat.api;

/// Says which version of each key a read sees: the newest one up to a revision and within a bound.
/// Immutable.
///
/// @param revision the revision to look back to; 0 for the newest one
/// @param bound a further limit, on the ordinals or the stamps of each key
/// @param skipsForgotten whether a key counts as absent if a trim has removed its version. A list
///     then also leaves out the keys whose version the retention has removed. Otherwise it fails
public record View(long revision, Bound bound, boolean skipsForgotten) {
    /// The newest version of each key.
    public static final View NEWEST = new View(0, new Unbounded());

    public View {
        if (revision < 0) {
            throw InvalidRequestException.outOfRange("the revision " + revision + " is negative");
        }
    }

    /// Creates a view whose lists are complete, or fail.
    public View(long revision, Bound bound) {
        this(revision, bound, false);
    }

    /// Returns this view, for lists that may lack the keys whose version is forgotten.
    public View skippingForgotten() {
        return new View(revision, bound, true);
    }

    /// Whether it sees what [#NEWEST] sees.
    public boolean isNewest() {
        return revision == 0 && bound instanceof Unbounded;
    }

    /// Returns a view of the versions that were the newest at this revision; 0 stands for now.
    public static View at(long revision) {
        return new View(revision, new Unbounded());
    }

    /// Returns this view, limited to versions whose ordinal is at most this one.
    public View ordinalMax(long ordinal) {
        return within(new OrdinalMax(ordinal));
    }

    /// Returns this view, limited to versions whose stamp, in milliseconds since 1970, is at most
    /// this one.
    public View stampMax(long stampMs) {
        return within(new StampMax(stampMs));
    }

    /// Returns this view at another revision.
    public View withRevision(long other) {
        return new View(other, bound, skipsForgotten);
    }

    /// Returns this view with another bound.
    public View within(Bound limit) {
        return new View(revision, limit, skipsForgotten);
    }

    /// A limit on the ordinals or the stamps, which count separately for each key.
    public sealed interface Bound {}

    /// No limit.
    public record Unbounded() implements Bound {}

    /// Only versions whose ordinal is at most this one.
    public record OrdinalMax(long ordinal) implements Bound {}

    /// Only versions whose stamp, in milliseconds since 1970, is at most this one.
    public record StampMax(long stampMs) implements Bound {}
}
