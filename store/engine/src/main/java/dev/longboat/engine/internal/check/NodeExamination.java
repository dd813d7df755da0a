package dev.longboat.engine.internal.check;

import dev.longboat.api.Finding;
import dev.longboat.api.internal.StoreReport;
import dev.longboat.disk.Disk;
import dev.longboat.disk.NodeLayout;
import dev.longboat.disk.SealedText;
import dev.longboat.disk.Subtree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Examines the directory of a cluster's node: its own files, and then its store. Immutable; holds
/// no state.
public final class NodeExamination {
    private static final List<String> SEALED_FILES = List.of(NodeLayout.NODE, "PEERS");
    private static final int SEALED_BYTES_MAX = 16 << 20;

    private static final String REFILL = "keep a copy of the directory, and start the node with an empty one, which it"
            + " fills from the others. If they are lost, try lbserver recover";

    private NodeExamination() {}

    /// Examines the whole directory. Files are named from its root.
    public static StoreReport run(Disk disk, Consumer<String> progress) throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (String name : SEALED_FILES) {
            if (disk.exists(name)) {
                if (SealedText.bodyOf(SealedText.read(disk, name, SEALED_BYTES_MAX))
                        .isPresent()) {
                    progress.accept(name);
                } else {
                    findings.add(new Finding(Finding.Kind.DAMAGE, name, 0, "its checksum is wrong", "", REFILL));
                }
            }
        }
        String store = NodeLayout.storeOn(disk);
        StoreReport report =
                new StoreExamination(new Subtree(disk, store), line -> progress.accept(store + "/" + line)).run();
        report.findings().forEach(finding -> findings.add(within(store, finding)));
        return new StoreReport(
                findings, report.segments(), report.tables(), report.rows(), report.values(), 0, report.revision());
    }

    private static Finding within(String store, Finding finding) {
        String advice = switch (finding.kind()) {
            case DAMAGE -> REFILL;
            case TAIL -> "a write that was not finished when the node ended; the next start leaves it out";
            case LEFTOVER -> "nothing points at it; the next start removes it";
            case STRANGER -> finding.advice();
        };
        String file = finding.file().startsWith(store + "/") ? finding.file() : store + "/" + finding.file();
        return new Finding(finding.kind(), file, finding.offset(), finding.problem(), finding.keys(), advice);
    }
}
