package dev.longboat.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.longboat.access.GuardedStore;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.api.Tally;
import dev.longboat.api.UnfinishedChangeException;
import dev.longboat.api.internal.ChangeChain;
import dev.longboat.api.internal.SweptBatch;
import dev.longboat.calls.RefusedException;
import dev.longboat.engine.internal.shared.Caller;
import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.survey.Child;
import dev.longboat.survey.KeyFilter;
import dev.longboat.survey.LazyChild;
import dev.longboat.survey.Page;
import dev.longboat.survey.Search;
import dev.longboat.survey.Survey;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/// Answers what is, or was, in a folder, and deletes one. Immutable; holds no state.
final class FolderCalls {
    private static final int ROWS = 200;

    /// The most folders that may be open in a tree. Each of them costs as much as a list.
    static final int OPEN_MAX = 200;

    private FolderCalls() {}

    static Object tree(Question question) {
        try (Survey survey = question.survey()) {
            Tree tree = new Tree(survey, open(question), question.flag("deleted"), Seen.of(question), Rows.main());
            boolean _ = tree.add(new byte[0], 0);
            return new TreeAnswer(
                    survey.revision(),
                    tree.rows(),
                    LeftOut.of(survey, new byte[0]).shown());
        }
    }

    /// Returns the folders that are open. Each of them is percent-encoded, because a key may have
    /// commas and need not be text.
    private static Set<Key> open(Question question) {
        String[] folders = question.text("open").orElse("").split(",", OPEN_MAX + 1);
        if (folders.length > OPEN_MAX) {
            throw Json.malformed("open names more than " + OPEN_MAX + " folders");
        }
        return Arrays.stream(folders)
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Key.of(percentDecoded(folder)))
                .collect(Collectors.toSet());
    }

    private static byte[] percentDecoded(String text) {
        String bytes = new String(text.replace("+", "%2B").getBytes(UTF_8), ISO_8859_1);
        try {
            return URLDecoder.decode(bytes, ISO_8859_1).getBytes(ISO_8859_1);
        } catch (IllegalArgumentException _) {
            throw Json.malformed("open has a % that is not followed by two hexadecimal digits");
        }
    }

    /// The rows of a tree that somebody sees. The others have only their names. Immutable.
    ///
    /// @param to the first row that is not seen any more
    private record Seen(long from, long to) {
        static Seen of(Question question) {
            long from = question.number("seen_from", 0, 0, Integer.MAX_VALUE);
            return new Seen(from, question.number("seen_to", Integer.MAX_VALUE, from, Integer.MAX_VALUE));
        }

        boolean contains(int row) {
            return row >= from && row < to;
        }
    }

    /// A tree that grows. Confined to one thread.
    private record Tree(Survey survey, Set<Key> open, boolean withDeleted, Seen seen, Rows rows) {
        /// Adds what is in a folder, and in its folders that are open. What there is no room for is
        /// left out, like what a folder has beyond the rows that a tree shows.
        ///
        /// @param prefix that of the folder; empty for the whole store
        /// @return false if there is no room for anything else
        boolean add(byte[] prefix, int depth) {
            Page<LazyChild> page = survey.names(prefix, Optional.empty(), withDeleted, ROWS);
            boolean hasRoom = page.rows().stream().allMatch(lazy -> add(lazy, depth));
            if (!hasRoom || page.next().isPresent()) {
                rows.end(new TreeAnswer.MoreRow(PrefixName.of(prefix), depth, true));
            }
            return hasRoom;
        }

        private boolean add(LazyChild lazy, int depth) {
            TreeAnswer.Row row = seen.contains(rows.size())
                    ? TreeAnswer.row(lazy.child().get(), depth)
                    : TreeAnswer.unseen(lazy, depth);
            boolean isOpen = lazy.isFolder() && open.contains(lazy.name());
            return rows.add(row) && (!isOpen || add(lazy.name().bytes(), depth + 1));
        }
    }

    /// A part of the keys in a folder.
    ///
    /// @param revision the revision that was read
    /// @param keys how many keys the whole folder has
    /// @param valueBytes the length of their values
    /// @param next where the next part begins
    private record Entries(
            long revision,
            long keys,
            long valueBytes,
            Optional<Boolean> estimated,
            Rows rows,
            Optional<String> next,
            Optional<List<PrefixName>> leftOut) {}

    /// A key in a folder.
    ///
    /// @param since what has become of it since
    private record Entry(@JsonUnwrapped ShownEvent event, Optional<String> since) {}

    static Object entries(Question question) {
        byte[] prefix = question.prefix();
        Search search = new Search(question.flag("ignore_case"), question.flag("in_values"));
        KeyFilter filter =
                new KeyFilter(question.text("search").orElse(""), question.flag("deleted"), question.flag("differs"));
        try (Survey survey = question.survey()) {
            Tally holds = survey.tally(prefix);
            Page<Child.Leaf> page = survey.keys(prefix, filter, search, question.from(), ROWS);
            ValueReading values = ValueReading.cut();
            Rows rows = Rows.main(page.rows().stream()
                    .map(leaf -> new Entry(ShownEvent.of(leaf.event(), values::read), since(leaf))));
            Optional<Key> next = rows.size() == page.rows().size()
                    ? page.next()
                    : Optional.of(page.rows().get(rows.size()).event().key());
            return new Entries(
                    survey.revision(),
                    holds.keys(),
                    holds.valueBytes(),
                    Json.ifTrue(!holds.isExact()),
                    rows,
                    next.map(Question::token),
                    LeftOut.of(survey, prefix).shown());
        }
    }

    /// What the delete of a folder has done.
    ///
    /// @param change the number that undoes it; empty if there were no keys (I5)
    /// @param revision the last of its revisions
    private record Emptied(Optional<Long> change, Optional<Long> revision, long keys) {}

    /// Deletes any number of keys as one change. The caller's rights are checked for each revision.
    static Object delete(Question question) {
        question.requireNamedKeys();
        GuardedStore store = question.store();
        if (!store.undos().keepsNotes()
                && store.foreseeBatch(question.keys(), new Sweep.Delete(), SweptBatch.KEYS_MAX)
                        .rest()
                        .isPresent()) {
            throw new RefusedException(
                    ErrorReason.CLUSTER_REFUSED,
                    "a folder of this size can be one change only when all nodes run 2.0; until then, use lbclient del");
        }
        Caller caller = question.budget().caller();
        ChangeChain chain = new ChangeChain(question.note());
        long keys = 0;
        long last = 0;
        try {
            for (Optional<KeyRange> rest = Optional.of(question.keys()); rest.isPresent(); ) {
                SweptBatch batch = question.renewed()
                        .store()
                        .noting(chain.note())
                        .sweepBatchAsync(rest.get(), new Sweep.Delete(), SweptBatch.KEYS_MAX, caller, _ -> {})
                        .join();
                if (batch.keys() > 0) {
                    chain.join(batch.revision());
                    keys += batch.keys();
                    last = batch.revision();
                }
                rest = batch.rest();
            }
        } catch (RuntimeException e) {
            RuntimeException cause =
                    e instanceof CompletionException && e.getCause() instanceof RuntimeException it ? it : e;
            throw keys == 0 ? cause : new UnfinishedChangeException(chain.number(), keys, cause);
        }
        return new Emptied(Json.ifNotZero(chain.number()), Json.ifNotZero(last), keys);
    }

    /// Returns what has become of a key, as a word.
    static Optional<String> since(Child.Leaf leaf) {
        return leaf.since().map(Json::word);
    }
}
