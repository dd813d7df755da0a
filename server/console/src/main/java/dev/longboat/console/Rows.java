package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.longboat.api.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.util.RawValue;

/// A list in a document. Its rows become JSON one by one, and it ends when they are too long
/// together. Otherwise a few hundred long keys, each of whose bytes may take six in JSON, would
/// make an answer for which the server has no memory. Confined to one thread.
final class Rows {
    /// How long the main list of an answer may be. With everything else, the answer then takes no
    /// more than [dev.longboat.web.Turns#ANSWER_BYTES_MAX].
    private static final int BYTES_MAX = 3 << 20;

    /// How long a list may be that names some keys beside the main one.
    private static final int NAMES_BYTES_MAX = 512 << 10;

    private final List<RawValue> rows = new ArrayList<>();
    private int bytesLeft;

    private Rows(int bytesMax) {
        this.bytesLeft = bytesMax;
    }

    /// Returns the main list of an answer, which has no rows yet.
    static Rows main() {
        return new Rows(BYTES_MAX);
    }

    /// Returns the main list of an answer, or its first rows if they are too long.
    static Rows main(Stream<?> rows) {
        return first(rows, BYTES_MAX);
    }

    /// Returns the names of some keys, or of the first ones if they are too long.
    static Rows names(List<Key> keys) {
        return beside(keys.stream().map(KeyName::of));
    }

    /// Returns one of several lists of an answer, or its first rows if they are too long.
    static Rows beside(Stream<?> rows) {
        return first(rows, NAMES_BYTES_MAX);
    }

    /// Like [#beside], for a list that an answer has in addition to a main one and one of names.
    static Rows few(Stream<?> rows) {
        return first(rows, NAMES_BYTES_MAX / 2);
    }

    private static Rows first(Stream<?> rows, int bytesMax) {
        Rows list = new Rows(bytesMax);
        boolean _ = rows.allMatch(list::add);
        return list;
    }

    /// Adds a row.
    ///
    /// @return false if there was no room for it. Then the list has to end
    boolean add(Object row) {
        byte[] json = Json.bytes(row);
        if (json.length > bytesLeft) {
            return false;
        }
        append(json);
        return true;
    }

    /// Adds a row that must be there, even if there is no room.
    void end(Object row) {
        append(Json.bytes(row));
    }

    private void append(byte[] json) {
        bytesLeft -= json.length;
        rows.add(new RawValue(new String(json, UTF_8)));
    }

    int size() {
        return rows.size();
    }

    @JsonValue
    List<RawValue> json() {
        return List.copyOf(rows);
    }
}
