package dev.longboat.api;

import java.util.List;

/// The prefixes of a store that have a shorter history than the rest, at one moment. Immutable.
///
/// ```java
/// List<Key> forgotten = store.prefixHorizons().forgottenAt(KeyRange.all(), yesterday);
/// store.revert(Revert.to(KeyRange.all(), yesterday), forgotten, "ada");
/// ```
///
/// @param all in the order of the prefixes. Only those of removed rules may overlap others
public record PrefixHorizons(List<PrefixHorizon> all) {
    /// Those of a store without rules.
    public static final PrefixHorizons NONE = new PrefixHorizons(List.of());

    public PrefixHorizons {
        all = List.copyOf(all);
    }

    /// Returns the rules that are in force.
    public List<RetentionRule> rules() {
        return all.stream()
                .flatMap(each -> each.age().map(age -> new RetentionRule(each.prefix(), age)).stream())
                .toList();
    }

    /// Returns the prefixes because of which a read of these keys is refused.
    ///
    /// @param revision that of the read; 0 for the newest
    public List<Key> forgottenAt(KeyRange keys, long revision) {
        return all.stream()
                .filter(each -> revision > 0
                        && revision < each.oldestRevision()
                        && each.keys().overlaps(keys))
                .map(PrefixHorizon::prefix)
                .toList();
    }

    /// Returns the parts of a range that are not [#forgottenAt] a revision, in order.
    public List<KeyRange> keptAt(KeyRange keys, long revision) {
        return keys.without(forgottenAt(keys, revision));
    }

    /// Returns the highest horizon of the prefixes that a range touches; 1 if it touches none.
    public long oldestRevision(KeyRange keys) {
        return all.stream()
                .filter(each -> each.keys().overlaps(keys))
                .mapToLong(PrefixHorizon::oldestRevision)
                .reduce(1, Math::max);
    }
}
