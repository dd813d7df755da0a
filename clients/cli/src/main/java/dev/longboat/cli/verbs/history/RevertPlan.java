package dev.longboat.cli.verbs.history;

import dev.longboat.api.Key;
import dev.longboat.api.KeyValue;
import dev.longboat.api.KeyVersion;
import dev.longboat.api.RangeQuery;
import dev.longboat.api.Revert;
import dev.longboat.api.RevertPreview;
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
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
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
    record Step(Key key, long revision, long valueBytes) {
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
    private final int itemsMax;
    private final FileChannel file;
    private final DataOutputStream out;
    private final DataInputStream in;
    private final List<RevertPreview.Item> items = new ArrayList<>();
    private final RevertTally tally = new RevertTally();
    private long bytes;

    /// @param revert has a revision of the call's source
    /// @param onlyMissing whether every key that exists stays as it is
    RevertPlan(Call call, Revert revert, boolean onlyMissing, int itemsMax) throws IOException {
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
        return new RevertPreview(tally.reverted(0), items);
    }

    private static Optional<KeyValue> next(Iterator<KeyValue> pairs) {
        return pairs.hasNext() ? Optional.of(pairs.next()) : Optional.empty();
    }

    /// A version with a lease does not come back, because its holder may be long gone.
    private void decide(Optional<KeyValue> live, Optional<KeyValue> old) throws IOException {
        boolean stays = live.isPresent()
                && (onlyMissing || (old.isEmpty() ? revert.keepsNewer() : isSame(live.get(), old.get())));
        if (stays) {
            tally.keep();
        } else if (old.isPresent() && hasLease(old.get())) {
            tally.leave(old.get().key());
        } else {
            add(item(call, live, old));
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
        return it.valueBytes() > LISTED_BYTES_MAX
                ? LeftOutValue.of(
                        it,
                        () -> source.get(it.key(), View.at(it.revision()))
                                .orElseThrow()
                                .value())
                : pair;
    }

    private void add(RevertPreview.Item item) throws IOException {
        Step step = new Step(
                item.key(),
                item.now().map(pair -> pair.version().revision()).orElse(0L),
                item.after().map(pair -> pair.version().valueBytes()).orElse(-1L));
        out.writeInt(step.key().size());
        out.write(step.key().bytes());
        out.writeLong(step.revision());
        out.writeLong(step.valueBytes());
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
        return new Step(GivenKeys.key(in.readNBytes(in.readInt())), in.readLong(), in.readLong());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
