package dev.longboat.cli.help;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.UsageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/// Explains why a command line was not understood. The parser's own messages are only in English.
/// Immutable; holds nothing.
public final class SyntaxErrors {
    private static final Set<Class<?>> NUMBERS = Set.of(int.class, Integer.class, long.class, Long.class);

    private SyntaxErrors() {}

    /// Returns the explanation for the parser's exception.
    ///
    /// @param given the command line
    public static Phrase of(ParameterException wrong, List<String> given) {
        return switch (wrong) {
            case UnmatchedArgumentException unmatched ->
                Suggestions.unmatched(
                        unmatched.getUnmatched().getFirst(),
                        wrong.getCommandLine().getCommandSpec());
            case MissingParameterException missing ->
                unknownOption(given, wrong.getCommandLine().getCommandSpec())
                        .orElseGet(() -> Phrase.of("missing: %s", labels(missing.getMissing())));
            case OverwrittenOptionException twice -> Phrase.of("%s is given twice", name(twice.getOverwritten()));
            default -> wrong.getCause() instanceof UsageException usage ? usage.phrase() : ofValue(wrong);
        };
    }

    /// Looks for an option that the command does not have. Reporting it is more useful than
    /// reporting that something is missing.
    private static Optional<Phrase> unknownOption(List<String> given, CommandSpec spec) {
        return given.stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.length() > 1 && word.startsWith("-"))
                .filter(word -> !spec.optionsMap()
                        .containsKey(word.startsWith("--") ? word.split("=", 2)[0] : word.substring(0, 2)))
                .findFirst()
                .map(word -> Suggestions.unmatched(word, spec));
    }

    /// Explains a value that its option or parameter does not accept.
    private static Phrase ofValue(ParameterException wrong) {
        ArgSpec place = wrong.getArgSpec();
        String value = wrong.getValue();
        if (place != null && value != null && place.type().isEnum()) {
            return UsageException.noneOf(name(place), place.type().getEnumConstants(), value)
                    .phrase();
        }
        return place != null && value != null && NUMBERS.contains(place.type())
                ? Phrase.of("%s: '%s' is not a whole number", name(place), value)
                : Phrase.exactly(String.valueOf(wrong.getMessage()));
    }

    private static String name(ArgSpec place) {
        if (!(place instanceof OptionSpec option)) {
            return place.paramLabel();
        }
        return Stream.of(option.names())
                .filter(name -> name.startsWith("--"))
                .findFirst()
                .orElseGet(option::longestName);
    }

    private static String labels(List<ArgSpec> places) {
        return places.stream().map(SyntaxErrors::label).collect(Collectors.joining(", "));
    }

    private static String label(ArgSpec place) {
        return place instanceof OptionSpec option && option.arity().max() > 0
                ? option.longestName() + "=" + option.paramLabel()
                : name(place);
    }
}
