package dev.longboat.dist;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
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

    static String of(CommandSpec program, String version) {
        ManPage page = new ManPage(program);
        page.program(program, version);
        return page.roff.toString();
    }

    private void program(CommandSpec program, String version) {
        String name = program.name();
        line(".TH %s 1 \"\" \"Longboat %s\" \"Longboat Manual\"".formatted(name.toUpperCase(Locale.ROOT), version));
        line(".nh\n.ad l\n.SH NAME");
        line(name + " \\- " + escaped(program.usageMessage().description()[0]));
        line(".SH SYNOPSIS");
        String[] synopsis = program.usageMessage().customSynopsis();
        lines(synopsis.length > 0 ? synopsis : new String[] {name + " [OPTION]... COMMAND [ARGUMENT]..."});
        line(".SH OPTIONS");
        program.options().forEach(this::argument);
        lines(program.usageMessage().footer());
        line(".SH COMMANDS");
        subcommands(program);
        if (!program.usageMessage().exitCodeList().isEmpty()) {
            line(".SH EXIT STATUS");
            program.usageMessage().exitCodeList().forEach(this::item);
        }
        line(".SH SEE ALSO");
        line(".BR " + (name.equals("lbserver") ? "lbclient" : "lbserver") + " (1),");
        line("and the manual in share/doc/longboat of the installation, or in docs of the archive.");
    }

    private void subcommands(CommandSpec parent) {
        parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .forEach(this::subcommand);
    }

    private void subcommand(CommandSpec command) {
        String parameters = command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(parameter -> (parameter.required() ? " %s" : " [%s]").formatted(parameter.paramLabel())
                        + (parameter.isMultiValue() ? "..." : ""))
                .collect(Collectors.joining());
        line(".SS \"" + escaped(command.qualifiedName() + parameters) + "\"");
        line(escaped(String.join(" ", command.usageMessage().description())));
        command.positionalParameters().forEach(this::argument);
        command.options().stream()
                .filter(option -> !common.contains(option.longestName()))
                .forEach(this::argument);
        lines(command.usageMessage().footer());
        subcommands(command);
    }

    private void argument(ArgSpec argument) {
        if (argument.hidden()) {
            return;
        }
        String label = argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
        item(label, String.join(" ", argument.description()));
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
