package dev.longboat.server;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import dev.longboat.server.config.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the help of `lbserver` or of one of its commands: first the command's own options, and
/// then the settings, grouped by task as in `docs/server.md`. Immutable.
public final class ServerHelp {
    /// The options that are listed under one heading. Immutable.
    public record Group(String heading, List<OptionSpec> options) {}

    private ServerHelp() {}

    static String of(CommandSpec command) {
        CommandLine line = new CommandLine(command);
        line.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, ServerHelp::options);
        return line.getUsageMessage(Help.Ansi.OFF);
    }

    /// Returns the options of a command that are settings, with the common ones first.
    public static List<Group> settings(CommandSpec command) {
        return List.of(
                group(command, "Common settings", """
                        data port listen http-port etcd-port public-name secure memory retention quota log-format
                        log-level
                        """),
                group(command, "Certificates and the first user", """
                        root-password-file tls-cert tls-key tls-client-ca tls-require-client-cert
                        tls-client-cert-auth insecure
                        """),
                group(command, "Storage", """
                        retention-for deleted-keys compression ballast leases accept-short-journal scrub-rate
                        scrub-hours
                        """),
                group(command, "Backups", """
                        backup-to backup-every backup-on-stop backup-keep backup-verify-every backup-key-file
                        found-from s3-endpoint s3-instance-role
                        """),
                group(command, "Cluster", """
                        node cluster cluster-secret-file join ticket front peer-address peer-listen client-address
                        """),
                group(command, "The etcd API", """
                        etcd-history etcd-url etcd-request-max etcd-txn-max etcd-progress etcd-version follow
                        follow-prefix follow-certs follow-ca follow-cert follow-key follow-password-file
                        follow-write follow-protect follow-open
                        """),
                group(command, "Sites", """
                        site site-keys site-heartbeat share mqtt mqtt-topic mqtt-client-id mqtt-login mqtt-ca
                        mqtt-cert mqtt-key
                        """),
                group(command, "Calls and connections", """
                        readers call-budget patience-seconds connections-max streams-max drain-seconds text-port
                        text-idle-seconds
                        """));
    }

    /// @param keys those of the settings, in the order in which they are listed
    private static Group group(CommandSpec command, String heading, String keys) {
        Stream<Setting> settings =
                Stream.of(keys.split("\\s+")).map(key -> Setting.ofKey(key).orElseThrow());
        return new Group(
                heading, settings.map(it -> command.findOption(it.option())).toList());
    }

    private static String options(Help help) {
        List<Group> groups = new ArrayList<>(settings(help.commandSpec()));
        List<OptionSpec> own = new ArrayList<>(help.commandSpec().options());
        own.removeIf(OptionSpec::hidden);
        groups.forEach(group -> own.removeAll(group.options()));
        groups.addFirst(new Group("Options", own));
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            text.append(help.createHeading("%n%s:%n", group.heading()))
                    .append(help.optionListExcludingGroups(group.options()));
        }
        return text.toString();
    }
}
