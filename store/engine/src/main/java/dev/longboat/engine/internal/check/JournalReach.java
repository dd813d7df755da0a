package dev.longboat.engine.internal.check;

import dev.longboat.api.StoreSettings;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.journal.FoundEnd;
import dev.longboat.journal.FrameHead;
import dev.longboat.journal.FrameType;
import dev.longboat.journal.FrameVisitor;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.Position;
import dev.longboat.manifest.Applied;
import dev.longboat.rows.Draft;
import dev.longboat.rows.Effect;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.Stored;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Finds out how far a single store will have come after the rest of its journal, without applying
/// it. Confined to one thread.
final class JournalReach implements FrameVisitor {
    private static final Stored NO_VALUE = new Stored.Inline(new byte[0]);

    private Position end = Position.START;
    private long index;
    private long revision;
    private long horizon;
    private int versionsMax;

    JournalReach(Applied from) {
        index = from.index();
        revision = from.revision();
        horizon = from.horizon();
        versionsMax = from.settings().retention().versionsMax();
    }

    Position end() {
        return end;
    }

    long index() {
        return index;
    }

    long revision() {
        return revision;
    }

    long horizon() {
        return horizon;
    }

    @Override
    public void frame(FrameHead head, Position at, int generation, ByteBuffer payload) throws IOException {
        if (head.type() != FrameType.ENTRY || head.index() <= index) {
            return;
        }
        index = head.index();
        try {
            if (EntryCodec.head(payload).baseRevision() == revision) {
                Horizons horizons = new Horizons();
                EntryCodec.decode(payload, horizons, horizons);
                revision = EntryCodec.revisionAfter(payload);
            }
        } catch (IllegalArgumentException e) {
            throw new DamagedFileException(
                    JournalFiles.nameOf(at.segment()), at.offset(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void beforeAnyChange(FoundEnd found) throws IOException {
        found.preview(this);
        end = found.position();
    }

    /// Takes from an entry what raises the horizon, and passes over its effects.
    private final class Horizons implements EntryCodec.Places, EntryCodec.Sink {
        @Override
        public void trimmed(long oldest) {
            horizon = Math.max(horizon, oldest);
        }

        @Override
        public void configured(StoreSettings settings) {
            if (settings.retention().versionsMax() > versionsMax) {
                trimmed(revision);
            }
            versionsMax = settings.retention().versionsMax();
        }

        @Override
        public void effect(Effect effect) {}

        @Override
        public Stored value(int offset, ByteBuffer bytes) {
            return NO_VALUE;
        }

        @Override
        public Stored uploaded(long upload, long length) {
            return NO_VALUE;
        }

        @Override
        public Draft draft(long id, long chunks) {
            return Draft.NONE;
        }
    }
}
