package dev.longboat.grpc.server;

import dev.longboat.access.GuardedStore;
import dev.longboat.api.Retention;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.StoreStatistics;
import dev.longboat.api.internal.ScrubStatus;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Reply;
import dev.longboat.calls.Responder;
import dev.longboat.proto.v1.SpaceAlarm;
import dev.longboat.proto.v1.StatResponse;
import java.time.Duration;
import java.util.UUID;

/// Carries out Stat, for calls and for sessions. Safe for concurrent use.
record StatOperation(CallResources resources) {
    /// Answers with the statistics. Counting the directory's bytes may wait for the disk, so this
    /// runs on the reader pool.
    void stat(Responder responder) {
        resources.readers().read(responder, () -> responder.answer(Reply.of(response(responder.store()))));
    }

    private StatResponse response(GuardedStore served) {
        CallStatistics services = resources.statistics();
        StoreStatistics store = served.statistics();
        StoreSettings settings = served.settings();
        ScrubStatus scrub = served.scrubStatus();
        UUID id = served.id();
        return StatResponse.newBuilder()
                .setServerVersion(resources.serverVersion())
                .setStoreId(String.format("%016x%016x", id.getMostSignificantBits(), id.getLeastSignificantBits()))
                .setStartTimeMs(services.startMillis())
                .setUptimeMs(services.uptimeMillis())
                .setSets(services.sets().sum())
                .setGets(services.gets().sum())
                .setPrefixes(services.prefixes().sum())
                .setRanges(services.ranges().sum())
                .setDeletes(services.deletes().sum())
                .setTransactions(services.transactions().sum())
                .setErrors(services.errors().sum())
                .setKeys(store.keys())
                .setRevision(store.revision())
                .setOldestRevision(store.oldestRevision())
                .setDiskBytes(store.journalBytes() + store.tableBytes())
                .setJournalSyncs(store.syncs())
                .setCacheBytes(store.cacheBytes() + store.memtableBytes())
                .setCacheBytesMax(resources.memoryBytes())
                .setCacheHits(store.valueHits() + store.blockHits())
                .setCacheMisses(store.valueMisses() + store.blockMisses())
                .setScrubPasses(scrub.passes())
                .setScrubBytes(scrub.bytes())
                .setScrubFindings(scrub.findings().size())
                .setSpaceAlarm(alarm(store.space().alarm()))
                .setQuotaBytes(store.space().quotaBytes())
                .setBallastBytes(store.space().ballastBytes())
                .setFreeBytes(store.space().freeBytes())
                .setLeases(store.leases())
                .setWatches(services.watches().sum())
                .setWatchEvents(services.watchEvents().sum())
                .setScrubHealed(scrub.healed())
                .setRetention(retention(settings.retention()))
                .setLeasesMax(store.leasesMax())
                .setCompression(settings.compression().orElse("none"))
                .setNode(resources.node())
                .build();
    }

    /// Writes a policy as `lbserver --retention` takes it.
    private static String retention(Retention retention) {
        return switch (retention) {
            case Retention.All _ -> "all";
            case Retention.Versions(int count) -> "newest-" + count;
            case Retention.Age(Duration age) when age.toSeconds() % 86_400 == 0 -> age.toDays() + "d";
            case Retention.Age(Duration age) when age.toSeconds() % 3600 == 0 -> age.toHours() + "h";
            case Retention.Age(Duration age) when age.toSeconds() % 60 == 0 -> age.toMinutes() + "m";
            case Retention.Age(Duration age) -> age.toSeconds() + "s";
        };
    }

    private static SpaceAlarm alarm(dev.longboat.api.SpaceStatistics.Alarm alarm) {
        return switch (alarm) {
            case NONE -> SpaceAlarm.SPACE_ALARM_NONE;
            case DISK_FULL -> SpaceAlarm.SPACE_ALARM_DISK_FULL;
            case OVER_QUOTA -> SpaceAlarm.SPACE_ALARM_OVER_QUOTA;
        };
    }
}
