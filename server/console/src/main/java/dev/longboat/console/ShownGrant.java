package dev.longboat.console;

import dev.longboat.access.Grant;
import dev.longboat.access.Right;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A right on some keys, as documents have it: on one key, on all with a prefix, or on those
/// between two places. Immutable.
///
/// @param may `read`, `write` or `admin`
/// @param all true for every key. A caller must say so, because a prefix may be empty by mistake
/// @param from the first key; empty for the first of all
/// @param to the key before which it ends; empty for the end
record ShownGrant(
        String may,
        Optional<Boolean> all,
        Optional<String> key,
        Optional<String> prefix,
        Optional<String> from,
        Optional<String> to) {
    static List<ShownGrant> all(List<Grant> grants) {
        return grants.stream().map(ShownGrant::of).toList();
    }

    static ShownGrant of(Grant grant) {
        KeyRange keys = grant.keys();
        Optional<String> first = Optional.of(text(keys.first()));
        boolean isKey = keys.single().isPresent();
        boolean isPrefix = !isKey && keys.equals(KeyRange.prefix(keys.first()));
        boolean isRange = !isKey && !isPrefix;
        return new ShownGrant(
                Json.word(grant.right()),
                Json.ifTrue(keys.equals(KeyRange.all())),
                first.filter(_ -> isKey),
                first.filter(_ -> isPrefix),
                first.filter(_ -> isRange),
                keys.end().filter(_ -> isRange).map(ShownGrant::text));
    }

    /// Returns a place among the keys as people may read it.
    private static String text(byte[] place) {
        return new String(place, StandardCharsets.UTF_8);
    }

    /// Returns what a caller means by this.
    Grant grant() {
        Right right = Stream.of(Right.values())
                .filter(each -> Json.word(each).equals(may))
                .findFirst()
                .orElseThrow(() -> Json.malformed("may must be read, write or admin"));
        return new Grant(right, keys());
    }

    private KeyRange keys() {
        if (Stream.of(key, prefix, from, to).flatMap(Optional::stream).anyMatch(ShownGrant::isInexact)) {
            throw Json.malformed("a key of this role is not UTF-8; change the role with lbclient role");
        }
        Optional<String> begins = prefix.flatMap(Json::ifText);
        boolean isAll = all.orElse(false);
        boolean isRange = from.flatMap(Json::ifText).isPresent() || to.isPresent();
        if (Stream.of(isAll, key.isPresent(), begins.isPresent(), isRange)
                        .filter(is -> is)
                        .count()
                != 1) {
            throw Json.malformed("a range needs one of: a key, a prefix that is not empty, from and to, or all=true");
        }
        if (isRange) {
            return to.map(end -> KeyRange.between(from.orElse(""), end))
                    .orElseGet(() -> KeyRange.from(from.orElse("")));
        }
        return key.map(name -> KeyRange.only(Key.of(name)))
                .or(() -> begins.map(KeyRange::prefix))
                .orElseGet(KeyRange::all);
    }

    /// Whether a text stands for other bytes than its own, as after [#text].
    private static boolean isInexact(String text) {
        return text.indexOf('\uFFFD') >= 0
                || !StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }
}
