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
                group(
                        command,
                        "Common settings",
                        Setting.DATA,
                        Setting.PORT,
                        Setting.LISTEN,
                        Setting.HTTP_PORT,
                        Setting.ETCD_PORT,
                        Setting.PUBLIC_NAME,
                        Setting.SECURE,
                        Setting.MEMORY,
                        Setting.RETENTION,
                        Setting.QUOTA,
                        Setting.LOG_FORMAT,
                        Setting.LOG_LEVEL),
                group(
                        command,
                        "Certificates and the first user",
                        Setting.ROOT_PASSWORD_FILE,
                        Setting.TLS_CERT,
                        Setting.TLS_KEY,
                        Setting.TLS_CLIENT_CA,
                        Setting.TLS_REQUIRE_CLIENT_CERT,
                        Setting.TLS_CLIENT_CERT_AUTH,
                        Setting.INSECURE),
                group(
                        command,
                        "Storage",
                        Setting.RETENTION_FOR,
                        Setting.DELETED_KEYS,
                        Setting.COMPRESSION,
                        Setting.BALLAST,
                        Setting.LEASES,
                        Setting.ACCEPT_SHORT_JOURNAL,
                        Setting.SCRUB_RATE,
                        Setting.SCRUB_HOURS),
                group(
                        command,
                        "Backups",
                        Setting.BACKUP_TO,
                        Setting.BACKUP_EVERY,
                        Setting.BACKUP_ON_STOP,
                        Setting.BACKUP_KEEP,
                        Setting.BACKUP_VERIFY_EVERY,
                        Setting.BACKUP_KEY_FILE,
                        Setting.FOUND_FROM,
                        Setting.S3_ENDPOINT,
                        Setting.S3_INSTANCE_ROLE),
                group(
                        command,
                        "Cluster",
                        Setting.NODE,
                        Setting.CLUSTER,
                        Setting.CLUSTER_SECRET_FILE,
                        Setting.JOIN,
                        Setting.TICKET,
                        Setting.FRONT,
                        Setting.PEER_ADDRESS,
                        Setting.PEER_LISTEN,
                        Setting.CLIENT_ADDRESS),
                group(
                        command,
                        "The etcd API",
                        Setting.ETCD_HISTORY,
                        Setting.ETCD_URL,
                        Setting.ETCD_REQUEST_MAX,
                        Setting.ETCD_TXN_MAX,
                        Setting.ETCD_PROGRESS,
                        Setting.ETCD_VERSION,
                        Setting.FOLLOW,
                        Setting.FOLLOW_PREFIX,
                        Setting.FOLLOW_CERTS,
                        Setting.FOLLOW_CA,
                        Setting.FOLLOW_CERT,
                        Setting.FOLLOW_KEY,
                        Setting.FOLLOW_PASSWORD_FILE,
                        Setting.FOLLOW_WRITE,
                        Setting.FOLLOW_PROTECT,
                        Setting.FOLLOW_OPEN),
                group(
                        command,
                        "Sites",
                        Setting.SITE,
                        Setting.SITE_KEYS,
                        Setting.SITE_HEARTBEAT,
                        Setting.SHARE,
                        Setting.MQTT,
                        Setting.MQTT_TOPIC,
                        Setting.MQTT_CLIENT_ID,
                        Setting.MQTT_LOGIN,
                        Setting.MQTT_CA,
                        Setting.MQTT_CERT,
                        Setting.MQTT_KEY),
                group(
                        command,
                        "Calls and connections",
                        Setting.READERS,
                        Setting.CALL_BUDGET,
                        Setting.PATIENCE_SECONDS,
                        Setting.CONNECTIONS_MAX,
                        Setting.STREAMS_MAX,
                        Setting.DRAIN_SECONDS,
                        Setting.TEXT_PORT,
                        Setting.TEXT_IDLE_SECONDS));
    }

    private static Group group(CommandSpec command, String heading, Setting... settings) {
        return new Group(
                heading,
                Stream.of(settings)
                        .map(setting -> command.findOption(setting.option()))
                        .toList());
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
