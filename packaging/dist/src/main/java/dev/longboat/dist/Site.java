package dev.longboat.dist;

import dev.longboat.cli.LbClient;
import dev.longboat.cli.Verbs;
import dev.longboat.cli.language.Words;
import dev.longboat.server.LbServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The program that writes what MkDocs makes the website from: a copy of the manual, the references
/// of commands and settings, and the configuration with the sidebar. Confined to the main thread.
public final class Site {
    private static final Pattern SECTION = Pattern.compile("(#{2,}) (.+)");
    private static final Pattern ROW = Pattern.compile("\\| \\[([^]]+)]\\(([^)#]+\\.md)\\) \\|.*");

    private Site() {}

    /// Takes the root of a checkout, and the directory to write into.
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]);
        Path target = Path.of(arguments[1]);
        Manual.ofSite(checkout).copyTo(target.resolve("pages"));
        String verbs = Reference.ofVerbs(LbClient.grammar(Words.ENGLISH), Verbs.GROUPS);
        String settings = Reference.ofSettings(LbServer.grammar());
        Files.writeString(
                target.resolve("mkdocs.yml"),
                Files.readString(checkout.resolve("packaging/site/mkdocs.yml"))
                        + "\ndocs_dir: pages\nnav:\n"
                        + sidebar(Files.readString(target.resolve("pages/docs/README.md")))
                        + addPage(target, "Commands of lbclient", "commands.md", verbs)
                        + addPage(target, "Settings of lbserver", "settings.md", settings)
                        + "- All pages: docs/README.md\n- Javadoc: javadoc/index.html\n");
    }

    /// Writes a page that the checkout does not have, and returns its line in the sidebar.
    private static String addPage(Path target, String title, String name, String text) throws IOException {
        Files.writeString(target.resolve("pages/docs").resolve(name), text);
        return item(0, title) + " docs/" + name + "\n";
    }

    /// Returns the sidebar in YAML. Each heading of the index becomes a section, and each row of a
    /// table that begins with a link becomes a page of that section.
    static String sidebar(String index) {
        StringBuilder yaml = new StringBuilder();
        int depth = 0;
        for (String line : index.lines().toList()) {
            Matcher section = SECTION.matcher(line);
            Matcher row = ROW.matcher(line);
            if (section.matches()) {
                depth = section.group(1).length() - 1;
                yaml.append(item(depth - 1, section.group(2))).append('\n');
            } else if (row.matches()) {
                Path page = Path.of("docs", row.group(2)).normalize();
                yaml.append(item(depth, row.group(1))).append(' ').append(page).append('\n');
            }
        }
        return yaml.toString();
    }

    private static String item(int depth, String title) {
        return "  ".repeat(depth) + "- '" + title.replace("'", "''") + "':";
    }
}
