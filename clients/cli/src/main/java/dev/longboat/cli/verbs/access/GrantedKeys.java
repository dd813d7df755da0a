package dev.longboat.cli.verbs.access;

import dev.longboat.api.KeyRange;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.client.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The words for the keys of a grant: `all`, `key:KEY`, `prefix:PREFIX` or `range:FROM..TO`. In a
/// range, an empty TO is the end of the store. Immutable; holds nothing.
public final class GrantedKeys {
    private static final String ALL = "all";
    private static final String KEY = "key:";
    private static final String PREFIX = "prefix:";
    private static final String RANGE = "range:";
    private static final String TO = "..";

    private GrantedKeys() {}

    /// Returns the grants that the options `--read`, `--write` and `--admin` name.
    public static List<Grant> grants(Call call, List<String> read, List<String> write, List<String> admin) {
        List<Grant> grants = new ArrayList<>();
        read.forEach(keys -> grants.add(new Grant(Grant.Right.READ, of(call, "--read", keys))));
        write.forEach(keys -> grants.add(new Grant(Grant.Right.WRITE, of(call, "--write", keys))));
        admin.forEach(keys -> grants.add(new Grant(Grant.Right.ADMIN, of(call, "--admin", keys))));
        return grants;
    }

    /// Returns the keys that a word selects. Only `all` selects every key, so that a script whose
    /// variable is not set does not grant them all.
    ///
    /// @param place the option with the word
    static KeyRange of(Call call, String place, String word) {
        if (word.equals(ALL)) {
            return KeyRange.all();
        }
        if (word.startsWith(KEY) && word.length() > KEY.length()) {
            return KeyRange.only(call.key(word.substring(KEY.length())));
        }
        if (word.startsWith(PREFIX) && word.length() > PREFIX.length()) {
            return call.prefix(word.substring(PREFIX.length()));
        }
        int to = word.indexOf(TO, RANGE.length());
        if (word.startsWith(RANGE) && to >= 0 && !word.equals(RANGE + TO)) {
            return call.between(word.substring(RANGE.length(), to), word.substring(to + TO.length()));
        }
        throw new UsageException(
                "%s: keys are all, key:KEY, prefix:PREFIX or range:FROM..TO, and not '%s'", place, word);
    }

    /// Returns the word for these keys. Bytes that are not text are escaped, as in tables.
    static String shown(KeyRange keys) {
        String first = ShownText.of(keys.first());
        if (keys.isPrefix()) {
            return first.isEmpty() ? ALL : PREFIX + first;
        }
        return keys.single().isPresent()
                ? KEY + first
                : RANGE + first + TO + keys.end().map(ShownText::of).orElse("");
    }

    /// Returns the name of a right as the options spell it.
    static String right(Grant grant) {
        return grant.right().name().toLowerCase(Locale.ROOT);
    }

    /// Returns a grant as the option that gives it: `--read prefix:app/`.
    public static String option(Grant grant) {
        return "--" + right(grant) + " " + shown(grant.keys());
    }
}
