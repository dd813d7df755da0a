package dev.longboat.bench.load;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// The counters that a running Java virtual machine keeps of its compilations. They are read from
/// the file that it writes for `jstat`, which costs it nothing. All are 0 where there is no such
/// file. Immutable.
///
///     0      4     5                24        28        32
///     +------+-----+-- versions, ---+---------+---------+-- entries --
///     | magic|order|   sizes, time  | first   | entries |
///     +------+-----+----------------+---------+---------+-------------
///
///     an entry, at e:
///     e      e+4    e+8      e+12  e+16
///     +------+------+--------+-----+-------+- name, 0 -+- value -
///     | bytes| name | vector | type| value |
///     +------+------+--------+-----+-------+-----------+--------
///
/// @param compilationSeconds how long all compiling threads together have worked
public record JvmCounters(double compilationSeconds) {
    private static final JvmCounters NONE = new JvmCounters(0);
    private static final int MAGIC = 0xcafec0c0;
    private static final int ORDER_OFFSET = 4;
    private static final int FIRST_OFFSET = 24;
    private static final int COUNT_OFFSET = 28;
    private static final int NAME_OFFSET = 4;
    private static final int TYPE_OFFSET = 12;
    private static final int VALUE_OFFSET = 16;

    /// Reads the counters of a process.
    public static JvmCounters of(long pid) {
        Path file = Path.of("/tmp/hsperfdata_" + System.getProperty("user.name"), Long.toString(pid));
        try {
            return Files.isReadable(file) ? of(ByteBuffer.wrap(Files.readAllBytes(file))) : NONE;
        } catch (IOException | BufferUnderflowException | IndexOutOfBoundsException _) {
            return NONE; // The process is ending.
        }
    }

    /// Reads the counters from the contents of such a file.
    static JvmCounters of(ByteBuffer file) {
        Map<String, Long> longs = longs(file);
        double frequency = longs.getOrDefault("sun.os.hrt.frequency", Long.MAX_VALUE);
        return new JvmCounters(longs.getOrDefault("java.ci.totalTime", 0L) / frequency);
    }

    private static Map<String, Long> longs(ByteBuffer file) {
        Map<String, Long> longs = new HashMap<>();
        if (file.order(ByteOrder.BIG_ENDIAN).getInt(0) != MAGIC) {
            return longs;
        }
        file.order(file.get(ORDER_OFFSET) == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN);
        int entry = file.getInt(FIRST_OFFSET);
        for (int i = file.getInt(COUNT_OFFSET); i > 0; i--) {
            if (file.get(entry + TYPE_OFFSET) == 'J') {
                longs.put(
                        text(file, entry + file.getInt(entry + NAME_OFFSET)),
                        file.getLong(entry + file.getInt(entry + VALUE_OFFSET)));
            }
            entry += file.getInt(entry);
        }
        return longs;
    }

    private static String text(ByteBuffer file, int start) {
        StringBuilder text = new StringBuilder();
        for (int at = start; file.get(at) != 0; at++) {
            text.append((char) file.get(at));
        }
        return text.toString();
    }
}
