package dev.longboat.cli.output;

import dev.longboat.api.PrefixHorizon;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.Facts.Field;
import dev.longboat.client.ClusterCalls.NodeState;
import dev.longboat.client.ServerStat;
import dev.longboat.client.SurveyCalls.WaitingRule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;

/// Returns the fields of a server's statistics, in the order in which they are shown. Immutable.
public final class StatFields {
    private StatFields() {}

    static Facts of(ServerStat stat, List<PrefixHorizon> rules, List<WaitingRule> waits, ZoneId zone) {
        Facts facts = ofServer(stat, zone);
        rules.forEach(it -> facts.said("retention_for", rule(it)));
        waits.forEach(it -> facts.said("retention_waits", waiting(it, zone)));
        NodeState node = stat.node();
        if (node.role() != NodeState.Role.ALONE) { // A single server has no place in a cluster.
            facts.text("node", node.name())
                    .said("role", role(node.role()))
                    .number("term", node.term())
                    .text("leader", node.leader());
        }
        return facts;
    }

    private static Phrase rule(PrefixHorizon rule) {
        String prefix = ShownText.of(rule.prefix());
        return rule.age()
                .map(age -> Phrase.of("%s=%s, oldest revision %d", prefix, shown(age), rule.oldestRevision()))
                .orElseGet(() -> Phrase.of("%s (rule removed), oldest revision %d", prefix, rule.oldestRevision()));
    }

    private static Phrase waiting(WaitingRule rule, ZoneId zone) {
        String prefix = ShownText.of(rule.prefix());
        String until = Facts.LOCAL_SECONDS.format(rule.until().atZone(zone));
        return rule.compactedRevision() == 0
                ? Phrase.of("%s waits for the first Compact of an etcd client, at most until %s", prefix, until)
                : Phrase.of(
                        "%s waits for a Compact of an etcd client beyond revision %d, at most until %s",
                        prefix, rule.compactedRevision(), until);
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

    private static Facts ofServer(ServerStat stat, ZoneId zone) {
        ServerStat.Totals totals = stat.totals();
        ServerStat.Cache cache = stat.cache();
        ServerStat.Space space = stat.space();
        ServerStat.Settings settings = stat.settings();
        return new Facts()
                .text("server_version", stat.serverVersion())
                .text("store_id", stat.storeId())
                .instant("start_time", stat.startTime(), zone)
                .add(new Field("uptime_ms", stat.uptime().toMillis(), Phrase.exactly(uptime(stat.uptime()))))
                .number("keys", stat.keys())
                .number("revision", stat.revision())
                .number("oldest_revision", stat.oldestRevision())
                .number("total_sets", totals.sets())
                .number("total_gets", totals.gets())
                .number("total_getprefixes", totals.prefixes())
                .number("total_ranges", totals.ranges())
                .number("total_deletes", totals.deletes())
                .number("total_transactions", totals.transactions())
                .number("total_errors", totals.errors())
                .bytes("disk_bytes", stat.diskBytes())
                .number("journal_syncs", stat.journalSyncs())
                .bytes("cache_bytes", cache.bytes())
                .bytes("cache_bytes_max", cache.bytesMax())
                .number("cache_hits", cache.hits())
                .number("cache_misses", cache.misses())
                .number("scrub_passes", stat.scrub().passes())
                .bytes("scrub_bytes", stat.scrub().bytes())
                .number("scrub_findings", stat.scrub().findings())
                .number("scrub_healed", stat.scrub().healed())
                .add(new Field("space_alarm", space.alarm(), alarm(space.alarm())))
                .bytes("quota_bytes", space.quotaBytes())
                .bytes("ballast_bytes", space.ballastBytes())
                .bytes("free_bytes", space.freeBytes())
                .number("leases", stat.leases())
                .number("watches", stat.watches().open())
                .number("watch_events", stat.watches().events())
                .text("retention", settings.retention())
                .number("leases_max", settings.leasesMax())
                .text("compression", settings.compression());
    }

    /// Formats a duration as the options accept it, such as `1d2h3m4.5s`.
    static String shown(Duration time) {
        long days = time.toDays();
        String rest = time.minusDays(days).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
        return days > 0 ? days + "d" + (rest.equals("0s") ? "" : rest) : rest;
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

    private static String uptime(Duration uptime) {
        return "%dd %02d:%02d:%02d"
                .formatted(uptime.toDays(), uptime.toHoursPart(), uptime.toMinutesPart(), uptime.toSecondsPart());
    }
}
