package dev.longboat.engine.internal.salvage;

import dev.longboat.api.KeyRange;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.DataDirectory;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.disk.ExhaustedException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.disk.Identity;
import dev.longboat.engine.SalvageLoss;
import dev.longboat.engine.internal.lsm.TableFiles;
import dev.longboat.journal.JournalFiles;
import dev.longboat.journal.SegmentRemains;
import dev.longboat.manifest.ManifestRemains;
import dev.longboat.manifest.ManifestState;
import dev.longboat.rows.DeadlineRows;
import dev.longboat.rows.RangeSet;
import dev.longboat.table.Table;
import dev.longboat.table.TableRemains;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The files of a damaged store, and the [Hole]s in the tables that its manifest lists. Confined to
/// one thread.
final class Inventory {
    private static final Pattern TABLE_NAME = Pattern.compile("(\\d{8,18})\\.tbl");

    final UUID store;
    final ManifestRemains manifest;
    final NavigableSet<Integer> segments = new TreeSet<>();
    final NavigableSet<Long> tables = new TreeSet<>();

    /// The readable tables that are known to be live, and the others.
    final List<TableRemains> listed = new ArrayList<>();

    final List<TableRemains> unlisted = new ArrayList<>();
    final List<Hole> holes = new ArrayList<>();

    private final Disk disk;
    private final Losses losses;

    /// The lowest revision of a hole at the keys from each of these on.
    private final NavigableMap<byte[], Long> wantedFrom = new TreeMap<>(Arrays::compareUnsigned);

    /// The revision up to which the listed tables have all rows, but for the holes.
    private long reach;

    /// @param backedUp the state that stands in for a damaged manifest
    /// @throws ForeignFormatException when no file is that of a store
    Inventory(Disk disk, Optional<ManifestState> backedUp, Losses losses) throws IOException {
        this.disk = disk;
        this.losses = losses;
        list(JournalFiles.DIRECTORY).forEach(name -> JournalFiles.idOf(name).ifPresent(segments::add));
        list(TableFiles.DIRECTORY).stream()
                .map(TABLE_NAME::matcher)
                .filter(Matcher::matches)
                .forEach(name -> tables.add(Long.parseLong(name.group(1))));
        this.store = findStore();
        this.manifest = backedUp.isPresent()
                ? ManifestRemains.read(disk, store, backedUp.get())
                : ManifestRemains.read(disk, store);
        manifest.faults().forEach(losses::damage);
    }

    /// Lists the files that can be opened. The others count as missing, unless the operator can
    /// remove the obstacle.
    private List<String> list(String directory) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : disk.exists(directory) ? disk.list(directory) : List.<String>of()) {
            if (TABLE_NAME.matcher(name).matches() || JournalFiles.idOf(name).isPresent()) {
                try (DiskFile _ = disk.openToRead(directory + "/" + name)) {
                    names.add(name);
                } catch (AccessDeniedException | ExhaustedException e) {
                    throw e;
                } catch (IOException e) {
                    losses.damage(directory + "/" + name, 0, "it cannot be opened: " + FileErrors.describe(e));
                }
            }
        }
        return names;
    }

    /// Finds the id of the store, which every file names, and leaves out the files of other stores.
    private UUID findStore() throws IOException {
        Map<String, Optional<UUID>> owners = new LinkedHashMap<>();
        for (long id : tables) {
            owners.put(Table.nameOf(id), TableRemains.storeOf(disk, id));
        }
        for (int id : segments) {
            owners.put(JournalFiles.nameOf(id), SegmentRemains.storeOf(disk, id));
        }
        owners.put(DataDirectory.IDENTITY, identity());
        owners.put("manifest", ManifestRemains.storeOf(disk));
        Map<UUID, Integer> votes = new LinkedHashMap<>();
        owners.values().forEach(owner -> owner.ifPresent(id -> votes.merge(id, 1, Integer::sum)));
        if (votes.isEmpty()) {
            throw new ForeignFormatException(disk + " holds no readable file of a store");
        }
        UUID found =
                Collections.max(votes.entrySet(), Map.Entry.comparingByValue()).getKey();
        owners.remove("manifest");
        Set<String> strangers = new HashSet<>();
        owners.forEach((name, owner) -> {
            if (owner.isEmpty()) {
                losses.damage(name, 0, "its first bytes are damaged or missing");
            } else if (!owner.get().equals(found)) {
                losses.damage(name, 0, "it belongs to store " + owner.get() + ", not to " + found);
                strangers.add(name);
            }
        });
        tables.removeIf(id -> strangers.contains(Table.nameOf(id)));
        segments.removeIf(id -> strangers.contains(JournalFiles.nameOf(id)));
        strangers.remove(DataDirectory.IDENTITY);
        if (!strangers.isEmpty()) {
            losses.add(
                    SalvageLoss.Kind.UNCERTAIN,
                    Optional.of(KeyRange.all()),
                    "the directory has files of more than one store, and only those of " + found + " were read");
        }
        return found;
    }

    private Optional<UUID> identity() throws IOException {
        try {
            return DataDirectory.identityOn(disk).map(Identity::store);
        } catch (DamagedFileException | ForeignFormatException _) {
            return Optional.empty();
        }
    }

    /// Returns the bytes of all tables and segments.
    long bytes() throws IOException {
        long bytes = 0;
        for (String name : Stream.concat(
                        tables.stream().map(Table::nameOf), segments.stream().map(JournalFiles::nameOf))
                .toList()) {
            try (DiskFile file = disk.openToRead(name)) {
                bytes += file.size();
            }
        }
        return bytes;
    }

    /// Reads every table, and finds the holes.
    void readTables() throws IOException {
        boolean allAreLive = !manifest.isWhole() && manifest.lists(tables);
        List<ManifestState.TableEntry> entries =
                allAreLive ? List.of() : manifest.state().tables();
        Set<Long> live = allAreLive
                ? tables
                : entries.stream().map(ManifestState.TableEntry::id).collect(Collectors.toSet());
        Map<Long, TableRemains> read = new HashMap<>();
        for (long id : tables) {
            TableRemains table = read(id);
            ManifestState.TableEntry entry = manifest.entries().get(id);
            if (entry != null && table.differsFrom(entry.footerCrc32c())) {
                losses.damage(Table.nameOf(id), 0, "it is not the table that the manifest lists");
                missing(entry, entries, Map.of());
                continue;
            }
            read.put(id, table);
            (live.contains(id) ? listed : unlisted).add(table);
            if (live.contains(id) || !manifest.isWhole()) {
                table.faults().forEach(losses::damage);
                for (TableRemains.Gap gap : table.gaps()) {
                    holes.add(new Hole(
                            Hole.between(gap.firstKey(), gap.lastKey()),
                            gap.revisionMin(),
                            gap.revisionMax(),
                            "were in a damaged part of " + Table.nameOf(id)));
                }
            }
        }
        entries.stream().filter(entry -> !tables.contains(entry.id())).forEach(entry -> missing(entry, entries, read));
        reach = allAreLive ? lastRevision() : manifest.state().applied().revision();
        wantedFrom.put(new byte[0], reach + 1);
        holes.forEach(this::want);
    }

    private TableRemains read(long id) throws IOException {
        ManifestState.TableEntry entry = manifest.entries().get(id);
        return entry == null
                ? TableRemains.read(disk, store, id)
                : TableRemains.read(disk, store, id, entry.rows(), entry.revisionMin(), entry.revisionMax());
    }

    /// Adds the holes of a missing table. It had no key that the other tables of its run span.
    private void missing(
            ManifestState.TableEntry entry, List<ManifestState.TableEntry> entries, Map<Long, TableRemains> read) {
        String name = Table.nameOf(entry.id());
        losses.damage(name, 0, "the table's file is missing");
        RangeSet spanned = new RangeSet(entries.stream()
                .filter(other -> other.run() == entry.run())
                .flatMap(other -> Stream.ofNullable(read.get(other.id())))
                .filter(other -> other.faults().isEmpty())
                .map(other -> Hole.between(other.firstKey(), other.lastKey()))
                .toList());
        for (KeyRange keys : RangeSet.of(Hole.EVERYTHING).minus(spanned).ranges()) {
            holes.add(new Hole(keys, entry.revisionMin(), entry.revisionMax(), "may have been in the missing " + name));
        }
    }

    private void want(Hole hole) {
        byte[] from = hole.keys().storedFrom();
        byte[] to = hole.keys().storedTo();
        wantedFrom.put(to, wantedFrom.floorEntry(to).getValue());
        wantedFrom.put(from, wantedFrom.floorEntry(from).getValue());
        wantedFrom.subMap(from, to).replaceAll((_, revision) -> Math.min(revision, hole.from()));
    }

    /// Whether a row from the journal or an unlisted table is needed. Elsewhere the listed tables
    /// decide: what they lack, a merge has left out on purpose. The rows above a hole are needed
    /// too, because they may remove those in it.
    boolean wants(byte[] key, long revision) {
        // Deadlines take no revision of their own.
        return revision >= wantedFrom.floorEntry(key).getValue() || (revision == reach && DeadlineRows.isKey(key));
    }

    long reach() {
        return reach;
    }

    /// Returns the newest revision of which the manifest or a table knows.
    long lastRevision() {
        return Stream.concat(listed.stream(), unlisted.stream())
                .mapToLong(TableRemains::revisionMax)
                .reduce(manifest.applied().revision(), Math::max);
    }
}
