package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.LeftKey;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
import dev.longboat.api.Reverted;
import dev.longboat.api.Value;
import dev.longboat.api.View;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.output.StatusLine;
import dev.longboat.cli.run.Call;
import dev.longboat.cli.source.GivenKeys;
import dev.longboat.cli.source.KeySource;
import dev.longboat.cli.source.LeftOutValue;
import dev.longboat.cli.source.ScratchDisk;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What must be written to give some keys of the server the values that they had, in a backup or in
/// its own past. It follows the rules of the server's own revert. Its steps lie in a temporary
/// file, so there may be any number of them. Confined to the main thread.
final class RevertPlan implements AutoCloseable {
    /// Longer values are streamed, and compared by their digests.
    private static final int COMPARED_BYTES_MAX = 256 << 10;

    private static final int LISTED_BYTES_MAX = 8 << 10;
    private static final int LISTED_MAX = 1000;
    private static final int KEYS_PER_STATUS = 10_000;

    /// The put or the delete of a key.
    ///
    /// @param revision that of the key at the server; 0 if it is missing there
    /// @param valueBytes the length of its value in the source; -1 if it is missing there
    /// @param deadlineMillis when it expires, by this machine's clock; 0 for never
    /// @param seen is not 0 if only the server knows the deadline, and so reverts the key itself,
    ///     unless it has changed after this revision
    record Step(Key key, long revision, long valueBytes, long deadlineMillis, long seen) {
        boolean isDelete() {
            return valueBytes < 0;
        }

        /// What the step adds to a request, which names the key in a condition too.
        long bytes() {
            return 2L * key.size() + Math.max(0, valueBytes);
        }
    }

    private final Call call;
    private final Revert revert;
    private final boolean onlyMissing;
    private final boolean withDeadlines;
    private final int itemsMax;
    private final FileChannel file;
    private final DataOutputStream out;
    private final DataInputStream in;
    private final List<RevertPreview.Item> items = new ArrayList<>();
    private final RevertTally tally = new RevertTally();
    private long bytes;

    /// @param revert has a revision of the call's source
    /// @param onlyMissing whether every key that exists stays as it is
    /// @param withDeadlines whether keys with a time to live can return
    RevertPlan(Call call, Revert revert, boolean onlyMissing, boolean withDeadlines, int itemsMax) throws IOException {
        this.withDeadlines = withDeadlines;
        this.onlyMissing = onlyMissing;
        this.call = call;
        this.revert = revert;
        this.itemsMax = Math.min(itemsMax, LISTED_MAX);
        this.file = ScratchDisk.openUnnamed(ScratchDisk.directory(call.here().env()));
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
        this.in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file)));
    }

    /// Walks the keys of the source and of the server side by side, and returns how they differ.
    RevertPreview make() throws IOException {
        RangeQuery query = RangeQuery.of(revert.keys()).valueBytesMax(COMPARED_BYTES_MAX);
        try (Stream<KeyValue> backup = call.source().range(query.in(View.at(revert.revision())));
                Stream<KeyValue> present = call.server().range(onlyMissing ? query.withoutValues() : query);
                StatusLine status = new StatusLine(call.here())) {
            Iterator<KeyValue> past = backup.iterator();
            Iterator<KeyValue> server = present.iterator();
            Optional<KeyValue> old = next(past);
            Optional<KeyValue> live = next(server);
            for (long keys = 1; old.isPresent() || live.isPresent(); keys++) {
                int order = old.isEmpty()
                        ? 1
                        : live.isEmpty()
                                ? -1
                                : old.get().key().compareTo(live.get().key());
                decide(order >= 0 ? live : Optional.empty(), order <= 0 ? old : Optional.empty());
                old = order <= 0 ? next(past) : old;
                live = order >= 0 ? next(server) : live;
                if (keys % KEYS_PER_STATUS == 0) {
                    status.show(Phrase.of("comparing with the server: %d keys", keys));
                }
            }
        }
        out.flush();
        file.position(0);
        return new RevertPreview(tally.reverted(0, 0), items);
    }

    private static Optional<KeyValue> next(Iterator<KeyValue> pairs) {
        return pairs.hasNext() ? Optional.of(pairs.next()) : Optional.empty();
    }

    private void decide(Optional<KeyValue> live, Optional<KeyValue> old) throws IOException {
        boolean stays = live.isPresent()
                && (onlyMissing || (old.isEmpty() ? revert.keepsNewer() : isSame(live.get(), old.get())));
        if (stays) {
            tally.keep();
        } else if (old.isPresent() && hasLease(old.get())) {
            decideLeased(live, old.get());
        } else {
            add(item(call, live, old), 0, 0);
        }
    }

    /// A key of a granted lease does not come back, because its holder may be long gone. One with a
    /// time to live does, until its deadline.
    private void decideLeased(Optional<KeyValue> live, KeyValue old) throws IOException {
        RevertPreview.Item item = item(call, live, Optional.of(old));
        if (withDeadlines && call.backup().isEmpty()) {
            Reverted alone = call.client()
                    .foreseeRevert(Revert.to(KeyRange.only(old.key()), revert.revision()), 0)
                    .counts();
            tally.leave(alone.leftAlone());
            if (alone.created() > 0) {
                add(item, 0, alone.revision());
            }
            return;
        }
        Optional<Instant> deadline = withDeadlines ? call.source().deadline(old.version()) : Optional.empty();
        if (deadline.filter(Instant.now()::isBefore).isPresent()) {
            add(item, deadline.get().toEpochMilli(), 0);
        } else {
            tally.leave(old.key(), deadline.isPresent() ? LeftKey.Reason.EXPIRED : LeftKey.Reason.LEASED);
        }
    }

    private static boolean hasLease(KeyValue pair) {
        return pair.version().lease() != 0;
    }

    private static boolean isSame(KeyValue live, KeyValue old) {
        return hasLease(live) == hasLease(old) && live.value().equals(old.value());
    }

    /// Returns a change for a list, which holds no long values.
    static RevertPreview.Item item(Call call, Optional<KeyValue> live, Optional<KeyValue> old) {
        return new RevertPreview.Item(
                live.map(it -> listed(call.server(), it)), old.map(it -> listed(call.source(), it)));
    }

    private static KeyValue listed(KeySource source, KeyValue pair) {
        KeyVersion it = pair.version();
        Supplier<Value> fetch =
                () -> source.get(it.key(), View.at(it.revision())).orElseThrow().value();
        return it.valueBytes() > LISTED_BYTES_MAX ? LeftOutValue.of(it, fetch) : pair;
    }

    private void add(RevertPreview.Item item, long deadlineMillis, long seen) throws IOException {
        Step step = new Step(
                item.key(),
                item.now().map(pair -> pair.version().revision()).orElse(0L),
                item.after().map(pair -> pair.version().valueBytes()).orElse(-1L),
                deadlineMillis,
                seen);
        out.writeInt(step.key().size());
        out.write(step.key().bytes());
        out.writeLong(step.revision());
        out.writeLong(step.valueBytes());
        out.writeLong(deadlineMillis);
        out.writeLong(seen);
        tally.count(step);
        bytes += step.bytes();
        if (items.size() < itemsMax) {
            items.add(item);
        }
    }

    /// The sum of [Step#bytes].
    long bytes() {
        return bytes;
    }

    /// Returns the next step, in the order of the keys. There is one for each key that differs.
    Step nextStep() throws IOException {
        return new Step(
                GivenKeys.key(in.readNBytes(in.readInt())), in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
