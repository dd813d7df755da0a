package dev.longboat.testkit;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/// The bytes of one file in pages. Images share their pages, and a page is copied only when one of
/// them changes it.
///
/// Sharing costs the same for any size, because the table of pages is shared too. The image that
/// changes something first copies the table, then the page. All pages of zeros are one constant, so
/// zeros that are written ahead take no space. The size is independent of the pages, because a
/// crash may leave either without the other. Bytes beyond the size are zeros after [#cutAtSize].
/// Guarded by its disk's lock; what is shared never changes.
final class PageImage {
    static final int PAGE_BYTES = 4096;

    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private byte[][] pages;
    private long size;

    /// Whether another image may share the table.
    private boolean tableShared;

    /// The pages that this image shares with no other.
    private final BitSet owned = new BitSet();

    PageImage() {
        this(new byte[0][], 0, false);
    }

    private PageImage(byte[][] pages, long size, boolean tableShared) {
        this.pages = pages;
        this.size = size;
        this.tableShared = tableShared;
    }

    /// Returns an image of the same bytes. From now on, each can change without the other.
    PageImage share() {
        tableShared = true;
        owned.clear();
        return new PageImage(pages, size, true);
    }

    long size() {
        return size;
    }

    /// Changes only the size. If the file grows, the new part has the bytes that are in the pages.
    void size(long bytes) {
        size = bytes;
    }

    /// Sets every byte beyond the size to zero.
    void cutAtSize() {
        int inPage = (int) (size % PAGE_BYTES);
        int whole = Math.toIntExact(size / PAGE_BYTES);
        if (inPage > 0 && whole < pages.length && !same(pages[whole], ZEROS)) {
            Arrays.fill(ownedPage(whole), inPage, PAGE_BYTES, (byte) 0);
        }
        int kept = whole + (inPage > 0 ? 1 : 0);
        if (kept < pages.length) {
            pages = Arrays.copyOf(pages, kept);
            tableShared = false;
            owned.clear(kept, Integer.MAX_VALUE);
        }
    }

    /// Reads up to `target.remaining()` bytes from `position`, none beyond the size.
    ///
    /// @return bytes read; -1 at or beyond the size
    int read(ByteBuffer target, long position) {
        if (position >= size) {
            return -1;
        }
        int wanted = (int) Math.min(target.remaining(), size - position);
        copy(position, wanted, target);
        return wanted;
    }

    /// Returns `count` bytes from `position`. Where there are no pages, they are zeros.
    byte[] bytes(long position, int count) {
        ByteBuffer target = ByteBuffer.allocate(count);
        copy(position, count, target);
        return target.array();
    }

    private void copy(long position, int count, ByteBuffer target) {
        int done = 0;
        while (done < count) {
            long at = position + done;
            int inPage = (int) (at % PAGE_BYTES);
            int step = Math.min(count - done, PAGE_BYTES - inPage);
            target.put(page(at), inPage, step);
            done += step;
        }
    }

    /// Writes bytes at `position`. The size does not change.
    void write(long position, byte[] source, int offset, int count) {
        reserve(position + count);
        int done = 0;
        while (done < count) {
            long at = position + done;
            int inPage = (int) (at % PAGE_BYTES);
            int step = Math.min(count - done, PAGE_BYTES - inPage);
            int from = offset + done;
            int index = (int) (at / PAGE_BYTES);
            boolean isZero = Arrays.equals(source, from, from + step, ZEROS, 0, step);
            if (isZero && (step == PAGE_BYTES || same(pages[index], ZEROS))) {
                setPage(index, ZEROS, false);
            } else if (step == PAGE_BYTES) {
                setPage(index, Arrays.copyOfRange(source, from, from + step), true);
            } else {
                System.arraycopy(source, from, ownedPage(index), inPage, step);
            }
            done += step;
        }
    }

    /// Compares pages by identity, because pages are shared if they are the same array, whatever is
    /// in them.
    @SuppressWarnings("ReferenceEquality")
    private static boolean same(byte[] one, byte[] other) {
        return one == other;
    }

    private byte[] page(long position) {
        long index = position / PAGE_BYTES;
        return index < pages.length ? pages[(int) index] : ZEROS;
    }

    private void reserve(long end) {
        int needed = Math.toIntExact(Math.ceilDiv(end, PAGE_BYTES));
        if (needed > pages.length) {
            int had = pages.length;
            pages = Arrays.copyOf(pages, Math.max(needed, had + (had >> 1)));
            Arrays.fill(pages, had, pages.length, ZEROS);
            tableShared = false;
        }
    }

    private void setPage(int index, byte[] page, boolean own) {
        if (same(pages[index], page)) {
            return;
        }
        if (tableShared) {
            pages = pages.clone();
            tableShared = false;
        }
        pages[index] = page;
        owned.set(index, own);
    }

    private byte[] ownedPage(int index) {
        if (!owned.get(index)) {
            setPage(index, pages[index].clone(), true);
        }
        return pages[index];
    }
}
