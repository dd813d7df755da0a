package dev.longboat.cli.help;

import dev.longboat.cli.language.Phrase;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// The classes of the verbs that the help lists under one heading. Immutable.
public record VerbGroup(Phrase heading, List<Class<?>> verbs) {
    public VerbGroup {
        verbs = List.copyOf(verbs);
    }

    public boolean has(CommandSpec verb) {
        return verbs.contains(verb.userObject().getClass());
    }
}
