package dev.longboat.bench.crash;

import dev.longboat.api.KeyRange;
import dev.longboat.api.Sweep;
import dev.longboat.bench.checking.ExpectedPairs;
import dev.longboat.client.LongboatClient;
import dev.longboat.client.LongboatException;
import dev.longboat.client.ServerStat;
import dev.longboat.rig.Answer;
import dev.longboat.rig.Connection;
import dev.longboat.rig.LongboatConnection;
import java.util.ArrayList;
import java.util.List;

/// A way to make room on a full disk by removing keys. Immutable.
enum Removal {
    /// Purges all keys with all their versions. This makes room under every retention.
    PURGE("purge of everything", "newest-1 newest-3 all"),
    /// Deletes all keys. This makes room where deleted keys are not kept.
    DELETE("delete of everything", "newest-1 newest-3"),
    /// Deletes all keys and trims the past in which they can still be seen. Where every version is
    /// kept, deletes alone make no room. If there is no room for further deletes, the trim makes
    /// some by forgetting the keys that were deleted before.
    DELETE_AND_TRIM("delete and trim of everything", "all"),
    /// Deletes two keys of three, one by one. Which keys these are changes from round to round.
    PICK("delete of two keys of three", "newest-1");

    private final String words;
    private final String retentions;

    Removal(String words, String retentions) {
        this.words = words;
        this.retentions = retentions;
    }

    /// Removes keys, and notes that in what the clients expect. The store may refuse to continue
    /// for lack of room. The caller then runs this again, and what was removed before stays
    /// removed.
    ///
    /// @param all what each client expects to find
    Answer run(LongboatClient client, Connection connection, List<ExpectedPairs> all) {
        try {
            return switch (this) {
                case PURGE -> sweep(client, new Sweep.Purge(), all);
                case DELETE -> sweep(client, new Sweep.Delete(), all);
                case DELETE_AND_TRIM -> {
                    try {
                        yield sweep(client, new Sweep.Delete(), all);
                    } finally {
                        forgetThePast(client);
                    }
                }
                case PICK -> pick(connection, all);
            };
        } catch (LongboatException e) {
            return LongboatConnection.failed(e);
        }
    }

    private static Answer sweep(LongboatClient client, Sweep action, List<ExpectedPairs> all) {
        client.sweep(KeyRange.all(), action);
        all.forEach(ExpectedPairs::cleared);
        return new Answer.Done(0);
    }

    private static void forgetThePast(LongboatClient client) {
        ServerStat stat = client.stat();
        if (stat.oldestRevision() < stat.revision()) {
            client.trimTo(stat.revision());
        }
    }

    /// Deletes some keys one by one. Some of the deletes may be refused while others are not.
    ///
    /// @return [Answer.Done], or the last answer that was anything else
    private static Answer pick(Connection connection, List<ExpectedPairs> all) {
        Answer answer = new Answer.Done(0);
        for (ExpectedPairs pairs : all) {
            List<ExpectedPairs.Sent> deletes = new ArrayList<>();
            pairs.present().stream()
                    .filter(key -> (key + all.size()).hashCode() % 3 != 0)
                    .forEach(key -> deletes.add(pairs.delete(connection, key)));
            for (ExpectedPairs.Sent delete : deletes) {
                Answer one = pairs.settle(delete);
                answer = one instanceof Answer.Done ? answer : one;
            }
        }
        return answer;
    }

    /// Returns the values of `--retention` under which this removal makes room.
    List<String> retentions() {
        return List.of(retentions.split(" "));
    }

    @Override
    public String toString() {
        return words;
    }
}
