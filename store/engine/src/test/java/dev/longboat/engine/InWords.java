package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.Commit;
import dev.longboat.api.Key;
import dev.longboat.api.KeyEvent;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.OperationResult;
import dev.longboat.api.Reverted;
import dev.longboat.api.Undone;
import dev.longboat.rows.Change;
import dev.longboat.rows.Stored;
import java.util.List;
import java.util.stream.Collectors;

/// Describes the answers of a store for people. For example, `@7` is revision 7. Immutable; holds
/// nothing.
final class InWords {
    private InWords() {}

    /// Describes the side that was taken, and the result of each operation on a line of its own.
    static String commit(Commit commit) {
        String revision = commit.changed() ? " @" + commit.revision() : "";
        return (commit.succeeded() ? "then" : "else") + revision + "\n" + results(commit.results());
    }

    static String reverted(Reverted done) {
        return made(done.revision()) + ": " + done.created() + " created, " + done.changed() + " changed, "
                + done.deleted() + " deleted, " + done.unchanged() + " unchanged"
                + (done.unknown() > 0 ? ", unknown " + done.unknownKeys() : "");
    }

    static String undone(Undone done) {
        return made(done.revision()) + ": " + done.keys() + " taken back"
                + (done.unchanged() > 0 ? ", " + done.unchanged() + " unchanged" : "")
                + (done.left() > 0 ? ", left alone " + done.leftKeys() : "");
    }

    private static String made(long revision) {
        return revision > 0 ? "@" + revision : "nothing changed";
    }

    private static String results(List<OperationResult> results) {
        return results.stream().map(result -> result(result).indent(2)).collect(Collectors.joining());
    }

    private static String result(OperationResult result) {
        return switch (result) {
            case OperationResult.Put(KeyVersion written, var previous, var _) ->
                "put " + written.key() + ": version " + written.version() + " since @" + written.createRevision()
                        + ", ordinal " + written.ordinal()
                        + previous.map(was -> ", was " + text(was)).orElse("");
            case OperationResult.Delete(var _, var previous) -> "deleted " + pairs(previous);
            case OperationResult.Removed(var previous, long keys) ->
                "removed versions of " + pairs(previous)
                        + (keys > previous.size() ? " and of deleted keys: " + (keys - previous.size()) : "");
            case OperationResult.Grant _, OperationResult.Revoke _ ->
                throw new IllegalArgumentException("no script tells of leases");
            case OperationResult.Get(var found) ->
                "read " + pairs(found.stream().toList());
            case OperationResult.Range(var found, boolean more) -> "read " + pairs(found) + (more ? " and more" : "");
            case OperationResult.Increment(var written, long sum) -> "added to " + written.key() + ": " + sum;
            case OperationResult.Count(long keys) -> "counted " + keys;
            case OperationResult.Nested(boolean held, var results) -> (held ? "then\n" : "else\n") + results(results);
        };
    }

    static String pairs(List<KeyValue> found) {
        return found.isEmpty()
                ? "nothing"
                : found.stream().map(each -> each.key() + "=" + text(each)).collect(Collectors.joining(" "));
    }

    static String value(KeyValue found) {
        return text(found) + " @" + found.version().revision();
    }

    private static String text(KeyValue found) {
        return new String(found.value().bytes(), UTF_8);
    }

    static String event(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Put(KeyValue found) ->
                moment(
                        found.version().revision(),
                        text(found),
                        found.version().ordinal(),
                        found.version().stampMs());
            case KeyEvent.Deleted ended -> moment(ended.revision(), "ended", ended.ordinal(), ended.stampMs());
        };
    }

    private static String moment(long revision, String what, long ordinal, long stamp) {
        return "@" + revision + " " + what + "  ordinal " + ordinal + "  stamp " + stamp;
    }

    static String row(Key key, Change change) {
        String what = switch (change) {
            case Change.Put put ->
                "put " + (put.value() instanceof Stored.Inline(byte[] bytes) ? new String(bytes, UTF_8) : put.value());
            case Change.Delete _ -> "delete";
            case Change.Removal removal -> "remove @" + removal.from() + " to @" + removal.to();
        };
        return key + " @" + change.at().revision() + " " + what;
    }
}
