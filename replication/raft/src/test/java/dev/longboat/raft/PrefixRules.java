package dev.longboat.raft;

import dev.longboat.api.InvalidRequestException;
import dev.longboat.api.Key;
import dev.longboat.api.KeyCursor;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Order;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.Revert;
import dev.longboat.api.RevisionException;
import dev.longboat.api.View;
import dev.longboat.engine.Snapshot;
import dev.longboat.engine.Store;
import dev.longboat.testkit.Samples;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A program that gives prefixes a shorter history, moves their horizons, and reads the past at any
/// node. That is what it was, or is refused with the name of a prefix (RA3). It has its own chance,
/// and does nothing in most seeds. Confined to the test's thread.
final class PrefixRules {
    private static final int SEEDS = 23;

    /// Of so many seeds, these have rules.
    private static final Set<Integer> RULED = Set.of(7, 9, 11, 14, 15, 18);

    private static final KeyRange FOLDER = KeyRange.prefix("folder/");
    private static final List<KeyRange> RANGES = Stream.of("", "a", "b", "folder/0", "folder/1", "l")
            .map(KeyRange::prefix)
            .toList();

    private final World world;
    private final Samples samples;
    private final boolean isActive;

    /// What each of the ranges held at some revisions, when these were the newest.
    private final NavigableMap<Long, List<List<Object>>> past = new TreeMap<>();

    PrefixRules(World world, long seed) {
        this.world = world;
        this.samples = new Samples(~seed);
        this.isActive = RULED.contains(Math.floorMod(seed, SEEDS));
    }

    void use(Program program, List<Machine> machines) {
        if (isActive) {
            machines.get(samples.below(machines.size())).look(this::checkPast);
            machines.get(samples.below(machines.size()))
                    .node()
                    .ifPresent(node -> program.attempt(() -> change(node.store())));
        }
    }

    private void change(Store store) {
        List<RetentionRule> rules = store.prefixHorizons().rules();
        try {
            if (rules.isEmpty() || samples.oneIn(6)) {
                store.configureRetentionRules(Stream.of(
                                samples.oneOf("a", "alive"), samples.oneOf("folder/", "folder/1"), "lock")
                        .filter(_ -> !samples.oneIn(3))
                        .map(prefix -> RetentionRule.of(prefix, Duration.ofMinutes(samples.oneOf(1, 1, 60))))
                        .toList());
                world.note("rules for prefixes set", rules);
            } else if (samples.oneIn(3)) {
                long then = Math.max(store.oldestRevision(), store.revision() - samples.below(30));
                List<Key> forgotten = store.prefixHorizons().forgottenAt(FOLDER, then);
                if (store.revert(Revert.to(FOLDER, then).without(forgotten), "").keys() > 0 && !forgotten.isEmpty()) {
                    world.note("reverts without a prefix", forgotten);
                }
            } else {
                store.trimTo(rules.get(samples.below(rules.size())).prefix(), store.revision() - samples.below(4));
                world.note("prefixes trimmed", rules);
            }
        } catch (InvalidRequestException e) {
            // The feature is not announced, the store's age is shorter, or the rule has gone.
            world.require(e.reason() == InvalidRequestException.Reason.CONFLICT, e::toString);
        }
    }

    private void checkPast(Store store) {
        long newest = store.revision();
        past.computeIfAbsent(
                newest,
                _ -> RANGES.stream().map(keys -> read(store, keys, newest)).toList());
        past.subMap(store.oldestRevision(), true, newest, true).forEach((revision, contents) -> {
            int index = samples.below(RANGES.size());
            KeyRange keys = RANGES.get(index);
            List<Key> forgotten = store.prefixHorizons().forgottenAt(keys, revision);
            try {
                List<Object> found = read(store, keys, revision);
                world.require(
                        forgotten.isEmpty() && found.equals(contents.get(index)),
                        () -> keys + " at revision " + revision + " is now " + found);
            } catch (RevisionException e) {
                world.require(e.prefix().filter(forgotten::contains).isPresent(), e::toString);
                world.note("reads of forgotten prefixes refused", e.prefix());
            }
        });
    }

    private static List<Object> read(Store store, KeyRange range, long revision) {
        List<Object> contents = new ArrayList<>();
        try (Snapshot snapshot = store.snapshot(View.at(revision));
                KeyCursor keys = snapshot.keys(range, Order.ASCENDING)) {
            while (keys.next()) {
                contents.add(keys.current().version());
            }
        }
        return contents;
    }
}
