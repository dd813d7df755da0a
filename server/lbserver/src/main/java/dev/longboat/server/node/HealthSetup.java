package dev.longboat.server.node;

import dev.longboat.calls.CallResources;
import dev.longboat.calls.NoSite;
import dev.longboat.calls.Sites;
import dev.longboat.disk.Clock;
import dev.longboat.peers.Member;
import dev.longboat.peers.internal.HealthExchange;
import dev.longboat.server.backup.RunningBackups;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.health.CertificateCheck;
import dev.longboat.server.health.ClockCheck;
import dev.longboat.server.health.HealthMonitor;
import dev.longboat.server.health.SiteCheck;
import dev.longboat.server.health.SpaceCheck;
import dev.longboat.server.health.UsersCheck;
import dev.longboat.server.listen.Backing;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives the [HealthMonitor] of a server its checks. Immutable; holds no state.
final class HealthSetup {
    private HealthSetup() {}

    /// Returns a monitor that answers the APIs, and has not been started.
    static HealthMonitor monitor(
            ServerConfig config,
            Backing backing,
            CallResources resources,
            Optional<RunningSite> site,
            RunningBackups backups,
            CertificateCheck certificates) {
        Clock clock = Clock.system();
        Optional<HealthExchange> peers = backing.member().map(Member::healthExchange);
        HealthMonitor monitor =
                new HealthMonitor(clock, resources.membership(), found -> peers.ifPresent(it -> it.announce(found)));
        monitor.adviseOnDamageBy(() -> backups.afterDamage(config.data()));
        monitor.add(certificates);
        boolean isHistoryShared = !resources.sites().equals(Sites.NONE)
                || config.etcd().isPresent()
                || config.follow().isPresent();
        monitor.add(
                new SpaceCheck(backing.store(), () -> config.data().toFile().getTotalSpace(), isHistoryShared, clock));
        monitor.add(new ClockCheck(
                backing.store(), () -> peers.map(HealthExchange::clockOffsets).orElse(Map.of())));
        monitor.add(new UsersCheck(resources.access()));
        site.map(RunningSite::healthCheck).ifPresent(monitor::add);
        if (resources.sites() instanceof NoSite(String name, String _) && !name.isEmpty()) {
            monitor.add(() -> List.of(SiteCheck.notStarted(name)));
        }
        monitor.add(backups.healthCheck(resources.statistics()));
        resources.statistics().reportConditionsBy(monitor::report);
        return monitor;
    }
}
