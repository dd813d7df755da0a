package dev.longboat.cli.classic;

import dev.longboat.cli.process.UsageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A command line in the style of the classic clients. It consists of words and of options. An
/// option may take several values, up to the next option. Immutable.
///
/// @param words   the words that are not the value of an option
/// @param options the values of each option that was given, in order, by the option's full name
/// @param typed   how each of these options was written on the command line
record ClassicArguments(List<String> words, Map<String, List<String>> options, Map<String, String> typed) {
    ClassicArguments {
        words = List.copyOf(words);
        options = Map.copyOf(options);
        typed = Map.copyOf(typed);
    }

    /// Parses a command line.
    ///
    /// @param names maps every spelling of an option to its full name
    /// @param verbs words that are never the value of an option, wherever they stand
    /// @throws UsageException if an option is unknown
    static ClassicArguments of(List<String> arguments, Map<String, String> names, List<String> verbs) {
        List<String> words = new ArrayList<>();
        Map<String, List<String>> options = new HashMap<>();
        Map<String, String> typed = new HashMap<>();
        List<String> values = words;
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            String name = equals > 0 && argument.startsWith("--") ? argument.substring(0, equals) : argument;
            if (names.containsKey(name)) {
                values = options.computeIfAbsent(names.get(name), _ -> new ArrayList<>());
                typed.put(names.get(name), name);
                if (!name.equals(argument)) {
                    values.add(argument.substring(equals + 1));
                }
            } else if (argument.length() > 1 && argument.startsWith("-") && !argument.matches("-\\d+")) {
                throw new UsageException("opção desconhecida: " + argument);
            } else if (words.isEmpty() && verbs.contains(argument) && (!values.isEmpty() || options.isEmpty())) {
                // A verb may not follow an option that still has no value.
                words.add(argument);
                values = words;
            } else {
                values.add(argument);
            }
        }
        return new ClassicArguments(words, options, typed);
    }

    /// Returns the values of an option, or an empty list if it was not given.
    List<String> all(String option) {
        return options.getOrDefault(option, List.of());
    }

    /// Returns the last value of an option, or `fallback` if it has none.
    String one(String option, String fallback) {
        List<String> values = all(option);
        return values.isEmpty() ? fallback : values.getLast();
    }

    /// Returns the values of an option as numbers. For each value that is not a number, adds a
    /// message to `faults`.
    List<Long> numbers(String option, List<String> faults) {
        List<Long> numbers = new ArrayList<>();
        for (String value : all(option)) {
            try {
                numbers.add(Long.parseLong(value));
            } catch (NumberFormatException _) {
                faults.add(typed.getOrDefault(option, option) + ": " + value + " não é um número inteiro");
                numbers.add(0L);
            }
        }
        return numbers;
    }

    /// Parses a port. If it is not valid, adds a message to `faults` and returns 0.
    static int port(String text, List<String> faults) {
        try {
            int port = Integer.parseInt(text);
            if (port > 0 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException _) {
            // The message is added below.
        }
        faults.add("a porta " + text + " não é um número de 1 a 65535");
        return 0;
    }

    /// Adds a message to `faults` unless something is good.
    static void expect(boolean good, String otherwise, List<String> faults) {
        if (!good) {
            faults.add(otherwise);
        }
    }

    /// Adds a message to `faults` unless there are as many values as an operation needs.
    ///
    /// @param putOne the operation that writes one key
    /// @param putAll the operation that writes several
    static void checkValues(String op, String putOne, String putAll, int keys, int values, List<String> faults) {
        if (op.equals(putOne)) {
            expect(values == 1, op + " precisa de exatamente um valor, não de " + values, faults);
        } else if (op.equals(putAll)) {
            expect(values == keys, op + " precisa de tantos valores como chaves: " + keys + ", não " + values, faults);
        } else {
            expect(values == 0, op + " não aceita valores", faults);
        }
    }
}
