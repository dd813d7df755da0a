package dev.longboat.testkit;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Lets simulations look for the bugs of others. An [Exhibit] counts as found only by a seed that
/// shows the harm of the original, and in which nothing fails without the bug. Immutable; holds
/// nothing.
public final class Museum {
    private Museum() {}

    /// Plants an exhibit. In a long run, which `-Dlongboat.count` asks for, it must also be found.
    ///
    /// @return its row for the table that `scripts/test/museum` prints; empty unless this is a long
    ///     run
    /// @throws IllegalStateException when the code no longer has the place for it
    public static <E extends Enum<E> & Exhibit> Optional<String> visit(E exhibit) throws Exception {
        Property planted = exhibit.loader().property(exhibit);
        List<Long> seeds = Seeds.of(exhibit.getDeclaringClass()).seeds(0);
        if (seeds.isEmpty()) {
            return Optional.empty();
        }
        Plaque plaque = exhibit.plaque();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadCpuTime();
        int count = countUntilHarm(planted, plaque.harm(), seeds);
        double seconds = (threads.getCurrentThreadCpuTime() - start) / 1e9;
        exhibit.holds(seeds.get(count - 1));
        return Optional.of(String.format(
                Locale.ROOT,
                "museum: | %-56s | %-19s | %-7s | %-8s | %5d | %7.1f |",
                plaque.bug(),
                plaque.owner(),
                plaque.hasCause() ? "cause" : "symptom",
                exhibit.simulation(),
                count,
                seconds));
    }

    /// Returns how many seeds are run until one shows a harm. Other failures are passed over.
    ///
    /// @throws AssertionError when no seed does, with the last of the other failures as its cause
    static int countUntilHarm(Property planted, String harm, List<Long> seeds) {
        Pattern pattern = Pattern.compile(harm, Pattern.DOTALL);
        Optional<Throwable> other = Optional.empty();
        for (int at = 0; at < seeds.size(); at++) {
            try {
                planted.holds(seeds.get(at));
            } catch (Exception | AssertionError failure) {
                if (pattern.matcher(String.valueOf(failure.getMessage())).find()) {
                    return at + 1;
                }
                other = Optional.of(failure);
            }
        }
        throw new AssertionError("none of " + seeds.size() + " seeds has shown: " + harm, other.orElse(null));
    }
}
