package dev.longboat.testkit;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// A change that the running process has made and a power cut may undo. Changes are made in the
/// sequence of their `order`.
sealed interface PendingChange {
    long order();

    /// The number of parts that a crash may keep or lose independently.
    int units();

    /// A change of one file.
    sealed interface OfFile extends PendingChange {
        /// Applies what is left of this change to an image.
        void keep(PageImage image);
    }

    /// Bytes that were written to a file, with one unit for each sector.
    ///
    /// A unit is the whole sector as it was after the write, because a cache writes back the
    /// sectors that it holds. So a write that covers part of a sector also writes its other bytes.
    /// Guarded by its disk's lock.
    final class Write implements OfFile {
        private final long order;
        private final long firstSector;
        private final byte[] sectors;
        private final int from;
        private final int to;
        private final BitSet units;

        /// @param sectors the whole sectors as they are after the write; handed over
        /// @param from where the written bytes begin in `sectors`
        /// @param to where the written bytes end in `sectors`
        Write(long order, long firstSector, byte[] sectors, int from, int to) {
            this.order = order;
            this.firstSector = firstSector;
            this.sectors = sectors;
            this.from = from;
            this.to = to;
            this.units = new BitSet();
            units.set(0, sectors.length / SimDisk.SECTOR_BYTES);
        }

        @Override
        public long order() {
            return order;
        }

        @Override
        public int units() {
            return units.cardinality();
        }

        /// Returns the first pending sector of this write at or after `index`, or -1 when there is
        /// none.
        int nextSector(int index) {
            return units.nextSetBit(index);
        }

        /// Removes the sectors that `later` covers, because `later` has become durable in their
        /// place.
        void supersede(Write later) {
            long start = Math.max(0, later.firstSector - firstSector);
            long end = Math.min(
                    sectors.length / SimDisk.SECTOR_BYTES,
                    later.firstSector + later.sectors.length / SimDisk.SECTOR_BYTES - firstSector);
            if (start < end) {
                units.clear((int) start, (int) end);
            }
        }

        /// Returns how many bytes in a sector were really written, and not just beside them.
        int writtenBytes(int sector) {
            return Math.min(to, (sector + 1) * SimDisk.SECTOR_BYTES) - Math.max(from, sector * SimDisk.SECTOR_BYTES);
        }

        @Override
        public void keep(PageImage image) {
            int sector = nextSector(0);
            while (sector >= 0) {
                int end = units.nextClearBit(sector);
                image.write(
                        (firstSector + sector) * SimDisk.SECTOR_BYTES,
                        sectors,
                        sector * SimDisk.SECTOR_BYTES,
                        (end - sector) * SimDisk.SECTOR_BYTES);
                sector = nextSector(end);
            }
        }

        /// Applies one sector to an image, as the crash left it. Bytes that were not written are
        /// never damaged.
        void keep(PageImage image, int sector, Fate fate, SplittableRandom garbage) {
            int start = sector * SimDisk.SECTOR_BYTES;
            long position = firstSector * SimDisk.SECTOR_BYTES;
            switch (fate) {
                case KEPT -> image.write(position + start, sectors, start, SimDisk.SECTOR_BYTES);
                case DROPPED -> {}
                case ZEROED, GARBLED -> {
                    int first = Math.max(from, start);
                    int count = writtenBytes(sector);
                    byte[] bytes = fate == Fate.ZEROED
                            ? new byte[count]
                            : spoil(image.bytes(position + first, count), first, garbage);
                    image.write(position + first, bytes, 0, count);
                }
            }
        }

        /// Replaces old bytes with garbage: random bytes, the new bytes with some flipped bits, or
        /// a mixture that begins with new bytes and ends with old ones.
        ///
        /// @param first where the new bytes begin in the sectors
        private byte[] spoil(byte[] bytes, int first, SplittableRandom random) {
            switch (random.nextInt(3)) {
                case 0 -> random.nextBytes(bytes);
                case 1 -> {
                    System.arraycopy(sectors, first, bytes, 0, bytes.length);
                    for (int flips = 1 + random.nextInt(8); flips > 0; flips--) {
                        bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
                    }
                }
                default -> System.arraycopy(sectors, first, bytes, 0, random.nextInt(bytes.length));
            }
            return bytes;
        }
    }

    /// A change of a file's size, which is one unit. Immutable.
    record Size(long order, long bytes, boolean grownByWrite) implements OfFile {
        @Override
        public int units() {
            return 1;
        }

        /// Sets the size. Bytes that this cuts off read as zeros if the file grows again. The same
        /// holds for bytes that a write put beyond a size which the crash has lost.
        @Override
        public void keep(PageImage image) {
            boolean cut = !grownByWrite || bytes < image.size();
            image.size(bytes);
            if (cut) {
                image.cutAtSize();
            }
        }
    }

    /// A change of names, which is one unit: all of them change or none. Immutable.
    record Names(long order, List<Entry> entries) implements PendingChange {
        @Override
        public int units() {
            return 1;
        }
    }

    /// Says that a name in a directory now refers to another node, or to none. Immutable.
    record Entry(SimDirectory directory, String name, Optional<SimNode> node) {}
}
