package dev.longboat.bench.hostile;

import java.util.Random;

/// How much each hostile client does. Immutable.
///
/// @param count how many calls, connections or writes it makes
/// @param bytes the size of each thing that it sends
record Intensity(int count, int bytes) {
    /// The range from which doses are drawn. Immutable.
    record Scale(int countMin, int countMax, int bytesMin, int bytesMax) {
        static Scale count(int min, int max) {
            return new Scale(min, max, 0, 0);
        }

        Scale bytes(int min, int max) {
            return new Scale(countMin, countMax, min, max);
        }

        Intensity draw(Random random) {
            return new Intensity(random.nextInt(countMin, countMax + 1), random.nextInt(bytesMin, bytesMax + 1));
        }
    }

    @Override
    public String toString() {
        return count + (bytes == 0 ? "" : " of " + bytes + " bytes");
    }
}
