package dev.longboat.bench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Lists the commands in the help of `lbbench` by task. Immutable.
final class CommandGroups {
    private static final List<Group> GROUPS = List.of(
            new Group("See it work", "demo demo-cluster demo-sites demo-classic demo-counter check"),
            new Group("Make the report", "all latency restart scale correctness report"),
            new Group("Measure a server", "regression quiet burst prefix memory"),
            new Group("Measure the embedded store and the disk", "engine overwrite growth"),
            new Group("Measure the etcd API", "etcd-api aged kubernetes"),
            new Group("Measure a cluster", "three-nodes failover"),
            new Group(
                    "Test under faults",
                    "crash power-cut bad-disk tiny-disk low-memory interrupt hostile secure-line cluster damage sites"));

    private record Group(String title, String names) {}

    private CommandGroups() {}

    /// Replaces the list of commands in the help of `program`.
    static void install(CommandLine program) {
        program.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> commands = new LinkedHashMap<>();
            for (String name : group.names().split(" ", -1)) {
                commands.put(name, Objects.requireNonNull(help.subcommands().get(name), name));
            }
            text.append(help.createHeading("%n%s:%n", group.title())).append(help.commandList(commands));
        }
        return text.toString();
    }
}
