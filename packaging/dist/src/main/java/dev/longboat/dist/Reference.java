package dev.longboat.dist;

import dev.longboat.cli.help.VerbGroup;
import dev.longboat.server.ServerHelp;
import dev.longboat.server.config.Setting;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the reference pages of the two programs in Markdown, from the model that also gives their
/// help. Confined to the thread that asks for a page.
final class Reference {
    /// The help of a setting ends with its default in parentheses.
    private static final Pattern WITH_DEFAULT = Pattern.compile("(.*) \\(([^()]*)\\)");

    /// What is set as code in a description: options, variables and addresses.
    private static final Pattern CODE =
            Pattern.compile("(?<![\\w-])--[a-z][a-z0-9-]*|\\b[A-Z]+_[A-Z_]+\\b|\\b[a-z0-9]+://(\\S*[^\\s,.;:)])?");

    private static final Pattern INDENTED = Pattern.compile("(?m)^  .*(\n  .*)*");

    private final StringBuilder page = new StringBuilder();

    /// The options that every subcommand has too. They are described once.
    private final Set<String> common;

    private Reference(CommandSpec program, String title, String introduction) {
        common = program.optionsMap().keySet();
        page.append("# ").append(title).append('\n');
        block(introduction);
    }

    /// Returns the page of the client, with its verbs in the groups of the help.
    static String ofVerbs(CommandSpec client, List<VerbGroup> groups) {
        Reference reference = new Reference(client, "Commands of lbclient", """
                This page lists every command, or *verb*, with the text that `lbclient help VERB` prints.
                [The guide](cli.md) teaches the usual tasks and lists the exit codes.""");
        reference.table(
                "| task | verbs |",
                groups.stream().map(group -> row(group.heading().english(), links(verbs(client, group)))));
        reference.block("## Options of every verb");
        reference.arguments(client.options().stream());
        for (VerbGroup group : groups) {
            reference.block("## " + group.heading().english());
            verbs(client, group).forEach(reference::command);
        }
        return reference.page.toString();
    }

    /// Returns the page of the server: its settings by group, and then its commands.
    static String ofSettings(CommandSpec server) {
        Reference reference = new Reference(server, "Settings of lbserver", """
                This page lists every setting, with the text that `lbserver --help` prints.
                You can give a setting as an option (`--scrub-rate 8MiB`), as an environment variable (`LB_SCRUB_RATE=8MiB`), or in the file that `--config` names (`scrub-rate: 8MiB`).
                The default `as-is` means that the store keeps the value that it already has.
                [The guide](server.md) teaches the usual tasks, and explains units and automatic values.""");
        for (ServerHelp.Group group : ServerHelp.settings(server)) {
            reference.block("## " + group.heading());
            reference.table(
                    "| option | default | meaning |", group.options().stream().map(Reference::setting));
        }
        reference.block("## Commands that start no server");
        ManPage.subcommands(server).forEach(reference::command);
        return reference.page.toString();
    }

    private static Stream<CommandSpec> verbs(CommandSpec client, VerbGroup group) {
        return ManPage.subcommands(client).filter(group::has);
    }

    private static String links(Stream<CommandSpec> verbs) {
        return verbs.map(verb -> "[%s](#%s)".formatted(verb.name(), verb.qualifiedName("-")))
                .collect(Collectors.joining(", "));
    }

    private static String setting(OptionSpec option) {
        String description = String.join(" ", option.description());
        Matcher parts = WITH_DEFAULT.matcher(description);
        return option.arity().max() > 0 && parts.matches()
                ? row(label(option), code(parts.group(2)), prose(parts.group(1)))
                : row(label(option), code(fallback(option)), prose(description));
    }

    private static String fallback(OptionSpec flag) {
        return Stream.of(Setting.values())
                .filter(setting -> setting.option().equals(flag.longestName()))
                .map(Setting::fallback)
                .findAny()
                .orElse("false");
    }

    private void command(CommandSpec command) {
        block("### " + command.qualifiedName());
        block(code(ManPage.synopsis(command))
                + Stream.of(command.aliases())
                        .map(alias -> ", also " + code(alias))
                        .collect(Collectors.joining()));
        description(command.usageMessage().description());
        arguments(Stream.concat(
                command.positionalParameters().stream(),
                command.options().stream().filter(option -> !common.contains(option.longestName()))));
        String footer =
                plain(String.join("\n", command.usageMessage().footer())).strip();
        if (!footer.isEmpty()) {
            verbatim(footer);
        }
        ManPage.subcommands(command).forEach(this::command);
    }

    /// Writes a description. Its indented lines are a grammar or a list, and keep their layout.
    private void description(String... lines) {
        for (String part : INDENTED.splitWithDelimiters(String.join("\n", lines), 0)) {
            if (part.startsWith("  ")) {
                verbatim(plain(part));
            } else if (!part.isBlank()) {
                block(prose(part));
            }
        }
    }

    private void verbatim(String text) {
        block("```text\n" + text + "\n```");
    }

    private void arguments(Stream<? extends ArgSpec> arguments) {
        table(
                "| argument | meaning |",
                arguments
                        .filter(argument -> !argument.hidden())
                        .map(argument -> row(label(argument), prose(argument.description()))));
    }

    /// Writes a table, unless it has no rows.
    private void table(String header, Stream<String> rows) {
        String body = rows.collect(Collectors.joining("\n"));
        if (!body.isEmpty()) {
            block(header + "\n" + header.replaceAll("[^|]+", "---") + "\n" + body);
        }
    }

    private void block(String text) {
        page.append('\n').append(text).append('\n');
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static String label(ArgSpec argument) {
        return code(ManPage.label(argument));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    /// Joins the lines of a description into one line of Markdown.
    static String prose(String... lines) {
        String text = plain(String.join(" ", lines)).replaceAll("\\s+", " ").strip();
        StringBuilder prose = new StringBuilder();
        int end = 0;
        for (Matcher code = CODE.matcher(text); code.find(); end = code.end()) {
            prose.append(escaped(text.substring(end, code.start()))).append(code(code.group()));
        }
        return prose.append(escaped(text.substring(end))).toString();
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\*`\\[\\]]", "\\\\$0").replace("<", "&lt;");
    }

    /// Resolves picocli's `%n` and `%%`.
    private static String plain(String text) {
        return text.replace("%n", "\n").replace("%%", "%");
    }
}
