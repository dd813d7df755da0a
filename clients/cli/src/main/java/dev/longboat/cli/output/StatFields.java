package dev.longboat.cli.output;

import dev.longboat.api.PrefixHorizon;
import dev.longboat.cli.language.Phrase;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Returns the fields of a server's statistics, in the order in which they are shown. Immutable.
public final class StatFields {
    static final DateTimeFormatter LOCAL_SECONDS = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /// A named value.
    ///
    /// @param name  in snake case
    /// @param value what programs read: a Long, a Boolean or a String
    /// @param shown what people read
    record Field(String name, Object value, Phrase shown) {}

    private StatFields() {}

    static List<Field> of(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits, ZoneId zone) {
        return Stream.of(
                        ofServer(stat, zone),
                        rules.stream().map(StatFields::rule).toList(),
                        waits.stream().map(it -> waiting(it, zone)).toList(),
                        ofNode(stat.node()))
                .flatMap(List::stream)
                .toList();
    }

    private static Field rule(PrefixHorizon rule) {
        String prefix = ShownText.of(rule.prefix());
        Phrase shown = rule.age()
                .map(age -> Phrase.of("%s=%s, oldest revision %d", prefix, shown(age), rule.oldestRevision()))
                .orElseGet(() -> Phrase.of("%s (rule removed), oldest revision %d", prefix, rule.oldestRevision()));
        return new Field("retention_for", shown.toString(), shown);
    }

    private static Field waiting(WaitingRule rule, ZoneId zone) {
        String prefix = ShownText.of(rule.prefix());
        String until = LOCAL_SECONDS.format(rule.until().atZone(zone));
        Phrase shown = rule.compactedRevision() == 0
                ? Phrase.of("%s waits for the first Compact of an etcd client, at most until %s", prefix, until)
                : Phrase.of(
                        "%s waits for a Compact of an etcd client beyond revision %d, at most until %s",
                        prefix, rule.compactedRevision(), until);
        return new Field("retention_waits", shown.toString(), shown);
    }

    /// Returns the name of a role in a cluster.
    public static Phrase role(NodeState.Role role) {
        return switch (role) {
            case UNKNOWN -> Phrase.of("unknown");
            case ALONE -> Phrase.of("alone");
            case LEADER -> Phrase.of("leader");
            case FOLLOWER -> Phrase.of("follower");
            case LEARNER -> Phrase.of("learner");
            case FRONT -> Phrase.of("front");
            case OUTSIDER -> Phrase.of("outsider");
        };
    }

    /// Returns the place of a node in its cluster. A single server has none.
    private static List<Field> ofNode(NodeState node) {
        if (node.role() == NodeState.Role.ALONE) {
            return List.of();
        }
        Phrase role = role(node.role());
        return List.of(
                text("node", node.name()),
                new Field("role", role.toString(), role),
                number("term", node.term()),
                text("leader", node.leader()));
    }

    private static List<Field> ofServer(ServerStat stat, ZoneId zone) {
        ServerStat.Totals totals = stat.totals();
        ServerStat.Cache cache = stat.cache();
        ServerStat.Space space = stat.space();
        ServerStat.Settings settings = stat.settings();
        return List.of(
                text("server_version", stat.serverVersion()),
                text("store_id", stat.storeId()),
                new Field("start_time", stat.startTime().toString(), Phrase.exactly(startTime(stat, zone))),
                new Field("uptime_ms", stat.uptime().toMillis(), Phrase.exactly(uptime(stat.uptime()))),
                number("keys", stat.keys()),
                number("revision", stat.revision()),
                number("oldest_revision", stat.oldestRevision()),
                number("total_sets", totals.sets()),
                number("total_gets", totals.gets()),
                number("total_getprefixes", totals.prefixes()),
                number("total_ranges", totals.ranges()),
                number("total_deletes", totals.deletes()),
                number("total_transactions", totals.transactions()),
                number("total_errors", totals.errors()),
                bytes("disk_bytes", stat.diskBytes()),
                number("journal_syncs", stat.journalSyncs()),
                bytes("cache_bytes", cache.bytes()),
                bytes("cache_bytes_max", cache.bytesMax()),
                number("cache_hits", cache.hits()),
                number("cache_misses", cache.misses()),
                number("scrub_passes", stat.scrub().passes()),
                bytes("scrub_bytes", stat.scrub().bytes()),
                number("scrub_findings", stat.scrub().findings()),
                number("scrub_healed", stat.scrub().healed()),
                new Field("space_alarm", space.alarm(), alarm(space.alarm())),
                bytes("quota_bytes", space.quotaBytes()),
                bytes("ballast_bytes", space.ballastBytes()),
                bytes("free_bytes", space.freeBytes()),
                number("leases", stat.leases()),
                number("watches", stat.watches().open()),
                number("watch_events", stat.watches().events()),
                text("retention", settings.retention()),
                number("leases_max", settings.leasesMax()),
                text("compression", settings.compression()));
    }

    static String startTime(ServerStat stat, ZoneId zone) {
        return LOCAL_SECONDS.format(stat.startTime().atZone(zone));
    }

    /// Returns a field with the same text for people and programs.
    static Field text(String name, String value) {
        return new Field(name, value, Phrase.exactly(ShownText.of(value)));
    }

    static Field number(String name, long value) {
        return new Field(name, value, Phrase.exactly(value));
    }

    static Field milliseconds(String name, Duration time) {
        return new Field(name, time.toMillis(), Phrase.exactly(shown(time)));
    }

    /// Formats a duration as the options accept it, such as `1d2h3m4.5s`.
    static String shown(Duration time) {
        StringBuilder shown = new StringBuilder();
        long days = time.toDays();
        if (days > 0) {
            shown.append(days).append('d');
        }
        String rest = time.minusDays(days).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        return days > 0 && rest.equals("0s")
                ? shown.toString()
                : shown.append(rest).toString();
    }

    /// Returns the text for an alarm. A newer server may have alarms that are unknown here.
    private static Phrase alarm(String alarm) {
        return switch (alarm) {
            case "none" -> Phrase.of("none");
            case "disk_full" -> Phrase.of("disk full");
            case "over_quota" -> Phrase.of("over quota");
            default -> Phrase.exactly(alarm.replace('_', ' '));
        };
    }

    /// Returns a field with a number of bytes. A negative number means that it is unknown.
    static Field bytes(String name, long value) {
        if (value < 0) {
            return new Field(name, value, Phrase.of("unknown"));
        }
        String shown = value < 1024 ? value + " B" : value + " B (" + ByteCount.of(value) + ")";
        return new Field(name, value, Phrase.exactly(shown));
    }

    private static String uptime(Duration uptime) {
        return "%dd %02d:%02d:%02d"
                .formatted(uptime.toDays(), uptime.toHoursPart(), uptime.toMinutesPart(), uptime.toSecondsPart());
    }
}
