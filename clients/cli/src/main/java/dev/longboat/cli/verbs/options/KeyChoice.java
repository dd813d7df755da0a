package dev.longboat.cli.verbs.options;

import static dev.longboat.cli.process.UsageException.refuseIf;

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

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "All keys with this prefix.")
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

    /// Whether no option and no argument names keys.
    public boolean isEmpty() {
        return key == null && prefix == null && from == null && to == null;
    }

    /// Returns the key, if the keys are named by one.
    public Optional<Key> key(Call call) {
        return Optional.ofNullable(key).map(call::key);
    }

    /// Returns the chosen keys for a verb that changes them, or with `isDryRun` only counts them.
    public KeyRange keysToChange(Call call, boolean isDryRun) {
        KeyRange keys = keys(call);
        if (!isDryRun && !call.options().all()) {
            requireNotEmpty("--prefix", prefix);
            if (to == null) {
                requireNotEmpty("--from", from);
            } else if ("".equals(from)) {
                throw new UsageException("--from is empty; leave it out to begin at the first key");
            }
        }
        return keys.confirmed();
    }

    /// Refuses an empty argument, which often comes from a variable that is not set.
    public static void requireNotEmpty(String option, @Nullable String argument) {
        refuseIf("".equals(argument), "%s is empty, so nothing was changed; to mean every key, give --all", option);
    }

    /// Returns the chosen keys.
    ///
    /// @throws UsageException when they are not chosen in exactly one way
    public KeyRange keys(Call call) {
        if (call.options().all()) {
            refuseIf(
                    key != null
                            || to != null
                            || (prefix != null && !prefix.isEmpty())
                            || (from != null && !from.isEmpty()),
                    "--all is every key; leave KEY, --prefix, --from and --to out");
            return KeyRange.all();
        }
        boolean range = from != null || to != null;
        if ((key != null ? 1 : 0) + (prefix != null ? 1 : 0) + (range ? 1 : 0) != 1) {
            throw new UsageException("name the keys in one way: a KEY, --prefix, or --from and --to");
        }
        if (key != null) {
            Key only = call.key(key);
            refuseIf(only.size() == 0, "the key is empty");
            return KeyRange.only(only);
        }
        refuseIf(to != null && to.isEmpty(), "--to is empty; leave it out to include the last key");
        return prefix != null ? call.prefix(prefix) : call.between(from == null ? "" : from, to == null ? "" : to);
    }
}
