package dev.longboat.releases.life;

/// Something that happens to a store: a column of the table. It does what the manual tells an
/// operator, and notes in the [Fate] what the uses have lost by right. Immutable.
interface Event {
    /// Lets all uses work in the middle of an event.
    interface Workload {
        Round work() throws Exception;

        /// See [Use#workElsewhere].
        void workElsewhere() throws Exception;

        /// Calls [Use#prepareForFull], and returns what runs those checks.
        Runnable prepareForFull();

        /// Calls [Use#prepareForOutage], and returns the accidents of all uses as one. Its check
        /// fills in their cells, and ignores the cell that it is given.
        Use.Accident prepareForOutage();
    }

    String name();

    /// Sets options before the store's first start.
    default void prepare(Deployment store) throws Exception {}

    /// Returns whether it can happen next.
    default boolean fits(Deployment store) {
        return true;
    }

    /// Takes a store that serves, and leaves one that serves.
    void happen(Deployment store, Workload uses) throws Exception;
}
