package dev.longboat.cli.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the completion script for the command shell fish. Immutable.
public final class FishCompletion {
    private static final Set<String> FILE_LABELS = Set.of("FILE", "DIR");

    private FishCompletion() {}

    /// Returns the script for a program: its verbs, then the options of each verb.
    public static String of(CommandSpec program) {
        String complete = "complete -c " + program.name();
        List<String> lines =
                new ArrayList<>(List.of("# Completion of " + program.name() + " for fish.", complete + " -f"));
        Map<String, CommandLine> verbs = program.subcommands();
        verbs.forEach((name, verb) -> lines.add(complete + " -n __fish_use_subcommand -a " + name
                + described(verb.getCommandSpec().usageMessage().description())));
        verbs.forEach((name, verb) -> {
            for (OptionSpec option : verb.getCommandSpec().options()) {
                lines.add(complete + " -n '__fish_seen_subcommand_from " + name + "'" + names(option) + values(option)
                        + described(option.description()));
            }
        });
        return String.join("\n", lines) + "\n";
    }

    private static String described(String[] text) {
        return text.length == 0 ? "" : " -d " + quoted(text[0]);
    }

    private static String names(OptionSpec option) {
        StringBuilder names = new StringBuilder();
        for (String name : option.names()) {
            names.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        return names.toString();
    }

    private static String values(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        if (option.completionCandidates() != null) {
            return " -r -a " + quoted(String.join(" ", option.completionCandidates()));
        }
        return FILE_LABELS.contains(option.paramLabel()) ? " -r -F" : " -r";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
