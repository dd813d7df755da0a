package dev.longboat.console;

import dev.longboat.api.Condition;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.Limits;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Reads the transaction in the body of a request: an object with the lists `if`, `then` and
/// `else`, whose items are flat objects, and with a note. Whatever would be ignored is refused.
/// Confined to one thread.
final class TransactionBody {
    private static final List<String> LISTS = List.of("if", "then", "else");

    private static final List<String> CONDITION =
            List.of("key", "key_base64", "is", "exists", "revision", "version", "value", "value_base64");
    private static final List<String> PUT = List.of("op", "key", "key_base64", "value", "value_base64", "lease", "ttl");
    private static final List<String> DELETE = List.of("op", "key", "key_base64", "prefix", "prefix_base64", "all");
    private static final List<String> INCREMENT = List.of("op", "key", "key_base64", "by");
    private static final List<String> GET = List.of("op", "key", "key_base64");

    private final Question question;
    private final Map<String, List<Question>> lists = new HashMap<>();
    private final Map<String, String> note = new HashMap<>();
    private int steps;

    private TransactionBody(Question question) {
        this.question = question;
    }

    /// @throws RefusedException when the body is no transaction, or has too many steps
    static Transaction read(Question question) {
        return Json.object(question.request().body(), new TransactionBody(question)::transaction);
    }

    private Transaction transaction(JsonParser parser) {
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            if (LISTS.contains(name) && !lists.containsKey(name)) {
                lists.put(name, items(name, parser));
            } else if (Question.NOTE.contains(name) && !note.containsKey(name)) {
                JsonToken value = parser.nextToken();
                if (!value.isScalarValue()) {
                    throw Json.malformed("the field " + name + " must be a text");
                }
                note.put(name, value == JsonToken.VALUE_NULL ? "" : parser.getString());
            } else {
                throw Json.malformed(
                        "a transaction has the fields " + LISTS + " and " + Question.NOTE + ", each once; not " + name);
            }
        }
        Transaction transaction = new Transaction(
                        each("if", TransactionBody::condition),
                        each("then", TransactionBody::operation),
                        each("else", TransactionBody::operation))
                .noting(new Question(question.request(), note).note());
        return hasGet(transaction) ? transaction.keepingPrevious() : transaction;
    }

    /// Whether the answer to a transaction may have values.
    static boolean hasGet(Transaction transaction) {
        return transaction.then().stream().anyMatch(Operation.Get.class::isInstance)
                || transaction.otherwise().stream().anyMatch(Operation.Get.class::isInstance);
    }

    private List<Question> items(String name, JsonParser parser) {
        List<Question> items = new ArrayList<>();
        boolean isList = parser.nextToken() == JsonToken.START_ARRAY;
        while (isList && parser.nextToken() == JsonToken.START_OBJECT) {
            if (++steps > Limits.TRANSACTION_STEPS_MAX) {
                throw new RefusedException(
                        ErrorReason.TRANSACTION_TOO_LARGE,
                        "a transaction has at most " + Limits.TRANSACTION_STEPS_MAX + " conditions and operations",
                        "count_max",
                        Limits.TRANSACTION_STEPS_MAX);
            }
            items.add(new Question(question.request(), Json.fields(parser, false)));
        }
        if (parser.currentToken() != JsonToken.END_ARRAY) {
            throw Json.malformed(name + " must be a list of objects");
        }
        return items;
    }

    /// Translates the items of a list. A refusal names its item.
    private <T> List<T> each(String name, Function<Question, T> translation) {
        List<T> translated = new ArrayList<>();
        for (Question item : lists.getOrDefault(name, List.of())) {
            try {
                translated.add(translation.apply(item));
            } catch (RefusedException e) {
                throw new RefusedException(
                        e.failure().reason(),
                        name + "[" + translated.size() + "]: " + e.failure().message());
            }
        }
        return translated;
    }

    private static Condition condition(Question item) {
        item.checkNothingIsIgnored("a condition", CONDITION);
        Condition.Subject key = Condition.on(item.key());
        List<Condition> found = new ArrayList<>();
        if (item.text("exists").isPresent()) {
            found.add(item.flag("exists") ? key.exists() : key.isAbsent());
        }
        item.condition("revision").ifPresent(revision -> found.add(key.revision(relation(item), revision)));
        item.condition("version").ifPresent(version -> found.add(key.version(relation(item), version)));
        item.bytes("value").ifPresent(value -> found.add(key.value(relation(item), value)));
        Json.refuseIf(
                found.size() != 1 || (item.has("exists") && item.has("is")),
                "a condition has one of exists, revision, version and value; exists takes no is");
        return found.getFirst();
    }

    private static Condition.Is relation(Question item) {
        return switch (item.parameters().getOrDefault("is", "equal")) {
            case "equal" -> Condition.Is.EQUAL;
            case "not_equal" -> Condition.Is.NOT_EQUAL;
            case "less" -> Condition.Is.LESS;
            case "greater" -> Condition.Is.GREATER;
            default -> throw Json.malformed("is must be equal, not_equal, less or greater");
        };
    }

    private static Operation operation(Question item) {
        return switch (item.text("op").orElse("")) {
            case "put" -> {
                item.checkNothingIsIgnored("a put", PUT);
                yield ValueCalls.putOf(item, item.value());
            }
            case "increment" -> {
                item.checkNothingIsIgnored("an increment", INCREMENT);
                Json.refuseIf(item.isEmpty("by"), "by is empty; give a number, or leave it out to add 1");
                yield new Operation.Increment(item.key(), item.number("by", 1, Long.MIN_VALUE, Long.MAX_VALUE));
            }
            case "delete" -> {
                item.checkNothingIsIgnored("a delete", DELETE);
                item.requireNamedKeys();
                yield new Operation.Delete(item.keys());
            }
            case "get" -> {
                item.checkNothingIsIgnored("a get", GET);
                yield Operation.get(item.key());
            }
            default -> throw Json.malformed("op must be put, increment, delete or get");
        };
    }
}
