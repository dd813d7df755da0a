package dev.longboat.cli.verbs.imports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.RangeCursor;
import dev.longboat.api.RangeQuery;
import dev.longboat.cli.output.ShownText;
import dev.longboat.cli.run.Call;
import dev.longboat.client.LongboatException;
import dev.longboat.formats.Pair;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/// Names stored keys that lie among those of a file and that it lacks, such as the last item of a
/// list that has become shorter. Immutable; holds nothing.
final class Leftovers {
    private static final int NAMED_MAX = 5;
    private static final int FOLDERS_MAX = 100;

    private Leftovers() {}

    static void tell(Call call, byte[] prefix, NavigableMap<Key, Pair> file) {
        List<String> names = new ArrayList<>();
        for (byte[] folder : prefix.length > 0 ? List.of(prefix) : folders(file)) {
            RangeQuery query =
                    RangeQuery.of(KeyRange.prefix(folder)).withoutValues().limit(file.size() + NAMED_MAX + 1L);
            try (RangeCursor keys = call.client().range(query)) {
                while (names.size() <= NAMED_MAX && keys.hasNext()) {
                    Key key = keys.next().key();
                    if (!file.containsKey(key)) {
                        names.add(names.size() < NAMED_MAX ? ShownText.of(key) : "...");
                    }
                }
            } catch (LongboatException _) {
                break; // An import does not depend on reading the keys around its own.
            }
        }
        if (!names.isEmpty()) {
            call.say(
                    "keys that the source lacks stay, unless you give --replace and a prefix: %s",
                    String.join(", ", names));
        }
    }

    /// Returns the outermost folders of a file. A single value may have been a list before.
    private static List<byte[]> folders(NavigableMap<Key, Pair> file) {
        return file.keySet().stream()
                .map(key -> new String(key.bytes(), ISO_8859_1) + "/")
                .map(name -> name.substring(0, name.indexOf('/', 1) + 1))
                .distinct()
                .limit(FOLDERS_MAX)
                .map(name -> name.getBytes(ISO_8859_1))
                .toList();
    }
}
