package dev.longboat.engine;

import dev.longboat.api.Retention;
import dev.longboat.api.RetentionRule;
import dev.longboat.api.StoreSettings;
import dev.longboat.api.TrimSettings;
import dev.longboat.disk.Disk;
import dev.longboat.engine.internal.base.MemoryBudget;
import dev.longboat.journal.JournalOptions;
import dev.longboat.table.TableOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The options with which a store is opened. A store can be opened with any options, whatever it
/// was written with.
///
/// Most options belong to the process that opens the store. Some are wishes for settings that the
/// store keeps itself: [Builder#retention], [Builder#retentionFor], [Builder#dropsDeletedKeys],
/// [Builder#leasesMax] and [Builder#compression]. Without a wish, a setting stays as it is. A wish
/// by which the store would forget more counts only for a new store. Any other store keeps its
/// setting, and logs the call that changes it. Immutable.
///
/// ```java
/// StoreOptions options = StoreOptions.builder()
///         .memoryBytes(1L << 30)
///         .retention(Retention.newest())
///         .build();
/// ```
public final class StoreOptions {
    /// Never handed out, so it never changes.
    private final Builder chosen;

    private final JournalOptions journal;
    private final TableOptions tables;

    private StoreOptions(Builder chosen) {
        this.chosen = chosen;
        this.journal = new JournalOptions(
                chosen.segmentBytes,
                chosen.frameBytesMax,
                chosen.zeroAheadBytes,
                JournalOptions.defaults().readHandlesMax());
        this.tables = TableOptions.defaults().withBlockBytes(chosen.blockBytes);
    }

    /// Returns the default options: 512 MiB of memory, segments of 128 MiB, every version kept, a
    /// ballast of 16 MiB, no quota.
    public static StoreOptions defaults() {
        return builder().build();
    }

    /// Returns options for tests. All sizes are very small, so that a little data sets every
    /// mechanism to work.
    public static StoreOptions tiny() {
        return builder()
                .memoryBytes(8L << 20)
                .segmentBytes(128 << 10)
                .frameBytesMax(32 << 10)
                .zeroAheadBytes(16 << 10)
                .inlineValueBytesMax(32)
                .extentBytes(4096)
                .memtableRowsMax(24)
                .replayBytesMax(32 << 10)
                .mergeFanIn(2)
                .blockBytes(256)
                .tableBytesMax(16 << 10)
                .ballastBytes(16 << 10)
                .build();
    }

    /// Returns the default limits, without the work that only helps a real disk or the next start.
    static StoreOptions inMemory() {
        return builder()
                .ballastBytes(0)
                .zeroAheadBytes(0)
                .closingFlushBytesMin(Long.MAX_VALUE)
                .build();
    }

    /// Returns a builder that begins with the default options.
    public static Builder builder() {
        return new Builder();
    }

    /// Returns a builder that begins with these options.
    public Builder toBuilder() {
        return new Builder(chosen);
    }

    /// Returns these options with another amount of memory.
    public StoreOptions withMemoryBytes(long bytes) {
        return toBuilder().memoryBytes(bytes).build();
    }

    /// See [Builder#memoryBytes(long)].
    public long memoryBytes() {
        return chosen.memoryBytes;
    }

    /// See [Builder#segmentBytes(int)].
    public int segmentBytes() {
        return chosen.segmentBytes;
    }

    /// See [Builder#frameBytesMax(int)].
    public int frameBytesMax() {
        return chosen.frameBytesMax;
    }

    /// See [Builder#zeroAheadBytes(int)].
    public int zeroAheadBytes() {
        return chosen.zeroAheadBytes;
    }

    /// See [Builder#inlineValueBytesMax(int)].
    public int inlineValueBytesMax() {
        return chosen.inlineValueBytesMax;
    }

    /// See [Builder#extentBytes(int)].
    public int extentBytes() {
        return chosen.extentBytes;
    }

    /// See [Builder#memtableRowsMax(int)].
    public int memtableRowsMax() {
        return chosen.memtableRowsMax;
    }

    /// See [Builder#replayBytesMax(long)].
    public long replayBytesMax() {
        return chosen.replayBytesMax;
    }

    /// See [Builder#closingFlushBytesMin(long)].
    public long closingFlushBytesMin() {
        return chosen.closingFlushBytesMin;
    }

    /// Whether the program has called [Builder#memtableRowsMax(int)].
    boolean isRowsMaxSet() {
        return chosen.isRowsMaxSet;
    }

    /// Whether the program has called [Builder#mergeFanIn(int)].
    boolean isFanInSet() {
        return chosen.isFanInSet;
    }

    /// See [Builder#mergeFanIn(int)].
    public int mergeFanIn() {
        return chosen.mergeFanIn;
    }

    /// See [Builder#blockBytes(int)].
    public int blockBytes() {
        return chosen.blockBytes;
    }

    /// See [Builder#tableBytesMax(long)].
    public long tableBytesMax() {
        return chosen.tableBytesMax;
    }

    /// See [Builder#collectBelowPercent(int)].
    public int collectBelowPercent() {
        return chosen.collectBelowPercent;
    }

    /// See [Builder#compactionBytesPerSecond(long)].
    public long compactionBytesPerSecond() {
        return chosen.compactionBytesPerSecond;
    }

    /// See [Builder#ballastBytes(long)].
    public long ballastBytes() {
        return chosen.ballastBytes;
    }

    /// See [Builder#quotaBytes(long)].
    public long quotaBytes() {
        return chosen.quotaBytes;
    }

    /// See [Builder#leasesHeldMax(int)].
    public int leasesHeldMax() {
        return chosen.leasesHeldMax;
    }

    /// Returns the settings that a store gets when it is opened with these options.
    ///
    /// @param present the settings that it has
    public StoreSettings settings(StoreSettings present) {
        return chosen.wishes.apply(present);
    }

    /// Like [#settings], for what else the store forgets.
    TrimSettings trimSettings(TrimSettings present) {
        return chosen.dropsDeletedKeys.map(present::withDropsDeletedKeys).orElse(present);
    }

    /// Returns the wished rules in their order; empty if the store keeps those that it has.
    Optional<List<RetentionRule>> retentionRules() {
        return chosen.rules.map(rules ->
                RetentionRule.checked(rules, settings(StoreSettings.defaults()).retention()));
    }

    /// See [Builder#compressedValueBytesMin(int)].
    public int compressedValueBytesMin() {
        return chosen.compressedValueBytesMin;
    }

    /// See [Builder#callbacksBlock(boolean)].
    public boolean callbacksBlock() {
        return chosen.callbacksBlock;
    }

    /// See [Builder#acceptShortJournal(boolean)].
    public boolean acceptShortJournal() {
        return chosen.acceptShortJournal;
    }

    /// The options of the store's journal.
    JournalOptions journal() {
        return journal;
    }

    /// The options of the store's tables.
    TableOptions tables() {
        return tables;
    }

    @Override
    public String toString() {
        return "memoryBytes " + memoryBytes() + ", segmentBytes " + segmentBytes() + ", frameBytesMax "
                + frameBytesMax()
                + ", zeroAheadBytes " + zeroAheadBytes() + ", inlineValueBytesMax " + inlineValueBytesMax()
                + ", extentBytes " + extentBytes() + ", memtableRowsMax " + memtableRowsMax() + ", replayBytesMax "
                + replayBytesMax() + ", closingFlushBytesMin " + closingFlushBytesMin() + ", mergeFanIn " + mergeFanIn()
                + ", blockBytes " + blockBytes()
                + ", tableBytesMax " + tableBytesMax() + ", collectBelowPercent "
                + collectBelowPercent() + ", compactionBytesPerSecond " + compactionBytesPerSecond() + ", ballastBytes "
                + ballastBytes() + ", quotaBytes " + quotaBytes() + ", compressedValueBytesMin "
                + compressedValueBytesMin() + ", callbacksBlock " + callbacksBlock()
                + ", leasesHeldMax " + leasesHeldMax() + ", acceptShortJournal " + acceptShortJournal()
                + "; a new store: " + settings(StoreSettings.defaults());
    }

    /// Collects options. Each setter returns the builder, and [#build()] checks them. Confined to
    /// one thread.
    public static final class Builder {
        private long memoryBytes = 512L << 20;
        private int segmentBytes = 128 << 20;
        private int frameBytesMax = 8 << 20;
        private int zeroAheadBytes = JournalOptions.defaults().zeroAheadBytes();
        private int inlineValueBytesMax = 512;
        private int extentBytes = 1 << 20;
        private int memtableRowsMax = 64 << 10;
        private long replayBytesMax = 64L << 20;
        private long closingFlushBytesMin = 2L << 20;
        private int mergeFanIn = 4;
        private boolean isRowsMaxSet;
        private boolean isFanInSet;
        private int blockBytes = 4096;
        private long tableBytesMax = 64L << 20;
        private int collectBelowPercent = 60;
        private long compactionBytesPerSecond = 256L << 20;
        private long ballastBytes = 16L << 20;
        private long quotaBytes;
        private int leasesHeldMax = Integer.MAX_VALUE;
        private int compressedValueBytesMin = 256;
        private boolean callbacksBlock = true;
        private boolean acceptShortJournal;
        private Optional<List<RetentionRule>> rules = Optional.empty();
        private Optional<Boolean> dropsDeletedKeys = Optional.empty();

        /// Turns the present settings of a store into those that are wished.
        private Function<StoreSettings, StoreSettings> wishes = Function.identity();

        private Builder() {}

        private Builder(Builder from) {
            memoryBytes = from.memoryBytes;
            segmentBytes = from.segmentBytes;
            frameBytesMax = from.frameBytesMax;
            zeroAheadBytes = from.zeroAheadBytes;
            inlineValueBytesMax = from.inlineValueBytesMax;
            extentBytes = from.extentBytes;
            memtableRowsMax = from.memtableRowsMax;
            replayBytesMax = from.replayBytesMax;
            closingFlushBytesMin = from.closingFlushBytesMin;
            mergeFanIn = from.mergeFanIn;
            isRowsMaxSet = from.isRowsMaxSet;
            isFanInSet = from.isFanInSet;
            blockBytes = from.blockBytes;
            tableBytesMax = from.tableBytesMax;
            collectBelowPercent = from.collectBelowPercent;
            compactionBytesPerSecond = from.compactionBytesPerSecond;
            ballastBytes = from.ballastBytes;
            quotaBytes = from.quotaBytes;
            leasesHeldMax = from.leasesHeldMax;
            compressedValueBytesMin = from.compressedValueBytesMin;
            callbacksBlock = from.callbacksBlock;
            acceptShortJournal = from.acceptShortJournal;
            wishes = from.wishes;
            rules = from.rules;
            dropsDeletedKeys = from.dropsDeletedKeys;
        }

        /// The memory for caches and memtables, 1 MiB to 1 TiB. With less than 4 MiB nothing is
        /// cached.
        public Builder memoryBytes(long bytes) {
            memoryBytes = bytes;
            return this;
        }

        /// The largest size of a journal segment, 64 KiB to 1 GiB, a multiple of 4,096. Small
        /// stores use smaller segments: an eighth of the live values, but at least 16 MiB.
        public Builder segmentBytes(int bytes) {
            segmentBytes = bytes;
            return this;
        }

        /// The largest size of an entry, and so of what one transaction may change. At least two
        /// extents, at most 64 MiB, and no more than fits into a segment. A key that does not fit
        /// into an entry cannot be deleted, not even by its lease.
        public Builder frameBytesMax(int bytes) {
            frameBytesMax = bytes;
            return this;
        }

        /// How many bytes of zeros the journal writes ahead of small writes, a multiple of 4,096
        /// and at most a segment; 0 for none. One commit waits for all of them, so more is quicker
        /// on average and slower in the worst case.
        public Builder zeroAheadBytes(int bytes) {
            zeroAheadBytes = bytes;
            return this;
        }

        /// The longest value that is kept in the row, beside its key, 0 to 4,096 bytes.
        public Builder inlineValueBytesMax(int bytes) {
            inlineValueBytesMax = bytes;
            return this;
        }

        /// The length above which a value is split, which is also the length of its pieces, 4 KiB
        /// to 1 MiB.
        public Builder extentBytes(int bytes) {
            extentBytes = bytes;
            return this;
        }

        /// The number of rows after which a memtable is flushed, from 1. A restart replays up to
        /// about this many rows, at some microseconds each. A smaller number makes more and smaller
        /// tables, and so more work for merges. The default is 65,536. A memtable takes at most a
        /// sixteenth of the heap. Unless this is set, a memtable also ends after 32,768
        /// transactions.
        public Builder memtableRowsMax(int rows) {
            memtableRowsMax = rows;
            isRowsMaxSet = true;
            return this;
        }

        /// The number of journal bytes after which a memtable is flushed. A restart does not have
        /// to read much more than this.
        public Builder replayBytesMax(long bytes) {
            replayBytesMax = bytes;
            return this;
        }

        /// The number of journal bytes from which a close flushes the memtable, from 1. The default
        /// is 2 MiB, so that a program that runs briefly does not write a table each time. But the
        /// next start replays what was not flushed, and is refused if that is damaged.
        public Builder closingFlushBytesMin(long bytes) {
            closingFlushBytesMin = bytes;
            return this;
        }

        /// The number of runs of similar size that are merged into one, 2 to 64. Unless this is
        /// set, merges wait during a burst of writes, until there are more than twelve runs.
        public Builder mergeFanIn(int runs) {
            mergeFanIn = runs;
            isFanInSet = true;
            return this;
        }

        /// The size of a block in a table, 64 bytes to 1 MiB.
        public Builder blockBytes(int bytes) {
            blockBytes = bytes;
            return this;
        }

        /// The size at which a merge continues in another table of the same run, at least 4 KiB.
        /// Large runs are merged, and their space is given back, in steps of this size. A memtable
        /// is also flushed when its rows reach this size, or 2 MiB if that is more.
        public Builder tableBytesMax(long bytes) {
            tableBytesMax = bytes;
            return this;
        }

        /// How much of the past the store keeps; by default everything. Only [Store#configure]
        /// shortens the retention of an existing store.
        public Builder retention(Retention policy) {
            return wish(settings -> settings.withRetention(policy));
        }

        /// Gives the keys under a prefix a shorter history; see [RetentionRule]. The rules of all
        /// such calls together replace those that the store has.
        public Builder retentionFor(String prefix, Duration age) {
            List<RetentionRule> all = new ArrayList<>(rules.orElse(List.of()));
            all.add(RetentionRule.of(prefix, age));
            return retentionRules(all);
        }

        /// The rules that the store has; an empty list removes all. Only
        /// [Store#configureRetentionRules] adds or shortens a rule of an existing store.
        public Builder retentionRules(List<RetentionRule> all) {
            rules = Optional.of(List.copyOf(all));
            return this;
        }

        /// Whether the store drops deleted keys at their horizon; see
        /// [TrimSettings#dropsDeletedKeys]. Only [Store#configureTrimming] makes an existing store
        /// begin with that.
        public Builder dropsDeletedKeys(boolean drops) {
            dropsDeletedKeys = Optional.of(drops);
            return this;
        }

        private Builder wish(Function<StoreSettings, StoreSettings> change) {
            wishes = wishes.andThen(change);
            return this;
        }

        /// The share of live bytes below which a sealed journal segment gives its space back, 0 to
        /// 95 percent. Its live values are copied to another segment first. At 0 only segments
        /// without live values are given back.
        public Builder collectBelowPercent(int percent) {
            collectBelowPercent = percent;
            return this;
        }

        /// How many bytes a compaction may read per second, so that it leaves time for other work;
        /// at least 64 KiB.
        public Builder compactionBytesPerSecond(long bytes) {
            compactionBytesPerSecond = bytes;
            return this;
        }

        /// The size of the ballast: disk space held in reserve, so that deletes, flushes and merges
        /// still have room when the disk is full. A multiple of 4,096, at most 64 GiB; 0 for none.
        /// In a large store it should hold one segment and four times [#tableBytesMax(long)], or
        /// merges may not fit. The default is 16 MiB.
        public Builder ballastBytes(long bytes) {
            ballastBytes = bytes;
            return this;
        }

        /// How many bytes the live files may take before new values are refused. The default 0
        /// means no limit but the disk.
        public Builder quotaBytes(long bytes) {
            quotaBytes = bytes;
            return this;
        }

        /// How many leases the store may have from now on before new ones are refused, from 0. A
        /// new store may have 1,000,000. Each lease takes about 250 bytes of the heap.
        public Builder leasesMax(int count) {
            return wish(settings -> settings.withLeasesMax(count));
        }

        /// How many leases the heap of this process has room for, from 0. Further ones are refused,
        /// even if [#leasesMax] allows them. The store does not keep this. By default there is no
        /// such limit.
        public Builder leasesHeldMax(int count) {
            leasesHeldMax = count;
            return this;
        }

        /// The name of the [dev.longboat.api.ValueCompression] for new values from now on, for
        /// example `lz4`. A new store compresses nothing. The compression must be on the class path
        /// when the store is opened. Existing values are still read by the compression that wrote
        /// them.
        ///
        /// Once a store has had a compression, older builds that do not know compression refuse to
        /// open it.
        public Builder compression(String name) {
            return wish(settings -> settings.withCompression(Optional.of(name)));
        }

        /// New values are stored without compression from now on.
        public Builder withoutCompression() {
            return wish(settings -> settings.withCompression(Optional.empty()));
        }

        /// The length from which a value, or a piece of one, is compressed, at least 1. The default
        /// is 256.
        public Builder compressedValueBytesMin(int bytes) {
            compressedValueBytesMin = bytes;
            return this;
        }

        /// Whether code that depends on the store's futures may block. By default it may, and each
        /// future completes on a thread of its own, which costs about a microsecond.
        ///
        /// If set to false, futures complete on the thread that commits, in the order of the
        /// commits. All writers then wait for the code that runs there. If that code calls a method
        /// that would wait for a commit, the call is refused with [IllegalStateException].
        public Builder callbacksBlock(boolean may) {
            callbacksBlock = may;
            return this;
        }

        /// Whether a single store opens although the end of its journal is known to be missing. By
        /// default it is refused. The missing commits are given up for good, and the revision jumps
        /// as after a [restore][StoreRestore], so that none gets a second meaning.
        ///
        /// This does nothing to a sound store or a replica, and other damage is still refused.
        public Builder acceptShortJournal(boolean accept) {
            acceptShortJournal = accept;
            return this;
        }

        /// Returns the options.
        ///
        /// @throws IllegalArgumentException when an option is out of its range
        public StoreOptions build() {
            check("memoryBytes", memoryBytes, MemoryBudget.TOTAL_BYTES_MIN, MemoryBudget.TOTAL_BYTES_MAX);
            check("inlineValueBytesMax", inlineValueBytesMax, 0, 4096);
            check("extentBytes", extentBytes, 4096, 1 << 20);
            check("frameBytesMax", frameBytesMax, 2L * extentBytes, 64 << 20);
            check("memtableRowsMax", memtableRowsMax, 1, Integer.MAX_VALUE);
            check("replayBytesMax", replayBytesMax, 1, Long.MAX_VALUE);
            check("closingFlushBytesMin", closingFlushBytesMin, 1, Long.MAX_VALUE);
            check("mergeFanIn", mergeFanIn, 2, 64);
            check("tableBytesMax", tableBytesMax, 4096, Long.MAX_VALUE);
            check("collectBelowPercent", collectBelowPercent, 0, 95);
            check("compactionBytesPerSecond", compactionBytesPerSecond, 64 << 10, Long.MAX_VALUE >> 10);
            check("ballastBytes", ballastBytes, 0, 64L << 30);
            check("quotaBytes", quotaBytes, 0, Long.MAX_VALUE);
            check("leasesHeldMax", leasesHeldMax, 0, Integer.MAX_VALUE);
            check("compressedValueBytesMin", compressedValueBytesMin, 1, Integer.MAX_VALUE);
            if (ballastBytes % Disk.BLOCK_BYTES != 0) {
                throw new IllegalArgumentException(
                        "ballastBytes " + ballastBytes + " is not a multiple of " + Disk.BLOCK_BYTES);
            }
            StoreOptions options = new StoreOptions(new Builder(this));
            options.settings(StoreSettings.defaults()); // This checks the wishes.
            var _ = options.retentionRules();
            return options;
        }

        private static void check(String name, long value, long min, long max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(name + " is " + value + ", not in " + min + ".." + max);
            }
        }
    }
}
