package dev.longboat.formats;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Reads any bytes as an INI file. They must give pairs, or be refused with a problem.
/// `make fuzz TARGET=formats` starts here. Immutable; holds nothing.
public final class IniFuzz {
    private IniFuzz() {}

    /// Jazzer calls the public method of this name.
    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        var _ = accepts(input);
    }

    static boolean accepts(byte[] input) throws IOException {
        PairReader reader =
                new PairReader(Optional.of(Format.INI), ByteBuffer.allocate(0), List.of(), ReadOptions.DEFAULTS);
        try {
            var _ = reader.read(new ByteArrayInputStream(input), "", _ -> {});
            return true;
        } catch (FormatException _) {
            return false;
        }
    }
}
