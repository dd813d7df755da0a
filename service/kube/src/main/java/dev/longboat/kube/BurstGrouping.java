package dev.longboat.kube;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Divides changes into [Burst]s: the connected components of the changes that share a *tie*, such
/// as their namespace, and follow each other closely. A *steady* series, such as the Pods of a
/// build runner, would bridge all pauses, and so has no ties to its neighbours. A *loose* series,
/// whose names or namespaces vary, has none to other namespaces. Confined to one thread.
final class BurstGrouping {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    /// The pause for ties that say little, and so must come from one command.
    private static final Duration SHORT_PAUSE = Duration.ofSeconds(2);

    /// A series begins a new round after this pause, and is steady with so many rounds.
    private static final Duration ROUND_PAUSE = Duration.ofMillis(500);

    private static final int STEADY_ROUNDS = 3;
    private static final Pattern NAME_SUFFIX = Pattern.compile("[-.\\d].*");

    /// The last word of a name, or all from the first word with a digit on.
    private static final Pattern SHORT_SUFFIX = Pattern.compile("-[^-]*(\\d.*|$)|\\d.*");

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
            return List.of(new Tie("gap " + change.gap.get().after(), FOREVER));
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
        List<Tie> ties =
                new ArrayList<>(List.of(new Tie(change.looseSeries.orElse("kind " + key.folder()), SHORT_PAUSE)));
        if (!key.scope().isEmpty()) {
            ties.add(new Tie("namespace " + key.scope(), PAUSE));
        }
        // Pods and Jobs come and go even where no series shows.
        if (change.looseSeries.isEmpty() && !key.isIn("pods", "jobs")) {
            change.provenance.managers().forEach(name -> ties.add(new Tie("manager " + name, SHORT_PAUSE)));
        }
        return ties;
    }

    /// Names the changes of one actor to objects of one kind and namespace whose names begin alike.
    /// Namespaces must be more alike, because all of a cluster's often begin with the same word.
    private static String series(Change change) {
        return series(change, change.key().isIn(ObjectKey.NAMESPACES) ? SHORT_SUFFIX : NAME_SUFFIX);
    }

    private static String series(Change change, Pattern suffix) {
        return change.actor() + " of " + change.key().parent() + stem(change, suffix);
    }

    private static String stem(Change change, Pattern suffix) {
        return suffix.matcher(change.key().name()).replaceFirst("");
    }

    /// Marks the changes of every steady or loose series. The most similar ones are taken out
    /// first, so that they draw no neighbour into a wider series.
    static void markSteady(List<Change> changes) {
        unmarkedSeries(changes, BurstGrouping::series).forEach(BurstGrouping::markIfSteady);
        unmarkedSeries(changes, it -> series(it, NAME_SUFFIX)).forEach(BurstGrouping::markIfSteady);
        List<Change> deletions = changes.stream().filter(Change::isDeletion).toList();
        unmarkedSeries(deletions, it -> it.key().parent()).forEach(BurstGrouping::markIfLoose);
        unmarkedSeries(deletions, it -> it.key().folder() + " " + stem(it, NAME_SUFFIX))
                .forEach(BurstGrouping::markIfLoose);
    }

    /// Divides the changes that are in no series yet by a name, and at their pauses.
    private static List<List<Change>> unmarkedSeries(List<Change> changes, Function<Change, String> name) {
        List<List<Change>> all = new ArrayList<>();
        Map<String, List<Change>> open = new HashMap<>();
        origins(changes)
                .filter(it -> it.gap.isEmpty() && !it.isSteady && it.looseSeries.isEmpty())
                .forEach(change -> {
                    List<Change> series = open.get(name.apply(change));
                    if (series == null || !isWithin(PAUSE, series.getLast(), change)) {
                        series = new ArrayList<>();
                        open.put(name.apply(change), series);
                        all.add(series);
                    }
                    series.add(change);
                });
        return all;
    }

    private static void markIfSteady(List<Change> series) {
        if (rounds(series, PAUSE) >= STEADY_ROUNDS) {
            series.forEach(change -> change.isSteady = true);
        }
    }

    /// Where objects come and go, their kind does not tie them. Otherwise it is a slow command.
    private static void markIfLoose(List<Change> series) {
        Change first = series.getFirst();
        if (!isWithin(PAUSE, first, series.getLast()) && rounds(series, FOREVER) >= STEADY_ROUNDS) {
            boolean isChurn =
                    2 * series.stream().filter(it -> isMadeAfter(first, it)).count() > series.size();
            series.forEach(it -> it.looseSeries =
                    Optional.of("loose " + (isChurn ? series(it) : it.key().folder())));
        }
    }

    /// A round is what one command can have done: quickly, and to objects that existed before it.
    private static int rounds(List<Change> series, Duration roundMax) {
        int rounds = 1;
        Change start = series.getFirst();
        Change previous = start;
        for (Change change : series) {
            if (!isWithin(ROUND_PAUSE, previous, change)
                    || !isWithin(roundMax, start, change)
                    || isMadeAfter(start, change)) {
                rounds++;
                start = change;
            }
            previous = change;
        }
        return rounds;
    }

    private static boolean isMadeAfter(Change earlier, Change change) {
        return change.before.map(Candidate::createRevision).orElse(0L) > earlier.revision();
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
