package dev.longboat.table;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.disk.Disk;
import java.io.Closeable;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SegmentAllocator;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// A cache of byte strings in native memory. The key of each entry consists of two longs: an owner
/// and an offset.
///
/// Memory is taken in pages of 1 MiB as it is needed, never more than the cache was given (T9), and
/// as [HugePages] if there are any. A page is cut into slots of one of 25 sizes. They begin at 256
/// bytes, with two sizes for each doubling, so that an entry wastes at most a third of its slot.
/// Each size evicts by the clock algorithm: every hit gives an entry a chance, up to three, and the
/// clock's hand takes either a chance or the entry. If a page has not been touched while as many
/// bytes were put as the cache holds, it moves to a size that has too few. An entry that is put
/// with chances takes a page from the size that has the most, so that blocks of rows cannot starve
/// the filters. On the heap, each entry takes about 45 bytes.
///
/// Entries are returned as copies, which are made under the lock of the stripe. Nothing is lent and
/// nothing has to be pinned, so evicting never waits. The rejected way, with pins and generations
/// for each slot, would save one copy of a few kilobytes, but every read would write to shared
/// memory.
///
/// Lifetime: owns all its pages; close it after everything that uses it. A closed cache is empty
/// and accepts no entries. Safe for concurrent use; see Concurrency.
///
/// **Concurrency.** The lock `slabs` guards the list of slots and pages, and is held for every
/// change. The lock of a stripe guards the chains of the keys that hash to it and the bytes in
/// their slots. Changing an entry takes both locks, `slabs` first. Reading takes only the stripe's.
/// A lender takes the locks of its borrower after its own.
public final class SlabCache implements Closeable {
    /// The length of the longest entry in bytes.
    public static final int ENTRY_BYTES_MAX = SlabPage.BYTES;

    private static final int SLOT_BYTES_MIN = 256;
    private static final int CLASS_COUNT = 25;
    private static final int STRIPE_BITS = 6;

    /// A cache is idle if fewer than one in this many pages are used.
    private static final int IDLE_SHARE = 8;

    /// A cache that lends keeps one in this many pages for itself.
    private static final int UNLENT_SHARE = 8;

    /// So few pages are not worth reading their entries again.
    private static final int KEPT_PAGES = 32;

    /// It is a prime, so that the admissions do not keep step with reads that take turns.
    static final int MISSES_PER_ADMISSION = 7;

    private final Object slabs = new Object();
    private final AtomicBoolean isOffering = new AtomicBoolean();

    /// The elements are set under `slabs`. They are read under `slabs`, or under a stripe that
    /// refers to them.
    private final SlabPage[] pages;

    /// The parts of the hash table. There is only one when nothing can be cached.
    private final SlabStripe[] stripes;

    @GuardedBy("slabs")
    private final SlabClass[] classes = new SlabClass[CLASS_COUNT];

    @GuardedBy("slabs")
    private int pageCount;

    @GuardedBy("slabs")
    private long bytesPut;

    @GuardedBy("slabs")
    private long evictions;

    @GuardedBy("slabs")
    private boolean closed;

    /// The cache that uses this one's memory while this one needs little; null if there is none.
    @GuardedBy("slabs")
    private @Nullable SlabCache borrower;

    /// Whether this cache has borrowed its memory, and the lender needs it. Written under `slabs`.
    private volatile boolean isRecalled;

    /// Whether all pages have been taken. Written under `slabs`.
    private volatile boolean isFull;

    /// The arena of the pages. It is opened for the first page and not earlier, because closing it
    /// needs a handshake with every thread.
    @GuardedBy("slabs")
    private Optional<Arena> cacheArena = Optional.empty();

    /// The source of huge pages, if the system has any.
    @GuardedBy("slabs")
    private Optional<SegmentAllocator> hugePages = Optional.empty();

    /// The number of pages that the bytes put so far would fill. It is the cache's clock. Written
    /// under `slabs`.
    private volatile int turn;

    /// Counts the offers to the full cache. It has no lock, because a lost count does no harm.
    private int misses;

    /// @param bytesMax the most native memory to use; below 1 MiB nothing is cached
    public SlabCache(long bytesMax) {
        if (bytesMax < 0 || bytesMax / SlabPage.BYTES > 1 << 19) {
            throw new IllegalArgumentException("bytesMax out of range: " + bytesMax);
        }
        this.pages = new SlabPage[(int) (bytesMax / SlabPage.BYTES)];
        this.stripes = new SlabStripe[pages.length == 0 ? 1 : 1 << STRIPE_BITS];
        Arrays.setAll(stripes, _ -> new SlabStripe(pages));
        Arrays.setAll(classes, _ -> new SlabClass());
    }

    /// Returns another cache, which may use most of this one's memory while this one has taken
    /// little. When this one grows further, the other is emptied and accepts nothing. The other is
    /// released and closed together with this one. To be called once, before the first put.
    SlabCache lend() {
        synchronized (slabs) {
            borrower = new SlabCache((long) (pages.length - pages.length / UNLENT_SHARE) * SlabPage.BYTES);
            return borrower;
        }
    }

    private void setRecalled(boolean isSo) {
        synchronized (slabs) {
            isRecalled = isSo;
            if (isSo) {
                release();
            }
        }
    }

    /// Whether the cache has any memory to use.
    boolean isUsable() {
        return pages.length > 0 && !isRecalled;
    }

    /// Whether the cache can take a further page.
    boolean canGrow() {
        return isUsable() && !isFull;
    }

    /// The size in bytes of a slot of this class: 256, 384, 512, 768, 1024 …
    static int slotBytes(int sizeClass) {
        return (sizeClass & 1) == 0 ? SLOT_BYTES_MIN << (sizeClass >> 1) : (SLOT_BYTES_MIN << (sizeClass >> 1)) / 2 * 3;
    }

    /// Returns the smallest class whose slots have room for `bytes`.
    static int sizeClass(int bytes) {
        if (bytes <= SLOT_BYTES_MIN) {
            return 0;
        }
        int doublings = Integer.SIZE - Integer.numberOfLeadingZeros((bytes - 1) / SLOT_BYTES_MIN);
        int classBelow = 2 * doublings - 1;
        return bytes <= slotBytes(classBelow) ? classBelow : classBelow + 1;
    }

    /// Copies the remaining bytes of `value` into the cache, and replaces the entry with the same
    /// key. The buffer's position does not change.
    ///
    /// @return whether the entry was added. It is not if it is longer than [#ENTRY_BYTES_MAX], or
    ///     if the cache has no memory or is closed; then there is no entry with this key
    public boolean put(long owner, long offset, ByteBuffer value) {
        return put(owner, offset, MemorySegment.ofBuffer(value), value.remaining(), 0);
    }

    /// Adds bytes that a reader has missed. A full cache admits only one miss in
    /// [#MISSES_PER_ADMISSION]: an eviction costs about as much as the read, and what is asked for
    /// often gets in all the same.
    public void offer(long owner, long offset, byte[] value) {
        if (!isFull || ++misses % MISSES_PER_ADMISSION == 0) {
            offer(owner, offset, value, value.length);
        }
    }

    /// Adds bytes unless another reader is adding some. To read them again costs less than to wait
    /// for the lock.
    void offer(long owner, long offset, byte[] value, int length) {
        if (isOffering.compareAndSet(false, true)) {
            try {
                put(owner, offset, MemorySegment.ofArray(value), length, 0);
            } finally {
                isOffering.set(false);
            }
        }
    }

    /// Adds an entry.
    ///
    /// @param chances how often the clock's hand spares the entry even if it is never asked for
    boolean put(long owner, long offset, MemorySegment value, int length, int chances) {
        long hash = SlabStripe.hash(owner, offset);
        SlabStripe stripe = stripe(hash);
        synchronized (slabs) {
            removeEntry(hash, owner, offset);
            if (closed || isRecalled || length > ENTRY_BYTES_MAX) {
                return false;
            }
            int handle = allocate(sizeClass(length), chances > 0);
            if (handle == SlabStripe.NONE) {
                return false;
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            bytesPut += page.slotBytes;
            turn = (int) (bytesPut / SlabPage.BYTES);
            synchronized (stripe) {
                MemorySegment.copy(value, 0, page.memory, page.start(slot), length);
                page.fill(slot, owner, offset, length, chances);
                stripe.add(hash, handle);
            }
            return true;
        }
    }

    /// Returns a copy of the entry with this key.
    public Optional<byte[]> get(long owner, long offset) {
        long hash = SlabStripe.hash(owner, offset);
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            int handle = stripe.ask(hash, owner, offset, turn);
            if (handle == SlabStripe.NONE) {
                return Optional.empty();
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            byte[] copy = new byte[page.length(slot)];
            MemorySegment.copy(page.memory, ValueLayout.JAVA_BYTE, page.start(slot), copy, 0, copy.length);
            return Optional.of(copy);
        }
    }

    /// Copies the entry with this key to `target` and advances its position.
    ///
    /// @return the length of the entry, or -1 when there is none; if the entry is longer than what
    ///     remains in `target`, nothing is copied
    public int get(long owner, long offset, ByteBuffer target) {
        long hash = SlabStripe.hash(owner, offset);
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            int handle = stripe.ask(hash, owner, offset, turn);
            if (handle == SlabStripe.NONE) {
                return -1;
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            int length = page.length(slot);
            if (length <= target.remaining()) {
                MemorySegment.copy(page.memory, page.start(slot), MemorySegment.ofBuffer(target), 0, length);
                target.position(target.position() + length);
            }
            return length;
        }
    }

    /// Copies an entry of exactly `length` bytes to the start of `target`.
    ///
    /// @return whether there was such an entry
    boolean get(long owner, long offset, byte[] target, int length) {
        long hash = SlabStripe.hash(owner, offset);
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            int handle = stripe.ask(hash, owner, offset, turn);
            if (handle == SlabStripe.NONE) {
                return false;
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            if (page.length(slot) != length) {
                return false;
            }
            MemorySegment.copy(page.memory, ValueLayout.JAVA_BYTE, page.start(slot), target, 0, length);
            return true;
        }
    }

    /// Brings what a search for an entry reads first into the processor's cache. This takes no
    /// lock, so the misses of several calls overlap.
    ///
    /// @return a number that means nothing, but must be used so that the reads take place
    long warm(long owner, long offset) {
        long hash = SlabStripe.hash(owner, offset);
        return stripe(hash).warm(hash);
    }

    /// Asks the [Filter] that is cached under the key, without copying it.
    ///
    /// @return 1 when it may contain the hash, 0 when it does not, -1 when there is no entry
    int askFilter(long owner, long offset, long keyHash) {
        long hash = SlabStripe.hash(owner, offset);
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            int handle = stripe.ask(hash, owner, offset, turn);
            if (handle == SlabStripe.NONE) {
                return -1;
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            return Filter.mayContain(page.memory, page.start(slot), page.length(slot), keyHash) ? 1 : 0;
        }
    }

    /// Gives an entry another key, and drops any entry that has the new key. Does nothing if no
    /// entry has the old key. The entry loses its chances, because whoever moves bytes has just
    /// read them, and that does not show that they are wanted.
    public void rename(long owner, long offset, long newOwner, long newOffset) {
        long newHash = SlabStripe.hash(newOwner, newOffset);
        SlabStripe newStripe = stripe(newHash);
        synchronized (slabs) {
            int handle = find(SlabStripe.hash(owner, offset), owner, offset);
            if (handle == SlabStripe.NONE) {
                return;
            }
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            int length = page.length(slot);
            unlink(handle);
            removeEntry(newHash, newOwner, newOffset);
            synchronized (newStripe) {
                page.fill(slot, newOwner, newOffset, length, 0);
                newStripe.add(newHash, handle);
            }
        }
    }

    /// Removes the entry with this key, if there is one.
    public void remove(long owner, long offset) {
        synchronized (slabs) {
            removeEntry(SlabStripe.hash(owner, offset), owner, offset);
        }
    }

    /// Removes all entries of an owner to whom none is added any more. This looks at every slot of
    /// the cache. Others can change entries between two pages.
    public void clear(long owner) {
        int index = 0;
        while (clear(owner, index)) {
            index++;
        }
    }

    /// Removes the entries of an owner from a page.
    ///
    /// @return whether there is such a page
    private boolean clear(long owner, int index) {
        synchronized (slabs) {
            if (index >= pageCount) {
                return false;
            }
            SlabPage page = pages[index];
            for (int slot = 0; slot < page.slotCount; slot++) {
                if (!page.isFree(slot) && page.owner(slot) == owner) {
                    int handle = SlabStripe.handle(index, slot);
                    unlink(handle);
                    classes[page.sizeClass].giveFree(handle);
                }
            }
            return true;
        }
    }

    public CacheStatistics statistics() {
        long hits = 0;
        long misses = 0;
        long entries = 0;
        for (SlabStripe stripe : stripes) {
            synchronized (stripe) {
                hits += stripe.hits();
                misses += stripe.misses();
                entries += stripe.count();
            }
        }
        synchronized (slabs) {
            return new CacheStatistics(
                    hits,
                    misses,
                    evictions,
                    entries,
                    (long) pageCount * SlabPage.BYTES,
                    (long) pages.length * SlabPage.BYTES);
        }
    }

    /// Gives all memory back to the system if hardly any of it was used since the last call. The
    /// pages share one mapping, so the few entries in use go too, and are put again after a miss.
    public void releaseIfIdle() {
        synchronized (slabs) {
            int used = 0;
            for (int index = 0; index < pageCount; index++) {
                used += pages[index].takeUse() ? 1 : 0;
            }
            if (pageCount > KEPT_PAGES && used * IDLE_SHARE < pageCount) {
                release();
            }
            if (borrower != null) {
                borrower.releaseIfIdle();
            }
        }
    }

    @Override
    public void close() {
        synchronized (slabs) {
            closed = true;
            release();
            if (borrower != null) {
                borrower.close();
            }
        }
    }

    @GuardedBy("slabs")
    private void release() {
        for (SlabStripe stripe : stripes) {
            synchronized (stripe) {
                stripe.clear();
            }
        }
        Arrays.fill(pages, 0, pageCount, null);
        Arrays.setAll(classes, _ -> new SlabClass());
        pageCount = 0;
        cacheArena.ifPresent(Arena::close);
        cacheArena = Optional.empty();
        hugePages = Optional.empty();
        isFull = false;
        if (borrower != null) {
            borrower.setRecalled(false);
        }
    }

    private SlabStripe stripe(long hash) {
        return stripes[(int) (hash >>> (Long.SIZE - STRIPE_BITS)) & (stripes.length - 1)];
    }

    /// Returns the handle of an entry, or [SlabStripe#NONE].
    @GuardedBy("slabs")
    private int find(long hash, long owner, long offset) {
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            return stripe.find(hash, owner, offset);
        }
    }

    @GuardedBy("slabs")
    private void removeEntry(long hash, long owner, long offset) {
        int handle = find(hash, owner, offset);
        if (handle != SlabStripe.NONE) {
            unlink(handle);
            classes[pages[SlabStripe.pageOf(handle)].sizeClass].giveFree(handle);
        }
    }

    /// Takes a filled slot out of its chain. After that it can no longer be read.
    @GuardedBy("slabs")
    private void unlink(int handle) {
        SlabPage page = pages[SlabStripe.pageOf(handle)];
        int slot = SlabStripe.slotOf(handle);
        long hash = page.hash(slot);
        SlabStripe stripe = stripe(hash);
        synchronized (stripe) {
            stripe.remove(hash, handle);
            page.free(slot);
        }
    }

    /// Returns an empty slot of the class, or [SlabStripe#NONE]. If necessary, adds a page, moves a
    /// page from another class, or evicts an entry.
    ///
    /// @param isPreferred whether the entry is worth more than most, as a filter is
    @GuardedBy("slabs")
    private int allocate(int sizeClass, boolean isPreferred) {
        SlabClass own = classes[sizeClass];
        int handle = own.takeFree();
        if (handle != SlabStripe.NONE) {
            return handle;
        }
        if (pageCount < pages.length) {
            if (borrower != null && pageCount == pages.length / UNLENT_SHARE) {
                borrower.setRecalled(true);
            }
            MemorySegment memory = allocatePage();
            isFull = pageCount + 1 == pages.length;
            format(pageCount++, memory, sizeClass);
            return own.takeFree();
        }
        if (pages.length == 0) {
            return SlabStripe.NONE;
        }
        int largest = isPreferred ? largestClass() : sizeClass;
        if (classes[largest].pageCount() > own.pageCount() + 1) {
            return take(coldestPage(other -> other == largest), sizeClass);
        }
        int slotCount = SlabPage.BYTES / slotBytes(sizeClass);
        if (!own.hasPages() || own.evictedAPage(slotCount)) {
            int coldest = coldestPage(other -> other != sizeClass);
            if (coldest >= 0 && (!own.hasPages() || turn - pages[coldest].touched() > pages.length)) {
                return take(coldest, sizeClass);
            }
        }
        return evict(own, slotCount);
    }

    /// Moves a page to another class, and returns one of its slots.
    @GuardedBy("slabs")
    private int take(int index, int sizeClass) {
        empty(index);
        format(index, pages[index].memory, sizeClass);
        return classes[sizeClass].takeFree();
    }

    @GuardedBy("slabs")
    private int largestClass() {
        int largest = 0;
        for (int sizeClass = 1; sizeClass < CLASS_COUNT; sizeClass++) {
            if (classes[sizeClass].pageCount() > classes[largest].pageCount()) {
                largest = sizeClass;
            }
        }
        return largest;
    }

    @GuardedBy("slabs")
    @SuppressWarnings("MustBeClosedChecker") // The cache closes its arena.
    private MemorySegment allocatePage() {
        Arena arena = cacheArena.orElseGet(Arena::ofShared);
        cacheArena = Optional.of(arena);
        if (hugePages.isEmpty()) {
            hugePages = HugePages.reserve(arena, (long) (pages.length - pageCount) * SlabPage.BYTES);
        }
        return hugePages.isPresent()
                ? hugePages.get().allocate(SlabPage.BYTES)
                : arena.allocate(SlabPage.BYTES, Disk.BLOCK_BYTES);
    }

    /// Returns the page of some classes that has not been touched for the longest time, or -1.
    @GuardedBy("slabs")
    private int coldestPage(IntPredicate isAmong) {
        int coldest = -1;
        for (int index = 0; index < pageCount; index++) {
            if (isAmong.test(pages[index].sizeClass)
                    && (coldest < 0 || pages[index].touched() - pages[coldest].touched() < 0)) {
                coldest = index;
            }
        }
        return coldest;
    }

    @GuardedBy("slabs")
    private void empty(int index) {
        SlabPage page = pages[index];
        for (int slot = 0; slot < page.slotCount; slot++) {
            if (!page.isFree(slot)) {
                unlink(SlabStripe.handle(index, slot));
                evictions++;
            }
        }
        classes[page.sizeClass].removePage(index);
    }

    @GuardedBy("slabs")
    private void format(int index, MemorySegment memory, int sizeClass) {
        SlabPage page = new SlabPage(memory, sizeClass, slotBytes(sizeClass), turn);
        pages[index] = page;
        classes[sizeClass].addPage(index, page.slotCount);
    }

    /// Moves the clock's hand until it finds a slot without a chance, and evicts its entry. All
    /// slots of the class must be filled.
    @GuardedBy("slabs")
    private int evict(SlabClass own, int slotCount) {
        long patience = (SlabPage.CHANCES_MAX + 1L) * own.pageCount() * slotCount;
        while (true) {
            int handle = own.advance(slotCount);
            SlabPage page = pages[SlabStripe.pageOf(handle)];
            int slot = SlabStripe.slotOf(handle);
            if (patience-- <= 0 || !page.takeChance(slot)) {
                unlink(handle);
                evictions++;
                return handle;
            }
        }
    }
}
