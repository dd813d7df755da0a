package dev.longboat.engine;

import dev.longboat.backup.BackupCatalogue;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.manifest.ManifestCodec;
import dev.longboat.manifest.ManifestEdit;
import dev.longboat.manifest.ManifestFile;
import dev.longboat.rows.Change;
import dev.longboat.rows.Draft;
import dev.longboat.rows.DraftChunk;
import dev.longboat.rows.EntryCodec;
import dev.longboat.rows.ExtentMap;
import dev.longboat.rows.Piece;
import dev.longboat.rows.RowCodec;
import dev.longboat.rows.Stored;
import dev.longboat.testkit.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/// The decoders of everything that the engine reads from a disk. A decoder may get any bytes. It
/// must decode them or refuse them with the exception that it declares, in time and memory that the
/// size of the input bounds. Any other exception is a finding. If a checksum would keep every input
/// out, the checksum is corrected first. Immutable.
enum FuzzTarget {
    /// A record of a manifest.
    MANIFEST_EDIT {
        @Override
        void decode(byte[] input) {
            ManifestEdit _ = ManifestCodec.decode(rest(input, 0));
        }
    },

    /// A whole manifest.
    MANIFEST {
        @Override
        void decode(byte[] input) throws IOException {
            SimDisk disk = new SimDisk();
            disk.atRest().put(ManifestFile.nameOf(1), input);
            ManifestFile.read(disk, ManifestFile.nameOf(1), FuzzedStore.id(), 1);
        }
    },

    /// An entry of the journal.
    ENTRY {
        @Override
        void decode(byte[] input) {
            EntryCodec.decode(rest(input, 0), new Nowhere(), _ -> {});
        }
    },

    /// The payload of a row in a table.
    ROW {
        @Override
        void decode(byte[] input) {
            Change _ = RowCodec.decode(7, 3, 5, rest(input, 0));
        }
    },

    /// A chunk of a draft.
    CHUNK {
        @Override
        void decode(byte[] input) {
            ByteBuffer payload = rest(input, 0);
            new Draft(DraftChunk.draft(payload), List.of(DraftChunk.decode(payload))).forEach(7, 5, _ -> {});
        }
    },

    /// The map of a large value's pieces, with the length of the value.
    EXTENT_MAP {
        @Override
        void decode(byte[] input) {
            long length = input.length < Long.BYTES ? 0 : rest(input, 0).getLong();
            List<Piece> _ = ExtentMap.decode(rest(input, Long.BYTES), length, false);
            List<Piece> _ = ExtentMap.decode(rest(input, Long.BYTES), length, true);
        }
    },

    /// The catalogue of a backup.
    CATALOGUE {
        @Override
        void decode(byte[] input) throws IOException {
            BackupCatalogue _ = BackupCatalogue.decode("CATALOGUE", summed(input));
        }
    },

    /// The identity of a data directory.
    IDENTITY {
        @Override
        void decode(byte[] input) throws IOException {
            SimDisk disk = new SimDisk();
            disk.atRest().put(DataDirectory.IDENTITY, summed(input));
            DataDirectory.identityOn(disk);
        }
    },

    /// Everything behind the header of a segment.
    SEGMENT {
        @Override
        void decode(byte[] input) throws IOException {
            FuzzedStore.survey(input);
        }
    },

    /// A store in which a part of one file was overwritten. The first bytes of the input choose the
    /// file and the place.
    STORE {
        @Override
        void decode(byte[] input) {
            FuzzedStore.overwrite(input);
        }
    };

    /// Gives the input to the decoder.
    abstract void decode(byte[] input) throws IOException;

    /// Gives the input to the decoder, and accepts only the refusals that it declares.
    final void eat(byte[] input) {
        try {
            decode(input);
        } catch (DamagedFileException | ForeignFormatException _) {
            // The decoder has refused the input as it declares.
        } catch (IllegalArgumentException e) {
            if (this == CATALOGUE || this == IDENTITY || this == SEGMENT || this == STORE) {
                throw new AssertionError(this + " declares no " + e, e);
            }
        } catch (IOException e) {
            throw new AssertionError(this + " reads from memory, where nothing fails: " + e, e);
        }
    }

    private static ByteBuffer rest(byte[] input, int from) {
        return ByteBuffer.wrap(input, Math.min(from, input.length), input.length - Math.min(from, input.length))
                .slice()
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /// Adds the last line, which has the checksum of the lines before it.
    private static byte[] summed(byte[] lines) {
        CRC32C crc = new CRC32C();
        crc.update(lines);
        byte[] sum = ("crc32c " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n")
                .getBytes(StandardCharsets.ISO_8859_1);
        byte[] all = Arrays.copyOf(lines, lines.length + sum.length);
        System.arraycopy(sum, 0, all, lines.length, sum.length);
        return all;
    }

    /// Gives every value an empty place in its row. Immutable.
    private record Nowhere() implements EntryCodec.Places {
        @Override
        public Stored value(int offset, ByteBuffer bytes) {
            return new Stored.Inline(new byte[0]);
        }

        @Override
        public Stored uploaded(long upload, long length) {
            return new Stored.Uploaded(upload, length, List.of());
        }

        @Override
        public Draft draft(long id, long chunks) {
            return Draft.NONE;
        }
    }
}
