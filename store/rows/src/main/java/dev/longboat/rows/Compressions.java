package dev.longboat.rows;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.longboat.api.CompressionException;
import dev.longboat.api.CorruptionException;
import dev.longboat.api.ValueCompression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The compressions that are available, which turn stored bytes into values again. They are looked
/// for on the class path of the thread that makes this object, but only when one is needed. So a
/// store that never compresses is not harmed by them. One that cannot be loaded counts as missing,
/// and the error for a missing compression says why. Safe for concurrent use.
public final class Compressions {
    /// The length of the longest value that is compressed as a whole. Longer ones are compressed
    /// piece by piece. So a false length in a damaged file takes no more memory than this.
    public static final int LENGTH_MAX = 1 << 20;

    static final int ID_MAX = 255;

    /// The search ends after this many failures, because a service loader may fail for ever.
    private static final int BROKEN_MAX = 16;

    @GuardedBy("this")
    private final ServiceLoader<ValueCompression> classPath = ServiceLoader.load(ValueCompression.class);

    /// Null until one has been needed.
    private volatile @Nullable Found found;

    /// What the class path has.
    ///
    /// @param broken the reasons why other compressions could not be loaded
    private record Found(Map<Integer, ValueCompression> byId, List<String> broken) {
        Found {
            byId = Map.copyOf(byId);
            broken = List.copyOf(broken);
        }
    }

    private Found found() {
        Found known = found;
        return known == null ? search() : known;
    }

    /// @throws CompressionException when one has an invalid id, or two have the same id
    private synchronized Found search() {
        Map<Integer, ValueCompression> byId = new HashMap<>();
        List<String> broken = new ArrayList<>();
        Iterator<ValueCompression> all = classPath.iterator();
        while (broken.size() < BROKEN_MAX) {
            try {
                if (!all.hasNext()) {
                    break;
                }
                add(byId, all.next());
            } catch (ServiceConfigurationError | LinkageError e) {
                broken.add(String.valueOf(e.getMessage()));
            }
        }
        Found searched = new Found(byId, broken);
        found = searched;
        return searched;
    }

    private static void add(Map<Integer, ValueCompression> found, ValueCompression compression) {
        if (compression.id() < 1 || compression.id() > ID_MAX) {
            throw new CompressionException(
                    "the compression " + compression.name() + " has the id " + compression.id() + ", not 1 to 255");
        }
        ValueCompression other = found.put(compression.id(), compression);
        if (other != null) {
            throw new CompressionException("two compressions have the id " + compression.id() + ": " + other.name()
                    + " and " + compression.name());
        }
    }

    /// Returns the compression with a name; empty when there is none.
    public Optional<ValueCompression> find(String name) {
        return found().byId().values().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    /// Returns the compression with a name, after a test that it works.
    ///
    /// @throws CompressionException when there is none with this name, or it does not work
    public ValueCompression named(String name) {
        ValueCompression compression = find(name)
                .orElseThrow(() -> new CompressionException(
                        "there is no compression " + name + ": " + present() + "; " + toAdd(Optional.of(name))));
        byte[] sample = new byte[1024];
        byte[] target = new byte[sample.length];
        try {
            int bytes = compression.compress(sample, 0, sample.length, target);
            if (bytes < 1 || bytes > target.length) {
                throw new IllegalStateException("it makes " + bytes + " bytes of " + sample.length + " zeros");
            }
            return compression;
        } catch (RuntimeException | LinkageError e) {
            throw new CompressionException("the compression " + name + " does not work here: " + e, e);
        }
    }

    /// Decompresses a value.
    ///
    /// @param id the id of the compression
    /// @param length the length of the value, at most [#LENGTH_MAX]
    /// @throws CorruptionException when the bytes do not become a value of this length
    /// @throws CompressionException when the compression is missing or does not work
    public byte[] decompress(int id, byte[] stored, int length) {
        ValueCompression compression = found().byId().get(id);
        if (compression == null) {
            throw new CompressionException("the value was compressed by "
                    + nameOf(id).map(name -> name + ", the compression ").orElse("") + id + ", which is not there: "
                    + present() + "; " + toAdd(nameOf(id)));
        }
        byte[] value = new byte[length];
        try {
            int bytes = compression.decompress(stored, value);
            if (bytes != length) {
                throw new IllegalArgumentException("they are " + bytes);
            }
            return value;
        } catch (RuntimeException e) {
            throw new CorruptionException(
                    stored.length + " bytes by " + compression.name() + " do not become the value of " + length
                            + " bytes: " + e.getMessage(),
                    e);
        } catch (LinkageError e) {
            throw new CompressionException("the compression " + compression.name() + " does not work here: " + e, e);
        }
    }

    private String present() {
        Found all = found();
        return (all.byId().isEmpty()
                        ? "the class path has none"
                        : "the class path has "
                                + all.byId().values().stream()
                                        .map(ValueCompression::name)
                                        .sorted()
                                        .collect(Collectors.joining(", ")))
                + (all.broken().isEmpty()
                        ? ""
                        : ", and some that cannot be loaded: " + String.join("; ", all.broken()));
    }

    /// Returns the name of a compression whose id is defined by the format.
    public static Optional<String> nameOf(int id) {
        return switch (id) {
            case 1 -> Optional.of("lz4");
            case 2 -> Optional.of("zstd");
            default -> Optional.empty();
        };
    }

    private static String toAdd(Optional<String> name) {
        return name.filter(each -> each.equals("lz4") || each.equals("zstd"))
                .map(each -> "add dev.longboat:longboat-" + each + ", with what it needs")
                .orElse("add the jar that provides it");
    }
}
