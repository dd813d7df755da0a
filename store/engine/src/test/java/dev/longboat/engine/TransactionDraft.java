package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Condition;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.NewValue;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.testkit.ScriptCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/// A transaction that a script writes line by line. A nested transaction begins after `then` or
/// `else`, and ends at `end`:
///
///     if a value = one
///     then put a two
///     then begin
///       if b exists
///       then delete b
///     end
///     else read a
///
/// The operations are `put KEY VALUE`, `delete KEYS`, `purge KEYS`, `erase KEY @N`, `trim KEYS
/// keep=N`, `trim KEYS @N`, `read KEYS [limit=N]` and `count KEYS`. `KEYS` is one key, or `a*` for
/// all keys that begin with `a`.
///
/// Confined to the test's thread.
final class TransactionDraft {
    /// The part of a transaction that has been written so far.
    ///
    /// @param place the list of operations in the outer transaction to which it belongs
    private record Part(
            List<Operation> place, List<Condition> conditions, List<Operation> then, List<Operation> otherwise) {
        static Part in(List<Operation> place) {
            return new Part(place, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }

        Transaction transaction() {
            return new Transaction(conditions, then, otherwise, true, "");
        }
    }

    /// The transactions in progress, the innermost first.
    private final Deque<Part> parts = new ArrayDeque<>(List.of(Part.in(List.of())));

    /// Adds a line of the script.
    void add(ScriptCommand line) {
        Part part = parts.getFirst();
        switch (line.name()) {
            case "if" -> part.conditions().add(condition(line));
            case "then" -> add(line, part.then());
            case "else" -> add(line, part.otherwise());
            case "end" -> {
                parts.pop();
                part.place().add(new Operation.Nested(part.transaction()));
            }
            default -> throw line.unknown();
        }
    }

    private void add(ScriptCommand line, List<Operation> side) {
        if (line.word(0).equals("begin")) {
            parts.push(Part.in(side));
        } else {
            List<String> words = line.words();
            side.add(operation(
                    new ScriptCommand(line.line(), words.getFirst(), words.subList(1, words.size()), line.options())));
        }
    }

    /// Returns the transaction, and begins the next one.
    Transaction take() {
        Transaction whole = parts.pop().transaction();
        parts.push(Part.in(List.of()));
        return whole;
    }

    static Operation operation(ScriptCommand line) {
        String first = line.word(0);
        return switch (line.name()) {
            case "put" ->
                new Operation.Put(Key.of(first), NewValue.of(line.word(1).getBytes(UTF_8)));
            case "delete" -> new Operation.Delete(keys(first));
            case "purge" -> new Operation.Purge(keys(first));
            case "read" -> new Operation.Range(keys(first), (int) line.number("limit", 0));
            case "count" -> new Operation.Count(keys(first));
            case "erase" ->
                new Operation.Erase(Key.of(first), StoreScript.revision(line).orElseThrow());
            case "trim" ->
                StoreScript.revision(line)
                        .<Operation>map(revision -> new Operation.TrimBefore(keys(first), revision))
                        .orElseGet(() -> new Operation.Trim(keys(first), (int) line.number("keep", 0)));
            default -> throw line.unknown();
        };
    }

    /// Returns the range of a word: `a` is one key, and `a*` stands for all keys that begin with
    /// `a`.
    static KeyRange keys(String word) {
        if (word.equals("*")) {
            return KeyRange.all();
        }
        return word.endsWith("*")
                ? KeyRange.prefix(word.substring(0, word.length() - 1).getBytes(UTF_8))
                : KeyRange.only(Key.of(word));
    }

    /// Reads a condition: `if KEYS exists`, `if KEYS absent`, or `if KEYS FIELD RELATION OPERAND`.
    private static Condition condition(ScriptCommand line) {
        KeyRange keys = keys(line.word(0));
        String field = line.word(1);
        return switch (field) {
            case "exists" -> new Condition.Numeric(keys, Condition.Field.VERSION, Condition.Is.GREATER, 0);
            case "absent" -> new Condition.Numeric(keys, Condition.Field.VERSION, Condition.Is.EQUAL, 0);
            case "value" ->
                new Condition.Content(keys, relation(line), line.word(3).getBytes(UTF_8));
            case "author" -> new Condition.WrittenBy(keys, relation(line), line.word(3));
            default ->
                new Condition.Numeric(
                        keys,
                        Condition.Field.valueOf(field.toUpperCase(Locale.ROOT)),
                        relation(line),
                        Long.parseLong(line.word(3)));
        };
    }

    private static Condition.Is relation(ScriptCommand line) {
        return switch (line.word(2)) {
            case "=" -> Condition.Is.EQUAL;
            case "!=" -> Condition.Is.NOT_EQUAL;
            case ">" -> Condition.Is.GREATER;
            case "<" -> Condition.Is.LESS;
            default -> throw line.unknown();
        };
    }
}
