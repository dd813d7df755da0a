package dev.longboat.cli.help;

import java.util.LinkedHashMap;
import java.util.ListResourceBundle;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.Messages;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Translates the help texts, which are in English in the annotations of each verb. A description
/// of several lines is translated as one text. In an example, only the remark in parentheses is
/// translated. Commands, options and labels such as KEY are the same in every language. Immutable;
/// holds nothing.
public final class HelpTexts {
    private static final Pattern REMARKED = Pattern.compile("(  .*?  +\\()(.*)\\)");
    private static final String EXAMPLE = "  ";

    private HelpTexts() {}

    /// Translates the texts of a command and of its subcommands.
    public static void translate(CommandLine command, UnaryOperator<String> translation) {
        CommandSpec spec = command.getCommandSpec();
        UsageMessageSpec usage = spec.usageMessage();
        usage.synopsisHeading(said(usage.synopsisHeading(), translation));
        usage.commandListHeading(said(usage.commandListHeading(), translation));
        usage.optionListHeading(said(usage.optionListHeading(), translation));
        usage.parameterListHeading(said(usage.parameterListHeading(), translation));
        usage.exitCodeListHeading(said(usage.exitCodeListHeading(), translation));
        Map<String, String> codes = new LinkedHashMap<>(usage.exitCodeList());
        codes.replaceAll((_, meaning) -> said(meaning, translation));
        usage.exitCodeList(codes);
        usage.description(
                said(String.join("\n", usage.description()), translation).split("\n"));
        usage.footer(
                Stream.of(usage.footer()).map(line -> footer(line, translation)).toArray(String[]::new));
        for (ArgSpec arg : spec.args()) {
            String text = said(String.join("\n", arg.description()), translation);
            arg.messages(new Messages(spec, "", bundle(arg.descriptionKey(), text)));
        }
        command.getSubcommands().values().forEach(verb -> translate(verb, translation));
    }

    private static String said(String text, UnaryOperator<String> translation) {
        return text.isEmpty() ? text : translation.apply(text);
    }

    private static String footer(String line, UnaryOperator<String> translation) {
        Matcher remarked = REMARKED.matcher(line);
        if (remarked.matches()) {
            return remarked.group(1) + said(remarked.group(2), translation) + ")";
        }
        return line.startsWith(EXAMPLE) ? line : said(line, translation);
    }

    /// Returns a bundle with a single text. The description of an option cannot be changed, but the
    /// parser prefers the text that a bundle has for it.
    private static ResourceBundle bundle(String key, String text) {
        return new ListResourceBundle() {
            @Override
            protected Object[][] getContents() {
                return new Object[][] {{key, text}};
            }
        };
    }
}
