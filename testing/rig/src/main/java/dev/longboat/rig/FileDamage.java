package dev.longboat.rig;

import dev.longboat.disk.Disk;
import dev.longboat.disk.LinuxDisk;
import dev.longboat.disk.NodeLayout;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One damage to the directory of a node, and the way in which it is to be found. Immutable.
public record FileDamage(Part part, Harm harm, Finder finder) {
    private static final int CHANGED_BYTES = 4;
    private static final int FOOTER_BYTES = 16;

    /// What is damaged.
    public enum Part {
        VALUE,
        OLD_SEGMENT,
        NEWEST_SEGMENT,
        TABLE_BLOCK,
        TABLE_FOOTER,
        MANIFEST,
        IDENTITY,
        NODE,
        PEERS
    }

    /// What is done to it.
    public enum Harm {
        CHANGED,
        CUT,
        REMOVED
    }

    /// What meets it first.
    public enum Finder {
        READ,
        SCRUB,
        START
    }

    /// Returns so many damages. The parts take turns, and each goes through all that can befall it.
    public static List<FileDamage> draw(List<Part> parts, int count, Random random) {
        List<List<FileDamage>> kinds =
                parts.stream().map(part -> kindsOf(part, random)).toList();
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    List<FileDamage> ofPart = kinds.get(i % kinds.size());
                    return ofPart.get(i / kinds.size() % ofPart.size());
                })
                .toList();
    }

    private static List<FileDamage> kindsOf(Part part, Random random) {
        List<Finder> finders = switch (part) {
            case VALUE -> List.of(Finder.READ);
            case OLD_SEGMENT, TABLE_BLOCK -> List.of(Finder.READ, Finder.SCRUB);
            case NEWEST_SEGMENT, TABLE_FOOTER, MANIFEST, IDENTITY, NODE, PEERS -> List.of(Finder.START, Finder.SCRUB);
        };
        List<Harm> harms =
                part == Part.VALUE || part == Part.TABLE_BLOCK ? List.of(Harm.CHANGED) : List.of(Harm.values());
        int count = harms.size() * finders.size(); // The two sizes are coprime, so every pair occurs.
        int first = random.nextInt(count);
        return IntStream.range(first, first + count)
                .mapToObj(i -> new FileDamage(part, harms.get(i % harms.size()), finders.get(i % finders.size())))
                .toList();
    }

    /// Does the damage.
    ///
    /// @param value the bytes to look for if a value is to be damaged
    /// @return the file
    public Path strike(Path node, byte[] value, Random random) throws IOException {
        Path store = node.resolve(NodeLayout.storeOn(LinuxDisk.at(node)));
        Path file = switch (part) {
            case VALUE -> newestWith(store, bytes -> indexOf(bytes, value) >= 0);
            case OLD_SEGMENT -> files(store.resolve("journal"), ".seg").getFirst();
            case NEWEST_SEGMENT -> newestWith(store, bytes -> usedBytes(bytes) > Disk.BLOCK_BYTES);
            case TABLE_BLOCK, TABLE_FOOTER ->
                Collections.max(
                        files(store.resolve("tables"), ".tbl"),
                        Comparator.comparingLong(table -> table.toFile().length()));
            case MANIFEST -> files(store.resolve("manifest"), "").getLast();
            case IDENTITY -> store.resolve(part.name());
            case NODE, PEERS -> node.resolve(part.name());
        };
        if (harm == Harm.REMOVED) {
            Files.delete(file);
            return file;
        }
        byte[] bytes = Files.readAllBytes(file);
        int offset = offset(bytes, value, random);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            if (harm == Harm.CUT) {
                open.setLength(offset);
            } else {
                open.seek(offset);
                open.writeInt(~ByteBuffer.wrap(bytes).getInt(offset));
            }
        }
        return file;
    }

    /// Zeros may be padding, whose change would be no damage.
    private int offset(byte[] bytes, byte[] value, Random random) {
        int drawn = switch (part) {
            case VALUE -> indexOf(bytes, value) + value.length / 2;
            case TABLE_FOOTER -> bytes.length - FOOTER_BYTES;
            case TABLE_BLOCK -> random.nextInt(bytes.length / 2);
            case OLD_SEGMENT, NEWEST_SEGMENT, MANIFEST, IDENTITY, NODE, PEERS -> random.nextInt(usedBytes(bytes));
        };
        int last = bytes.length - CHANGED_BYTES;
        return IntStream.range(drawn, last)
                .filter(i -> bytes[i] != 0)
                .findFirst()
                .orElse(last);
    }

    private static Path newestWith(Path store, Predicate<byte[]> isWanted) throws IOException {
        for (Path segment : files(store.resolve("journal"), ".seg").reversed()) {
            if (isWanted.test(Files.readAllBytes(segment))) {
                return segment;
            }
        }
        throw new IOException(store + " has no segment that could be damaged");
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> files = all.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new IOException(folder + " has no file that could be damaged");
            }
            return files;
        }
    }

    private static int usedBytes(byte[] bytes) {
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private static int indexOf(byte[] bytes, byte[] wanted) {
        return new String(bytes, StandardCharsets.ISO_8859_1)
                .lastIndexOf(new String(wanted, StandardCharsets.ISO_8859_1));
    }

    @Override
    public String toString() {
        return (part + " " + harm + ", left to a " + finder)
                .toLowerCase(Locale.ROOT)
                .replace('_', ' ');
    }
}
