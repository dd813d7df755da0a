package dev.longboat.cli.verbs.options;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options that choose the keys for a verb: one key, all keys with a prefix, or a range.
/// Confined to the main thread.
public final class KeyChoice {
    @Parameters(index = "0", arity = "0..1", paramLabel = "KEY", description = "One key.")
    private @Nullable String key;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "All keys with this prefix; '' is every key.")
    private @Nullable String prefix;

    @Option(names = "--from", paramLabel = "KEY", description = "All keys from this one.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "KEY", description = "All keys before this one.")
    private @Nullable String to;

    /// Returns the command that follows the keys. If an option names the keys, the first word is
    /// not a key but belongs to the command. Call this before [#keys].
    ///
    /// @param behind the words after the first one
    public List<String> command(List<String> behind) {
        if (key == null || (prefix == null && from == null && to == null)) {
            return behind;
        }
        List<String> whole = new ArrayList<>(List.of(key));
        whole.addAll(behind);
        key = null;
        return whole;
    }

    /// Returns whether a key or an option narrows the choice.
    public boolean isNarrowed() {
        return key != null || to != null || (prefix != null && !prefix.isEmpty()) || (from != null && !from.isEmpty());
    }

    /// Returns the option that was given an empty argument, as by a variable that is not set.
    public Optional<String> emptyOption(Call call) {
        if (call.options().all()) {
            return Optional.empty();
        }
        return "".equals(prefix) ? Optional.of("--prefix") : "".equals(from) ? Optional.of("--from") : Optional.empty();
    }

    /// Returns the chosen keys.
    ///
    /// @throws UsageException when they are not chosen in exactly one way
    public KeyRange keys(Call call) {
        if (call.options().all()) {
            if (isNarrowed()) {
                throw new UsageException("--all is every key; leave KEY, --prefix, --from and --to out");
            }
            return KeyRange.all();
        }
        boolean range = from != null || to != null;
        if ((key != null ? 1 : 0) + (prefix != null ? 1 : 0) + (range ? 1 : 0) != 1) {
            throw new UsageException("name the keys in one way: a KEY, --prefix, or --from and --to");
        }
        if (key != null) {
            Key only = call.key(key);
            if (only.size() == 0) {
                throw new UsageException("the key is empty; --prefix '' is every key");
            }
            return KeyRange.only(only);
        }
        if (to != null && to.isEmpty()) {
            throw new UsageException("--to is empty; leave it out to include the last key");
        }
        return prefix != null ? call.prefix(prefix) : call.between(from == null ? "" : from, to == null ? "" : to);
    }
}
