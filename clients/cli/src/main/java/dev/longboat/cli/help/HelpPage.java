package dev.longboat.cli.help;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_EXIT_CODE_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_PARAMETER_LIST_HEADING;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING;

import dev.longboat.cli.language.Language;
import dev.longboat.cli.language.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;

/// Prints the help of the program or of one verb: its own options and examples. The options that
/// all verbs share and the exit codes are included only on request. Confined to the main thread.
public final class HelpPage {
    private static final List<String> OWN = List.of(
            SECTION_KEY_SYNOPSIS_HEADING,
            SECTION_KEY_SYNOPSIS,
            SECTION_KEY_DESCRIPTION,
            SECTION_KEY_PARAMETER_LIST_HEADING,
            SECTION_KEY_PARAMETER_LIST,
            SECTION_KEY_OPTION_LIST_HEADING,
            SECTION_KEY_OPTION_LIST,
            SECTION_KEY_COMMAND_LIST_HEADING,
            SECTION_KEY_COMMAND_LIST,
            SECTION_KEY_FOOTER);
    private static final List<String> CODES = List.of(SECTION_KEY_EXIT_CODE_LIST_HEADING, SECTION_KEY_EXIT_CODE_LIST);

    /// The program's own examples. They are not in its annotation, from which every verb without
    /// examples would inherit them.
    private static final List<String> EXAMPLES = List.of(
            "lbclient set user/7 Ada", "lbclient get user/7", "lbclient getprefix user/", "lbclient history user/7");

    private HelpPage() {}

    /// Prints the help page of a command. This changes the command's grammar, so it cannot be used
    /// for anything else afterwards.
    public static void print(CommandLine line, List<VerbGroup> groups, Words words, boolean all) {
        CommandSpec spec = line.getCommandSpec();
        if (words.language() != Language.en) {
            HelpTexts.translate(spec.root().commandLine(), words::translated);
        }
        if (spec.parent() == null) {
            Map<String, IHelpSectionRenderer> sections = line.getHelpSectionMap();
            sections.put(SECTION_KEY_DESCRIPTION, help -> help.description() + examples(help, words));
            sections.put(SECTION_KEY_COMMAND_LIST, help -> verbs(help, groups, words));
        }
        if (all) {
            spec.usageMessage()
                    .sectionKeys(Stream.concat(OWN.stream(), CODES.stream()).toList());
            line.usage(line.getOut());
            return;
        }
        spec.usageMessage().sectionKeys(OWN);
        if (spec.parent() == null) {
            spec.usageMessage().customSynopsis(spec.name() + " [OPTIONS] VERB [ARGUMENTS]");
        }
        Set<String> common = Set.copyOf(spec.root().optionsMap().keySet());
        List.copyOf(spec.options()).stream()
                .filter(option -> common.contains(option.longestName()))
                .forEach(spec::remove);
        line.usage(line.getOut());
        line.getOut().println();
        line.getOut()
                .println(words.told(
                        "--help --all shows the options that every verb has, such as --port, and the exit codes."));
    }

    private static String examples(Help help, Words words) {
        return help.createHeading("%n%s%n  " + String.join("%n  ", EXAMPLES) + "%n", words.told("Examples:"));
    }

    private static String verbs(Help help, List<VerbGroup> groups, Words words) {
        StringBuilder text = new StringBuilder();
        for (VerbGroup group : groups) {
            Map<String, Help> verbs = new LinkedHashMap<>(help.subcommands());
            verbs.values().removeIf(verb -> !group.has(verb.commandSpec()));
            text.append(help.createHeading("%n%s:%n", words.told(group.heading())));
            text.append(help.commandList(verbs));
        }
        return text.toString();
    }
}
