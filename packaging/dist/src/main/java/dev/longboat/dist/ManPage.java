package dev.longboat.dist;

import dev.longboat.cli.help.VerbGroup;
import dev.longboat.server.ServerHelp;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the man page of a program and all its subcommands, in roff. picocli's own generator
/// writes AsciiDoc, for which the build would need Ruby. Confined to the thread that calls [#of].
final class ManPage {
    private final StringBuilder roff = new StringBuilder();

    /// The options that every subcommand has too. They are described once.
    private final Set<String> common;

    private ManPage(CommandSpec program) {
        common = program.optionsMap().keySet();
    }

    /// Returns the page, in which settings and verbs have the groups that they have in the help.
    static String of(CommandSpec program, String version, List<ServerHelp.Group> settings, List<VerbGroup> verbs) {
        ManPage page = new ManPage(program);
        page.head(program, version);
        page.options(program, settings);
        page.commands(program, verbs);
        page.tail(program);
        return page.roff.toString();
    }

    private void head(CommandSpec program, String version) {
        String name = program.name();
        line(".TH %s 1 \"\" \"Longboat %s\" \"Longboat Manual\"".formatted(name.toUpperCase(Locale.ROOT), version));
        line(".nh\n.ad l\n.SH NAME");
        String[] description = program.usageMessage().description();
        line(name + " \\- " + escaped(description[0]));
        line(".SH SYNOPSIS");
        String[] synopsis = program.usageMessage().customSynopsis();
        lines(synopsis.length > 0 ? synopsis : new String[] {name + " [OPTION]... COMMAND [ARGUMENT]..."});
        lines(Arrays.copyOfRange(description, 1, description.length));
    }

    private void options(CommandSpec program, List<ServerHelp.Group> groups) {
        line(".SH OPTIONS");
        program.options().stream()
                .filter(option ->
                        groups.stream().noneMatch(group -> group.options().contains(option)))
                .forEach(this::argument);
        for (ServerHelp.Group group : groups) {
            line(".SS " + escaped(group.heading()));
            group.options().forEach(this::argument);
        }
        lines(program.usageMessage().footer());
    }

    private void commands(CommandSpec program, List<VerbGroup> groups) {
        if (groups.isEmpty()) {
            line(".SH COMMANDS");
            subcommands(program).forEach(this::subcommand);
        }
        for (VerbGroup group : groups) {
            line(".SH " + escaped(group.heading().english().toUpperCase(Locale.ROOT)));
            subcommands(program).filter(group::has).forEach(this::subcommand);
        }
    }

    private void tail(CommandSpec program) {
        if (!program.usageMessage().exitCodeList().isEmpty()) {
            line(".SH EXIT STATUS");
            program.usageMessage().exitCodeList().forEach(this::item);
        }
        line(".SH SEE ALSO");
        line(".BR " + (program.name().equals("lbserver") ? "lbclient" : "lbserver") + " (1),");
        line("and the manual in share/doc/longboat of the installation, or in docs of the archive.");
    }

    /// Returns the subcommands that the help lists, each once whatever its aliases.
    static Stream<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden());
    }

    /// Returns a command with its parameters, such as `lbclient set KEY [VALUE]`.
    static String synopsis(CommandSpec command) {
        String parameters = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(parameter -> (parameter.required() ? " %s" : " [%s]").formatted(parameter.paramLabel())
                        + (parameter.isMultiValue() ? "..." : ""))
                .collect(Collectors.joining());
        return command.qualifiedName() + parameters;
    }

    /// Returns an option with its names and its value, such as `--ttl TIME`, or a parameter.
    static String label(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    private void subcommand(CommandSpec command) {
        line(".SS \"" + escaped(synopsis(command)) + "\"");
        line(escaped(String.join(" ", command.usageMessage().description())));
        command.positionalParameters().forEach(this::argument);
        command.options().stream()
                .filter(option -> !common.contains(option.longestName()))
                .forEach(this::argument);
        lines(command.usageMessage().footer());
        subcommands(command).forEach(this::subcommand);
    }

    private void argument(ArgSpec argument) {
        if (argument.hidden()) {
            return;
        }
        item(label(argument), String.join(" ", argument.description()));
    }

    private void item(String label, String text) {
        line(".TP\n\\fB" + escaped(label) + "\\fR\n" + escaped(text));
    }

    /// Keeps the line breaks and the indentation, as examples need.
    private void lines(String[] lines) {
        if (lines.length > 0) {
            line(".PP\n.nf\n" + escaped(String.join("\n", lines).strip()) + "\n.fi");
        }
    }

    private void line(String text) {
        roff.append(text).append('\n');
    }

    /// Resolves picocli's `%n` and `%%`, and hides from roff what it would take for its own.
    private static String escaped(String text) {
        return text.replace("%%", "%")
                .replace("%n", "\n")
                .codePoints()
                .mapToObj(ManPage::escaped)
                .collect(Collectors.joining())
                .replaceAll("(?m)^\\.", "\\\\&.");
    }

    private static String escaped(int character) {
        return switch (character) {
            case '\\' -> "\\e";
            case '-' -> "\\-";
            case '\'' -> "\\(aq";
            case '"' -> "\\(dq";
            case '`' -> "\\(ga";
            case '~' -> "\\(ti";
            case '^' -> "\\(ha";
            default -> character < 128 ? Character.toString(character) : "\\[u%04X]".formatted(character);
        };
    }
}
