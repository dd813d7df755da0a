package dev.longboat.formats;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Reads the pairs of a text in UTF-8, or in UTF-16 with a byte order mark. Immutable.
///
/// Pairs are handed on while the text is read. So a caller that wants all or nothing keeps them
/// until [#read] has returned, and checks them with [DistinctKeys].
///
/// @param format  empty if the name or the content shall tell it
/// @param prefix  is put before each key; it is read from its position to its limit
/// @param columns of a table: the names of the columns of keys and of values, or their numbers from
///     1 if there is no header; empty for the usual names
public record PairReader(Optional<Format> format, ByteBuffer prefix, List<String> columns) {
    public PairReader {
        columns = List.copyOf(columns);
        if (!columns.isEmpty() && columns.size() != 2) {
            throw new IllegalArgumentException("a table has one column of keys and one of values: " + columns);
        }
    }

    /// How a text was read.
    ///
    /// @param format       is never [Format#JSON], but the format that this has turned out to be
    /// @param linesSkipped the lines with text above the header of a table
    public record Summary(Format format, int linesSkipped) {}

    /// Reads a stream to its end, and leaves it open.
    ///
    /// @param name the name of the file, for its extension; may be empty
    /// @throws FormatException at the first problem
    public Summary read(InputStream in, String name, PairSink sink) throws IOException {
        Optional<Format> named =
                format.isPresent() ? format : columns.isEmpty() ? Format.ofName(name) : Optional.of(Format.CSV);
        byte[] before = new byte[prefix.remaining()];
        prefix.duplicate().get(before);
        Input input = new Input(unlessSnapshot(in), before, sink);
        Format told = named.isPresent() ? named.get() : Format.ofContent(input.head());
        Format found = told == Format.JSON ? JsonPairs.formatOf(input.head()) : told;
        int linesSkipped = 0;
        switch (found) {
            case ENV -> EnvPairs.read(input);
            case PROPERTIES -> PropertiesPairs.read(input);
            case CSV -> linesSkipped = CsvPairs.read(input, columns);
            case YAML -> YamlPairs.read(input);
            case JSON, JSON_TREE, NDJSON, CONSUL, ETCD -> JsonPairs.read(input, found);
        }
        return new Summary(found, linesSkipped);
    }

    /// Refuses a file of bbolt, whose first page has a header of 16 bytes and then a magic number.
    private static InputStream unlessSnapshot(InputStream in) throws IOException {
        byte[] first = in.readNBytes(20);
        if (HexFormat.of().formatHex(first).matches("0{16}.{16}edda0ced")) {
            throw new FormatException(0, Problem.ETCD_SNAPSHOT);
        }
        PushbackInputStream whole = new PushbackInputStream(in, first.length + 1);
        whole.unread(first);
        return whole;
    }
}
