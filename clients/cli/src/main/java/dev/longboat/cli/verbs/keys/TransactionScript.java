package dev.longboat.cli.verbs.keys;

import dev.longboat.api.Condition;
import dev.longboat.api.Condition.Is;
import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.Lifetime;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.TimeoutConverter;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.shell.PipedLines;
import dev.longboat.cli.shell.ShellParser;
import dev.longboat.cli.verbs.options.KeyChoice;
import dev.longboat.cli.verbs.options.LifetimeOptions;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jline.reader.EOFError;

/// Builds a transaction from the lines that [TxnVerb] describes. Confined to the main thread.
final class TransactionScript {
    private final Call call;
    private final List<Condition> conditions = new ArrayList<>();
    private final List<Operation> then = new ArrayList<>();
    private final List<Operation> otherwise = new ArrayList<>();

    TransactionScript(Call call) {
        this.call = call;
    }

    boolean isEmpty() {
        return conditions.isEmpty() && then.isEmpty() && otherwise.isEmpty();
    }

    Transaction transaction() {
        return new Transaction(conditions, then, otherwise);
    }

    /// Adds all lines of a file or a pipe, and closes it.
    void read(TextReader in) throws IOException {
        try (PipedLines lines = new PipedLines(in)) {
            for (List<String> words = lines.next(); words != null; words = lines.next()) {
                try {
                    take(words);
                } catch (UsageException e) {
                    throw e.at(lines.place());
                }
            }
        }
    }

    /// Adds arguments, each of which is a line or several lines.
    void read(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            Phrase place = Phrase.of("line %d", i + 1);
            try {
                ShellParser.linesOfArgument(lines.get(i)).forEach(this::take);
            } catch (EOFError _) {
                throw new UsageException("a quote is never closed").at(place);
            } catch (UsageException e) {
                throw e.at(place);
            }
        }
    }

    private void take(List<String> words) {
        if (words.isEmpty()) {
            return;
        }
        List<String> rest = words.subList(1, words.size());
        switch (keyword(words.getFirst())) {
            case "if" -> conditions.add(condition(rest));
            case "then" -> then.add(operation(words));
            case "else" -> otherwise.add(operation(words));
            default -> throw new UsageException("a line begins with if, then or else, not with '%s'", words.getFirst());
        }
    }

    private Condition condition(List<String> words) {
        if (words.size() == 2 && words.getLast().equalsIgnoreCase("exists")) {
            return subject(words).exists();
        }
        if (words.size() == 2 && words.getLast().equalsIgnoreCase("absent")) {
            return subject(words).isAbsent();
        }
        if (words.size() != 4) {
            throw notUnderstood("if", words);
        }
        Is is = switch (words.get(2)) {
            case "=" -> Is.EQUAL;
            case "!=" -> Is.NOT_EQUAL;
            case "<" -> Is.LESS;
            case ">" -> Is.GREATER;
            default -> throw new UsageException("compare by =, !=, < or >, not by '%s'", words.get(2));
        };
        String operand = words.get(3);
        return switch (keyword(words.get(1))) {
            case "version" -> subject(words).version(is, operand(operand));
            case "revision" -> subject(words).revision(is, operand(operand));
            case "created" -> subject(words).createRevision(is, operand(operand));
            case "ordinal" -> subject(words).ordinal(is, operand(operand));
            case "lease" -> subject(words).lease(is, operand(operand));
            case "author" -> subject(words).author(is, operand);
            case "value" -> subject(words).value(is, call.value(operand));
            default -> throw notUnderstood("if", words);
        };
    }

    private Condition.Subject subject(List<String> words) {
        return Condition.on(notEmpty(call.key(words.getFirst())));
    }

    /// Refuses an empty key, which a condition or a delete would send as a range without keys.
    static Key notEmpty(Key key) {
        return key.size() == 0 ? Key.of(key.bytes()) : key;
    }

    /// Refuses a negative operand, which every field would be above.
    private static long operand(String text) {
        long number = number(text);
        if (number < 0) {
            throw new InvalidRequestException(
                    InvalidRequestException.Reason.NUMBER_OUT_OF_RANGE,
                    "operand is " + number + ", it must not be negative");
        }
        return number;
    }

    /// @param line the words of the whole line, including the first one
    private Operation operation(List<String> line) {
        List<String> words = line.subList(1, line.size());
        boolean isSet = !words.isEmpty() && List.of("set", "put").contains(keyword(words.getFirst()));
        if (isSet && (words.size() == 3 || words.size() == 5)) {
            return set(words);
        }
        if ((words.size() == 2 || words.size() == 3)
                && keyword(words.getFirst()).equals("incr")) {
            return new Operation.Increment(call.key(words.get(1)), words.size() == 2 ? 1 : number(words.get(2)));
        }
        if (isSet || words.size() != 2) {
            throw notUnderstood(line.getFirst(), words);
        }
        String subject = words.get(1);
        return switch (keyword(words.getFirst())) {
            case "get" -> Operation.get(call.key(subject));
            case "del", "delete", "rm" -> Operation.delete(notEmpty(call.key(subject)));
            case "getprefix" -> new Operation.Range(call.prefix(subject), 0);
            case "delprefix" -> {
                if (!call.options().all()) {
                    KeyChoice.requireNotEmpty("PREFIX", subject);
                }
                yield new Operation.Delete(call.prefix(subject).confirmed());
            }
            default -> throw notUnderstood(line.getFirst(), words);
        };
    }

    private Operation set(List<String> words) {
        Operation.Put set = Operation.put(call.key(words.get(1)), call.value(words.get(2)));
        return words.size() == 3 ? set : set.living(lifetime(words.get(3), words.get(4)));
    }

    private static Lifetime lifetime(String option, String operand) {
        return switch (keyword(option)) {
            case "--ttl" -> Lifetime.of(TimeoutConverter.time(option, operand));
            case "--lease" -> LifetimeOptions.ofLease(number(operand));
            default -> throw new UsageException("a key lives by --ttl or --lease, not by '%s'", option);
        };
    }

    private static String keyword(String word) {
        return word.toLowerCase(Locale.ROOT);
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw new UsageException("'%s' is not a whole number", text);
        }
    }

    private static UsageException notUnderstood(String begin, List<String> words) {
        return new UsageException("not understood behind '%s': %s", begin, String.join(" ", words));
    }
}
