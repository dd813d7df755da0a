package dev.longboat.kube;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Divides changes into [Burst]s: the connected components of the changes that share a *tie*, such
/// as their namespace, and follow each other closely. A *steady* series, such as the Pods of a
/// build runner, would bridge all pauses, and so has no ties to its neighbours. Confined to one
/// thread.
final class BurstGrouping {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /// The pause for ties that say little, and so must come from one command.
    private static final Duration SHORT_PAUSE = Duration.ofSeconds(2);

    /// A series begins a new round after this pause, and is steady with so many rounds.
    private static final Duration ROUND_PAUSE = Duration.ofMillis(500);

    private static final int STEADY_ROUNDS = 3;
    private static final Pattern NAME_SUFFIX = Pattern.compile("[-.\\d].*");

    private record Tie(String name, Duration pause) {}

    /// A disjoint-set forest. A root has no entry.
    private final Map<Change, Change> parents = new HashMap<>();

    private BurstGrouping() {}

    /// Returns the groups of some changes, which are oldest first and have their causes with them.
    static List<List<Change>> of(List<Change> changes) {
        BurstGrouping forest = new BurstGrouping();
        Map<Tie, Change> latest = new HashMap<>();
        origins(changes)
                .forEach(change -> ties(change).forEach(tie -> {
                    Change previous = latest.put(tie, change);
                    if (previous != null && isWithin(tie.pause(), previous, change)) {
                        forest.join(previous, change);
                    }
                }));
        // A revision begins at most one burst, so that its number names that.
        Map<Change, Long> starts = new HashMap<>();
        Map<Long, List<Change>> groups = new TreeMap<>();
        changes.stream().filter(change -> !change.isRoutine).forEach(change -> {
            long start = starts.computeIfAbsent(forest.root(change.origin()), _ -> change.revision());
            groups.computeIfAbsent(start, _ -> new ArrayList<>()).add(change);
        });
        return List.copyOf(groups.values());
    }

    private static Stream<Change> origins(List<Change> changes) {
        return changes.stream().filter(change -> !change.isRoutine && change.cause.isEmpty());
    }

    private static List<Tie> ties(Change change) {
        if (change.gap.isPresent()) {
            return List.of(new Tie("gap " + change.gap.get().after(), ChronoUnit.FOREVER.getDuration()));
        }
        List<Tie> ties = new ArrayList<>(List.of(new Tie(series(change), PAUSE)));
        String release = change.provenance.release();
        if (!release.isEmpty() && change.isDeletion()) {
            ties.add(new Tie("release " + release, PAUSE));
        }
        if (!release.isEmpty() && (change.isDeletion() || isUpgrade(change))) {
            ties.add(new Tie("upgrade " + release, SHORT_PAUSE));
        }
        if (!change.isSteady) {
            ties.addAll(change.isDeletion() ? tiesOfDeletion(change) : List.of(new Tie(change.actor(), PAUSE)));
        }
        return ties;
    }

    private static boolean isUpgrade(Change change) {
        return change.type() == Change.Type.EDITED
                && change.manager().equalsIgnoreCase(Provenance.HELM)
                && !Provenance.HELM_RECORD.matcher(change.key().name()).matches();
    }

    private static List<Tie> tiesOfDeletion(Change change) {
        ObjectKey key = change.key();
        List<Tie> ties = new ArrayList<>(List.of(new Tie("kind " + key.folder(), SHORT_PAUSE)));
        if (!key.scope().isEmpty()) {
            ties.add(new Tie("namespace " + key.scope(), PAUSE));
        }
        if (!key.isIn("pods", "jobs")) { // These come and go even where no series shows.
            change.provenance.managers().forEach(name -> ties.add(new Tie("manager " + name, SHORT_PAUSE)));
        }
        return ties;
    }

    /// Names the changes of one actor to objects of one kind and namespace whose names begin alike.
    private static String series(Change change) {
        return change.actor() + " of " + change.key().parent()
                + NAME_SUFFIX.matcher(change.key().name()).replaceFirst("");
    }

    /// Marks the changes of every steady series.
    static void markSteady(List<Change> changes) {
        Map<String, List<Change>> open = new HashMap<>();
        origins(changes).filter(change -> change.gap.isEmpty()).forEach(change -> {
            List<Change> series = open.computeIfAbsent(series(change), _ -> new ArrayList<>());
            if (!series.isEmpty() && !isWithin(PAUSE, series.getLast(), change)) {
                markIfSteady(series);
                series.clear();
            }
            series.add(change);
        });
        open.values().forEach(BurstGrouping::markIfSteady);
    }

    /// A round is what one command can have done: quickly, and to objects that existed before it.
    private static void markIfSteady(List<Change> series) {
        int rounds = 1;
        Change start = series.getFirst();
        Change previous = start;
        for (Change change : series) {
            if (!isWithin(ROUND_PAUSE, previous, change)
                    || !isWithin(PAUSE, start, change)
                    || change.before.map(Candidate::createRevision).orElse(0L) > start.revision()) {
                rounds++;
                start = change;
            }
            previous = change;
        }
        if (rounds >= STEADY_ROUNDS) {
            series.forEach(change -> change.isSteady = true);
        }
    }

    private static boolean isWithin(Duration pause, Change earlier, Change later) {
        return Duration.between(earlier.time(), later.time()).compareTo(pause) <= 0;
    }

    private void join(Change earlier, Change later) {
        if (!root(earlier).equals(root(later))) {
            parents.put(root(later), root(earlier));
        }
    }

    private Change root(Change change) {
        Change root = change;
        for (Change parent = parents.get(root); parent != null; parent = parents.get(root)) {
            parents.put(root, parents.getOrDefault(parent, parent));
            root = parent;
        }
        return root;
    }
}
