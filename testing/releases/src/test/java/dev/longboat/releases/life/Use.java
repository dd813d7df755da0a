package dev.longboat.releases.life;

import java.time.Instant;
import java.util.Optional;

/// Something that people do with a store: a row of the table. An object serves one life. Confined
/// to one thread at a time.
interface Use {
    /// Looks at what a round has written, and works on with it. It runs after each later event, and
    /// fails or fills in its cell.
    interface Check {
        Check NONE = (_, _) -> {};

        /// Runs it.
        ///
        /// @param pass how often it has run before; less than [Round#passes]
        void run(Cell cell, int pass) throws Exception;
    }

    /// What a use does in etcd while the live copy is down.
    interface Accident {
        Accident NONE = () -> (_, _) -> Check.NONE;

        /// Makes the changes that are meant, and returns the mistake that follows them.
        Mistake begin() throws Exception;
    }

    /// The end of an [Accident].
    interface Mistake {
        /// Makes it. The check runs once, when the copy is up again.
        ///
        /// @param before a time between the changes that are meant and the mistake
        /// @param isCompacted whether etcd will compact both before they are copied
        Check make(Instant before, boolean isCompacted) throws Exception;
    }

    String name();

    /// Sets options and starts companions, before the store's first start.
    default void prepare(Deployment store) throws Exception {}

    /// Does what is needed once, before any use works.
    default void begin(Deployment store) throws Exception {}

    /// Writes new data under keys that no other use or round has.
    Check work(Deployment store, Round round) throws Exception;

    /// Does what goes on elsewhere while the store is down or full.
    default Check workElsewhere(Deployment store, Round round) throws Exception {
        return Check.NONE;
    }

    /// Prepares work that must go on at the quota. The check runs once, while the store is full.
    default Check prepareForFull(Deployment store) throws Exception {
        return Check.NONE;
    }

    /// Prepares work in etcd during an outage of the live copy.
    default Accident prepareForOutage(Deployment store, Round round) throws Exception {
        return Accident.NONE;
    }

    /// Returns whether its data has damage now, which `health` must report.
    default boolean hasDamage(Deployment store) {
        return false;
    }

    /// Says why a store with this use cannot have an event.
    default Optional<Reason> excludes(Event event) {
        return Optional.empty();
    }
}
