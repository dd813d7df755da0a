package dev.longboat.cli.output;

import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.Note;
import dev.longboat.api.PrefixHorizon;
import dev.longboat.api.Value;
import dev.longboat.api.WatchEvent;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;

/// Writes answers to standard output in one of the formats. Confined to the main thread.
public sealed interface Report permits TableReport, JsonReport, CsvReport, RawReport, ClassicReport {
    /// Reports that a value was stored.
    void written(KeyVersion version) throws IOException;

    /// Writes a key that was found.
    void found(KeyValue pair) throws IOException;

    /// Reports that a key was not found. Most formats write nothing, because the exit code says it.
    default void missing(Key key) throws IOException {}

    /// Reports which of the keys were deleted. Both lists are in the order in which the keys were
    /// named.
    void deleted(List<Key> asked, List<Key> deleted) throws IOException;

    /// Begins a list of pairs.
    default Rows rows(boolean keysOnly) throws IOException {
        return rows(keysOnly, Detail.PLAIN);
    }

    /// Begins a list of pairs.
    ///
    /// @param detail what the list says about each version; JSON always says everything
    Rows rows(boolean keysOnly, Detail detail) throws IOException;

    /// Returns the length above which a row does not show a value, so that it need not be fetched.
    default int valueBytesMax() {
        return Integer.MAX_VALUE;
    }

    /// Returns a pair with its value, if the server has left that out. Fetching it before the row
    /// begins leaves no half row if that fails.
    default KeyValue complete(KeyValue pair) {
        return pair.value().isLoaded()
                ? pair
                : new KeyValue(pair.version(), Value.wrap(pair.value().bytes()));
    }

    /// Writes the number of keys.
    void count(long keys) throws IOException;

    /// Writes the server's version and statistics.
    default void stat(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits, ZoneId zone)
            throws IOException {
        facts(StatFields.of(stat, rules, waits, zone));
    }

    /// Writes the result of an administrative verb.
    void facts(Facts facts) throws IOException;

    /// Writes a table.
    default void records(Records records) throws IOException {
        records(new Facts(), records);
    }

    /// Writes a table and the facts about the whole of it.
    ///
    /// @param head the facts; if there are none, only the table is written
    void records(Facts head, Records records) throws IOException;

    /// The same with a second table, which is left out by formats that have room for only one.
    default void records(Facts head, Records records, Records second) throws IOException {
        records(head, records);
    }

    /// Writes more rows of a table that grows for as long as the user looks at it. Programs get a
    /// line for each row.
    default void more(Records records) throws IOException {
        records(records);
    }

    /// Writes the next rows of a table that may be too long for memory. Unlike [#more], it ends, so
    /// programs get one document.
    ///
    /// @param isLast whether no page follows
    default void page(Records records, boolean isLast) throws IOException {
        more(records);
    }

    /// Writes a change that a watch has reported.
    void change(WatchEvent event, boolean keysOnly) throws IOException;

    /// A list of pairs, which are written while they arrive.
    interface Rows {
        /// Writes the next pair.
        default void row(KeyValue pair) throws IOException {
            row(pair, Note.NONE);
        }

        /// Writes a version of a key's history, with the note of its change.
        void row(KeyValue pair, Note note) throws IOException;

        /// Writes a delete. Only a key's history has them.
        default void ended(KeyEvent.Deleted ended, Note note) throws IOException {}

        /// Ends the list.
        default void end() throws IOException {}
    }
}
