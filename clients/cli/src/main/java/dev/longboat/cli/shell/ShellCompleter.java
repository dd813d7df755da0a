package dev.longboat.cli.shell;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Completes the word at the cursor to a verb, to an option of the verb, or to a key where the verb
/// takes one. Confined to the main thread.
final class ShellCompleter implements Completer {
    private static final Set<String> KEY_LABELS = Set.of("KEY", "PREFIX", "FROM", "TO");

    private final CommandSpec grammar;
    private final Function<String, List<String>> keys;

    /// @param grammar the verbs and options, whose texts are the hints
    /// @param keys    returns the keys that start with a prefix
    ShellCompleter(CommandSpec grammar, Function<String, List<String>> keys) {
        this.grammar = grammar;
        this.keys = keys;
    }

    @Override
    public void complete(@Nullable LineReader reader, ParsedLine line, List<Candidate> candidates) {
        List<String> before = line.words().subList(0, line.wordIndex());
        if (before.isEmpty() || (before.size() == 1 && before.getFirst().equals("help"))) {
            verbs(candidates);
            return;
        }
        var verb = grammar.subcommands().get(before.getFirst());
        if (verb == null) {
            return;
        }
        CommandSpec spec = verb.getCommandSpec();
        if (line.word().startsWith("-")) {
            spec.options().forEach(option -> candidates.add(candidate(option.longestName(), option.description())));
        } else if (takesKey(spec, placeOf(before))) {
            keys.apply(line.word()).forEach(key -> candidates.add(new Candidate(key)));
        }
    }

    private void verbs(List<Candidate> candidates) {
        grammar.subcommands().forEach((name, command) -> {
            boolean alias = !name.equals(command.getCommandName());
            if (!alias && !name.equals("shell")) {
                candidates.add(
                        candidate(name, command.getCommandSpec().usageMessage().description()));
            }
        });
        candidates.add(new Candidate("exit"));
    }

    private static Candidate candidate(String word, String[] description) {
        String hint = description.length == 0 ? null : description[0];
        return new Candidate(word, word, null, hint, null, null, true);
    }

    /// Returns how many arguments stand before the word at the cursor. Options do not count.
    private static int placeOf(List<String> before) {
        return (int)
                before.stream().skip(1).filter(word -> !word.startsWith("-")).count();
    }

    private static boolean takesKey(CommandSpec spec, int place) {
        return spec.positionalParameters().stream()
                .filter(parameter -> parameter.index().contains(place))
                .map(PositionalParamSpec::paramLabel)
                .anyMatch(KEY_LABELS::contains);
    }
}
