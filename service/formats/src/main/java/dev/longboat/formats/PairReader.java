package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the pairs of a text. Immutable.
///
/// Pairs are handed on while the text is read. So a caller that wants all or nothing keeps them
/// until [#read] has returned, and checks them with [DistinctKeys].
///
/// @param format  empty if the name or the content shall tell it
/// @param prefix  is put before each key; it is read from its position to its limit
/// @param columns of a table: the names of the columns of keys and of values, or their numbers from
///     1 if there is no header; empty for the usual names. Of JSON records: two fields
public record PairReader(Optional<Format> format, ByteBuffer prefix, List<String> columns, ReadOptions options) {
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
    public record Summary(Format format, int linesSkipped, List<Warning> warnings) {}

    /// Reads a stream to its end, and leaves it open.
    ///
    /// @param name the name of the file, for its extension; may be empty
    /// @throws FormatException at the first problem
    public Summary read(InputStream in, String name, PairSink sink) throws IOException {
        Optional<Format> named =
                format.isPresent() ? format : Format.ofName(name).filter(_ -> columns.isEmpty());
        List<Warning> warnings = new ArrayList<>();
        Decoding decoding = Decoding.of(in, options.encoding(), named.equals(Optional.of(Format.PROPERTIES)));
        if (options.encoding().isEmpty() && !decoding.encoding().equals(UTF_8)) {
            warnings.add(Warning.Kind.LATIN_1.with());
        }
        byte[] before = new byte[prefix.remaining()];
        prefix.duplicate().get(before);
        Input input = new Input(decoding, options, new Documents(before, options, sink));
        Format found = named.isPresent() ? named.get() : guess(input);
        if (found == Format.JSON) {
            found = columns.isEmpty() ? JsonShape.formatOf(input.head(), warnings) : Format.NDJSON;
        }
        boolean isGuessed = named.isEmpty() && !input.head().startsWith(FormatGuess.PROPERTIES_MARK);
        int linesSkipped = 0;
        switch (found) {
            case ENV -> EnvPairs.read(input, isGuessed);
            case PROPERTIES -> new PropertiesPairs(input, isGuessed).read();
            case INI -> IniPairs.read(input, isGuessed);
            case TOML -> TomlPairs.read(input);
            case CSV -> linesSkipped = CsvPairs.read(input, columns);
            case YAML -> YamlPairs.read(input);
            case JSON, JSON_TREE, NDJSON, CONSUL, ETCD ->
                JsonPairs.read(input, found, found == Format.NDJSON ? columns : List.of());
        }
        input.warn(warnings);
        input.documents().finish(warnings);
        if (isGuessed) {
            RivalFormats.check(input, found, warnings);
        }
        return new Summary(found, linesSkipped, List.copyOf(warnings));
    }

    private Format guess(Input input) throws FormatException {
        if (columns.isEmpty()) {
            return FormatGuess.of(input);
        }
        return JsonShape.hasFields(input.head()) ? Format.NDJSON : Format.CSV;
    }
}
