package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Hands on the pairs of the documents that were chosen. They are held until the end only if later
/// ones may override or repeat them. Confined to one thread.
final class Documents {
    private static final int PAIR_OVERHEAD_BYTES = 300;

    private final byte[] prefix;
    private final ReadOptions options;
    private final PairSink sink;
    private final SpringProfiles profiles;

    /// The pairs of the present document, by their names in ISO 8859-1.
    private final NavigableMap<String, Pair> held = new TreeMap<>();

    /// All pairs of each name, if equal names become a list.
    private final Map<String, List<Pair>> lists = new LinkedHashMap<>();

    private long heldBytes;
    private Optional<String> slashed = Optional.empty();
    private int count;
    private boolean isAtStart = true;
    private boolean allHavePrefix = true;

    Documents(byte[] prefix, ReadOptions options, PairSink sink) {
        this.prefix = prefix;
        this.options = options;
        this.sink = sink;
        this.profiles = new SpringProfiles(prefix, options.profiles());
    }

    /// Refuses a further document, unless the user has said which ones count.
    void requireChoice(long line) throws FormatException {
        if (options.document() == 0 && options.profiles().isEmpty()) {
            throw new FormatException(line, Problem.SEVERAL_DOCUMENTS);
        }
    }

    /// Ends a document. One without pairs is not counted.
    void next() throws FormatException {
        isAtStart = true;
        if (!options.profiles().isEmpty()) {
            profiles.merge(held);
            held.clear();
        }
    }

    /// Notes that a nested name begins. If the last one wins, an earlier list of this name goes.
    void enter(List<String> path) {
        if (slashed.isEmpty() && path.getLast().contains("/")) {
            slashed = Optional.of(FormatException.shown(path.getLast()));
        }
        if (options.lastWins()) {
            String name = new String(String.join("/", path).getBytes(UTF_8), ISO_8859_1);
            boolean isChosen = options.document() == 0 || options.document() == count + (isAtStart ? 1 : 0);
            if (isChosen) {
                held.remove(name);
                if (!held.subMap(name + "/0", name + "/00").isEmpty()) {
                    held.subMap(name + "/0", name + "/:").clear(); // A colon follows the digits.
                }
            }
        }
    }

    void add(byte[] name, byte[] value, long line, long expiresMillis) throws IOException {
        count += isAtStart ? 1 : 0;
        isAtStart = false;
        if (options.document() != 0 && options.document() != count) {
            return;
        }
        allHavePrefix &= Arrays.mismatch(prefix, name) == prefix.length;
        Pair pair = Pair.checked(prefix, name, value, line).until(expiresMillis);
        if (options.makesLists()) {
            reserve(pair);
            lists.computeIfAbsent(new String(name, ISO_8859_1), _ -> new ArrayList<>())
                    .add(pair);
        } else if (options.lastWins() || !options.profiles().isEmpty()) {
            hold(new String(name, ISO_8859_1), pair);
        } else {
            sink.accept(pair);
        }
    }

    private void reserve(Pair pair) throws FormatException {
        heldBytes += 3L * pair.key().length + pair.value().length + PAIR_OVERHEAD_BYTES;
        if (heldBytes > options.memoryBytesMax()) {
            throw new FormatException(pair.line(), Problem.TOO_MUCH_TO_MERGE, options.memoryBytesMax() >> 20);
        }
    }

    private void hold(String name, Pair pair) throws FormatException {
        reserve(pair);
        Pair earlier = held.put(name, pair);
        if (earlier != null && !options.lastWins()) {
            throw new FormatException(
                    pair.line(), Problem.KEY_TWICE, FormatException.shown(pair.key()), earlier.line());
        }
    }

    /// Hands on what was held.
    void finish(List<Warning> warnings) throws IOException {
        next();
        if (options.document() > count) {
            throw new FormatException(0, Problem.DOCUMENT_MISSING, options.document(), count);
        }
        slashed.ifPresent(name -> warnings.add(Warning.Kind.SLASH.with(name)));
        if (allHavePrefix && count > 0 && prefix.length > 0) {
            warnings.add(Warning.Kind.PREFIX_TWICE.with(FormatException.shown(prefix)));
        }
        for (Pair pair : options.profiles().isEmpty() ? held.values() : profiles.finish(warnings)) {
            sink.accept(pair);
        }
        for (List<Pair> items : lists.values()) {
            for (int i = 0; i < items.size(); i++) {
                Pair item = items.get(i);
                byte[] index = ("/" + i).getBytes(UTF_8);
                sink.accept(items.size() == 1 ? item : item.renamed(item.key(), index));
            }
        }
    }
}
