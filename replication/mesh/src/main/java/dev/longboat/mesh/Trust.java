package dev.longboat.mesh;

import java.util.Map;
import java.util.Set;

/// The sites with which this one exchanges updates. Immutable.
///
/// @param introduced the names of those that have been introduced
/// @param confined the grants of those among them that this site confines
/// @param acceptsAnybody whether others are accepted too
record Trust(Set<String> introduced, Map<String, SiteGrants> confined, boolean acceptsAnybody) {
    static final Trust ANYBODY = new Trust(Set.of(), Map.of(), true);

    boolean accepts(String site) {
        return acceptsAnybody || introduced.contains(site);
    }
}
