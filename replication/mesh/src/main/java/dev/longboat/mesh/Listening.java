package dev.longboat.mesh;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What a site wants to hear from its broker. Immutable.
///
/// Some brokers, such as RabbitMQ, take a dot for the end of a topic's level, so that `+` does not
/// match a name with one. The topics stay as earlier releases and access rules know them, and the
/// site also subscribes with one `+` for each part of such a name.
///
/// @param dots the numbers of dots in the names of the senders
/// @param heartbeatMillis for how long it is normal to hear nothing
record Listening(boolean hearsBroadcasts, Set<Integer> dots, long heartbeatMillis) {
    static final Listening USUAL = new Listening(true, Set.of(0), UpdatePublisher.HEARTBEAT_MILLIS);

    /// How many dots are expected in the name of a site that nobody has introduced.
    private static final int GUEST_DOTS_MAX = 3;

    /// The messages to all or to this site, from the senders with some number of dots.
    record Channel(int dots, boolean isBroadcast) {
        String filter(String topic, String site) {
            return topic + "/from/" + "+/".repeat(1 + dots) + (isBroadcast ? "all" : "to/" + site);
        }
    }

    static Listening of(SiteOptions options, Trust trust, boolean hearsBroadcasts) {
        IntStream known = Stream.concat(Stream.of("", options.name()), trust.introduced().stream())
                .mapToInt(name -> name.length() - name.replace(".", "").length());
        IntStream dots =
                trust.acceptsAnybody() ? IntStream.concat(known, IntStream.rangeClosed(1, GUEST_DOTS_MAX)) : known;
        return new Listening(
                hearsBroadcasts,
                dots.boxed().collect(Collectors.toSet()),
                options.heartbeat().toMillis());
    }

    List<Channel> channels() {
        return dots.stream()
                .sorted()
                .flatMap(count -> Stream.of(new Channel(count, true), new Channel(count, false)))
                .filter(channel -> hearsBroadcasts || !channel.isBroadcast())
                .toList();
    }
}
