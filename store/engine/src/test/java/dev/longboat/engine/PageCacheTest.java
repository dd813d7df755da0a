package dev.longboat.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.Key;
import dev.longboat.backup.internal.Image;
import dev.longboat.backup.internal.ImageFile;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFile;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.DelegatingDisk;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import dev.longboat.testkit.Transcript;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads use the page cache, and whatever judges a file reads the device.
final class PageCacheTest {
    private static final Key KEY = Key.of("key");
    private static final byte[] VALUE = "a value in the journal. ".repeat(20).getBytes(UTF_8);
    private static final String TABLE = "tables/";
    private static final String SEGMENT = "journal/";

    private final SimDisk device = new SimDisk();

    /// Holds its own copy of each file that existed when the test began.
    private final SimDisk pageCache = new SimDisk();

    private final Disk disk = new DelegatingDisk(device) {
        @Override
        public DiskFile openToReadCached(String name) throws IOException {
            return (pageCache.exists(name) ? pageCache : device).openToRead(name);
        }
    };

    @BeforeEach
    void writeATableAndASealedSegment() {
        try (Store store = open()) {
            store.put(KEY, VALUE);
            for (int i = 0; i < 8; i++) {
                store.put("other" + i, "short");
            }
        }
        device.atRest()
                .files()
                .forEach(name -> pageCache.atRest().put(name, device.atRest().bytes(name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {TABLE, SEGMENT})
    void damageBelowThePageCache_isNotReadByAGet_butFoundByBackupAndScrub(String folder) {
        String file = damage(device, folder);
        try (Store store = open();
                Snapshot _ = store.snapshot(); // It keeps the store from dropping the file.
                Image image = store.core().image()) {
            assertThat(read(store)).isEqualTo(VALUE);

            assertThat(image.files())
                    .filteredOn(each -> image.damageIn(each, 0, each.bytes()).isPresent())
                    .extracting(ImageFile::name)
                    .containsExactly(file);
            store.core().scrub().start();
            assertThat(store.core().scrub().status().findings()).singleElement().satisfies(finding -> {
                assertThat(finding.file()).isEqualTo(file);
                // The store moves values out of a damaged segment, here from the page cache.
                assertThat(finding.keys()).startsWith(folder.equals(TABLE) ? "some from" : "none");
            });
            assertThat(read(store)).isEqualTo(VALUE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TABLE, SEGMENT})
    void damageInThePageCacheAlone_isReadAround(String folder) {
        damage(pageCache, folder);
        try (Store store = open()) {
            assertThat(read(store)).isEqualTo(VALUE);
        }
        device.requireAllClosed();
        pageCache.requireAllClosed();
    }

    @ParameterizedTest
    @ValueSource(strings = {TABLE, SEGMENT})
    void damageInBoth_isRefused(String folder) {
        damage(device, folder);
        damage(pageCache, folder);
        try (Store store = open()) {
            assertThatThrownBy(() -> read(store)).isInstanceOf(CorruptionException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TABLE, SEGMENT})
    void tableThatABackupHasRead_isReadAgainOnlyIfItIsDamaged(String folder) {
        String damaged = damage(device, folder);
        try (Store store = open();
                Image image = store.core().image()) {
            for (ImageFile file : image.files()) {
                var _ = image.read(file, 0, ByteBuffer.allocate((int) file.bytes()));
                Transcript calls = Transcript.ofEverything();
                device.record(calls);
                boolean isDamaged = image.damageIn(file, 0, file.bytes()).isPresent();

                assertThat(isDamaged).isEqualTo(file.name().equals(damaged));
                if (file.kind() == ImageFile.Kind.TABLE) {
                    assertThat(calls.toString().contains("read " + file.name())).isEqualTo(isDamaged);
                }
            }
        }
    }

    @Test
    void start_readsTheFootersOnTheDevice() {
        String table = first(TABLE);
        device.atRest().flipBit(table, 8L * (device.atRest().bytes(table).length - 20));

        assertThatThrownBy(this::open).hasMessageContaining(table);
    }

    private Store open() {
        return Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(7), false), SmallStore.OPTIONS);
    }

    private static byte[] read(Store store) {
        return store.get(KEY).orElseThrow().value().bytes();
    }

    /// Flips a bit of the key's row or value, and returns the file.
    private String damage(SimDisk where, String folder) {
        String file = first(folder);
        String text = new String(where.atRest().bytes(file), StandardCharsets.ISO_8859_1);
        where.atRest().flipBit(file, 8L * text.indexOf(folder.equals(TABLE) ? "key" : "a value"));
        return file;
    }

    private String first(String folder) {
        return device.atRest().files().stream()
                .filter(name -> name.startsWith(folder))
                .findFirst()
                .orElseThrow();
    }
}
