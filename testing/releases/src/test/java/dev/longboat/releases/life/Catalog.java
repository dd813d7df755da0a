package dev.longboat.releases.life;

import dev.longboat.rig.Door;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// All events and uses. Holds no state.
final class Catalog {
    /// The lives of the table. Events share a life if they need the same costly kind of store.
    static final List<List<Event>> LIVES = List.of(
            List.of(new Restart(false)),
            List.of(new Restart(true)),
            List.of(new Restore()),
            List.of(new FoundFrom()),
            List.of(new Salvage(false)),
            List.of(new Salvage(true)),
            List.of(new RepairFromBackups()),
            List.of(new TrimAndVacuum()),
            List.of(new FullStore()),
            List.of(new NewLeader(), new OldOptions()),
            List.of(new NodeRecovery()),
            List.of(new CopyOutage(false), new CopyOutage(true)),
            List.of(new SwitchFromEtcd()),
            List.of(new Upgrade()));

    static final List<Event> EVENTS = LIVES.stream().flatMap(List::stream).toList();

    /// The stores of the table, which have all uses among them. A site cannot be a copy, and
    /// backups would repair the damage.
    enum Kind {
        COPY,
        SITE,
        DAMAGED;

        /// Returns new uses.
        List<Use> uses() {
            return switch (this) {
                case COPY -> join(List.of(new LiveCopyUse("/"), new BackupsUse()), applications());
                case SITE -> List.of(new SiteUse(), new BackupsUse(), new KubeUse());
                case DAMAGED -> List.of(new RetentionUse(), new DamageUse());
            };
        }

        /// Returns new uses for a life. Among them is a live copy if an event needs one.
        List<Use> uses(List<Event> life) {
            return life.stream().anyMatch(CopyOutage.class::isInstance)
                    ? join(uses(), List.of(new LiveCopyUse("/")))
                    : uses();
        }
    }

    private Catalog() {}

    /// Returns any uses that can share a store.
    static List<Use> draw(Random random) {
        int role = random.nextInt(4);
        if (role == 0) { // The copy of a whole etcd has no other keys.
            return join(
                    List.of(new LiveCopyUse(""), new KubeUse()),
                    some(List.of(new UsersUse(), new BackupsUse()), random));
        }
        List<Use> first = role == 1
                ? List.of(new LiveCopyUse("/"))
                : role == 2 ? List.of(new SiteUse()) : List.of(new RetentionUse(), new PastUse());
        Use care = random.nextInt(3) == 0 ? new DamageUse() : new BackupsUse();
        return join(first, some(join(List.of(care), applications()), random));
    }

    private static List<Use> applications() {
        return List.of(
                new UsersUse(),
                new PastUse(),
                new WatchUse(),
                new LeaseUse(),
                new QueueUse(),
                new EtcdApiUse(),
                new KubeUse(),
                new ClassicUse(Door.BASIC),
                new ClassicUse(Door.TIMESTAMP),
                new ClassicUse(Door.COUNTER),
                new ClassicUse(Door.TEXT));
    }

    private static List<Use> some(List<Use> uses, Random random) {
        return uses.stream().filter(_ -> random.nextInt(4) > 0).toList();
    }

    private static List<Use> join(List<Use> first, List<Use> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
