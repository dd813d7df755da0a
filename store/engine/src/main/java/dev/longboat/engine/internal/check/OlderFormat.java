package dev.longboat.engine.internal.check;

import dev.longboat.api.Finding;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.DamagedFileException;
import dev.longboat.disk.Disk;
import dev.longboat.disk.ForeignFormatException;
import dev.longboat.upgrade.Upgrade;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/// Recognises and examines a store of an older format, and advises its owner. Immutable; holds no
/// state.
public final class OlderFormat {
    private static final System.Logger LOGGER = System.getLogger("dev.longboat.engine");

    private static final String UPGRADE = "the next start upgrades it, and needs space for a second copy of its data"
            + " meanwhile. The release that wrote it cannot open it afterwards, so keep a backup if you may go back";

    private static final String IF_DAMAGED =
            "a damaged store is not upgraded. The doctor of the release that wrote it lists all damage. With that release, trim"
                    + " a key if only an old version is damaged, and otherwise purge it. A deleted key must be set before"
                    + " it can be purged. Or " + StoreExamination.RESTORE;

    private OlderFormat() {}

    /// Whether the store in the root of a disk has an older format, as far as this can be told.
    public static boolean isOn(Disk disk) throws IOException {
        try {
            return Upgrade.isNeeded(disk);
        } catch (DamagedFileException _) {
            return false; // The reader of the present format reports what is wrong with the manifest.
        }
    }

    /// Logs a line about the progress of an upgrade.
    public static void log(String progress) {
        LOGGER.log(System.Logger.Level.INFO, progress);
    }

    /// Examines a store of an older format as far as its first damage.
    ///
    /// @param earlier what has been found in the root of its directory
    static StoreReport examine(Disk disk, UUID store, List<Finding> earlier, Consumer<String> progress)
            throws IOException {
        List<Finding> findings = new ArrayList<>(earlier);
        try {
            StoreReport read = Upgrade.inspect(disk, store, progress);
            findings.add(Finding.olderFormat(UPGRADE));
            return new StoreReport(
                    findings, read.segments(), read.tables(), read.rows(), read.values(), 0, read.revision());
        } catch (DamagedFileException | ForeignFormatException e) {
            String file = e instanceof DamagedFileException damaged ? damaged.file() : "manifest";
            FileFault fault = FileFault.of(e);
            findings.add(Finding.olderFormat("only its first damage is reported"));
            findings.add(new Finding(Finding.Kind.DAMAGE, file, fault.offset(), fault.problem(), "", IF_DAMAGED));
            return new StoreReport(findings, 0, 0, 0, 0, 0, 0);
        }
    }

    /// Returns the line that takes the place of a dump.
    public static String described() {
        Finding finding = Finding.olderFormat(UPGRADE);
        return finding.problem() + ", whose files only that release can describe; " + finding.advice();
    }
}
