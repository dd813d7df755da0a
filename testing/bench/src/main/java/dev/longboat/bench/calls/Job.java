package dev.longboat.bench.calls;

import java.util.Locale;

/// What each caller does again and again. A job whose call takes many keys counts the keys.
/// Immutable.
enum Job {
    GET(Keys.LOADED),
    /// Reads at a revision.
    GET_PAST(Keys.LOADED),
    /// Reads from a map's cache.
    GET_CACHED(Keys.LOADED),
    /// Reads a folder of [Input#FOLDER] keys with their values.
    LIST(Keys.LOADED),
    COUNT(Keys.LOADED),
    HISTORY(Keys.LOADED),
    /// Reads the newest changes of a folder.
    LOG(Keys.LOADED),
    /// Compares a folder with what it was before it was loaded.
    DIFF(Keys.LOADED),
    SET(Keys.WRITTEN),
    SET_TTL(Keys.WRITTEN),
    /// Stores a value and returns the old one.
    PUT(Keys.WRITTEN),
    /// Stores a new key.
    PUT_IF_ABSENT(Keys.WRITTEN),
    /// Stores a key and deletes it.
    DELETE(Keys.WRITTEN),
    /// Stores a folder at once.
    PUT_ALL(Keys.WRITTEN),
    /// Stores the caller's own folder, and replaces each value by a function of it.
    REPLACE_ALL(Keys.WRITTEN),
    /// Stores the caller's own key, and waits for the event of a watch.
    WATCH(Keys.WRITTEN),
    /// Stores the caller's own key with a message, and takes that change back.
    UNDO(Keys.WRITTEN),
    /// Stores the caller's own key, and reverts it to the revision before.
    REVERT(Keys.WRITTEN),
    QUEUE_ADD(Keys.WRITTEN),
    /// Works a backlog off, with a worker for each caller. It ends when the queue is empty.
    QUEUE_WORK(Keys.WRITTEN),
    /// Stores a new key, and takes the first one.
    TAKE_FIRST(Keys.WRITTEN),
    /// Adds to the caller's own counter.
    INCREMENT(Keys.WITHOUT_VALUES),
    /// Adds to one counter.
    INCREMENT_ONE(Keys.WITHOUT_VALUES),
    /// The same, with a connection for each caller, as in separate processes.
    INCREMENT_APART(Keys.WITHOUT_VALUES),
    /// Moves an amount between two of [Input#FOLDER] accounts, in a transaction.
    TRANSFER(Keys.WITHOUT_VALUES),
    /// Grants a lease and revokes it.
    LEASE(Keys.WITHOUT_VALUES),
    /// Takes and releases the caller's own lock.
    LOCK(Keys.WITHOUT_VALUES),
    /// Takes and releases one lock.
    LOCK_ONE(Keys.WITHOUT_VALUES);

    /// On which keys a job works. Immutable.
    enum Keys {
        /// Those that were loaded for all readers.
        LOADED,
        /// Its own, with values of the length that is measured.
        WRITTEN,
        /// Its own, so that the length of values means nothing to it.
        WITHOUT_VALUES
    }

    private final Keys keys;

    Job(Keys keys) {
        this.keys = keys;
    }

    Keys keys() {
        return keys;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
