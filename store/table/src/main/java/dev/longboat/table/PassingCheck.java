package dev.longboat.table;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// Checks the bytes of a table against its checksums while somebody else reads them from front to
/// back, so that a copy reads the device only once. It decodes no rows, and does not say what is
/// damaged; [Table#verify()] does both. Confined to one thread at a time.
public final class PassingCheck {
    private final TableIdentity identity;
    private final List<Span> sections;
    private final long paddingEnd;

    /// The section to which the next byte belongs, and the checksum of its earlier bytes.
    private int next;

    private CRC32C crc = new CRC32C();
    private long passed;
    private boolean hasFailed;

    /// @param sections all sections, in the order of the file and without a gap
    PassingCheck(TableIdentity identity, List<Span> sections, long paddingEnd) {
        this.identity = identity;
        this.sections = sections;
        this.paddingEnd = paddingEnd;
    }

    /// Checks the next bytes, whose position stays. Any other bytes than the next ones fail it.
    public void add(long offset, ByteBuffer bytes) {
        hasFailed |= offset != passed;
        long end = offset + bytes.remaining();
        while (!hasFailed && next < sections.size() && sections.get(next).offset() < end) {
            Span section = sections.get(next);
            if (section.offset() >= offset) {
                crc = identity.checksumBefore(section.offset());
            }
            long from = Math.max(offset, section.offset());
            crc.update(
                    bytes.slice(bytes.position() + (int) (from - offset), (int) (Math.min(end, section.end()) - from)));
            if (section.end() > end) {
                break;
            }
            hasFailed = (int) crc.getValue() != section.crc32c();
            next++;
        }
        for (long at = Math.max(offset, sections.getLast().end()); at < Math.min(end, paddingEnd); at++) {
            hasFailed |= bytes.get(bytes.position() + (int) (at - offset)) != 0;
        }
        passed = end;
    }

    /// Whether all sections and the padding have passed, and were as they had been written.
    public boolean isSound() {
        return !hasFailed && next == sections.size() && passed >= paddingEnd;
    }
}
