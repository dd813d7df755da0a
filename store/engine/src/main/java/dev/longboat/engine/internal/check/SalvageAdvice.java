package dev.longboat.engine.internal.check;

import dev.longboat.api.CorruptionException;
import dev.longboat.api.StoreException;
import dev.longboat.api.StoreFormatException;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.engine.internal.base.Failures;
import java.io.IOException;

/// Tells the owner of a damaged single store how to get what is left. Immutable; holds no state.
public final class SalvageAdvice {
    private SalvageAdvice() {}

    static String of(String directory) {
        return "lbserver recover --data " + directory
                + " --to NEW copies what is left into a new store (in a program: StoreRecovery.salvage)";
    }

    /// Translates a failure to open a single store. It stays the cause, and names the file.
    public static StoreException ofOpen(IOException e, String directory) {
        return switch (e) {
            case DamagedFileException _ -> new CorruptionException(e.getMessage() + ". " + of(directory), e);
            case ForeignFormatException foreign
            when foreign.mayBeDamage() ->
                new StoreFormatException(e.getMessage() + ". If it is a damaged store, " + of(directory), e);
            default -> Failures.ofOpen(e);
        };
    }
}
