package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks that the package doc of every module is complete, and that a test cites each of its
/// invariants (H4).
final class PackageDocsTest {
    private static final List<Source> SOURCES = Repository.here().javaFiles();

    @Test
    void everyPackageWithSources_hasAPackageDoc() {
        Set<String> documented =
                packageDocs().map(doc -> directory(doc.source())).collect(Collectors.toSet());
        Set<String> written = SOURCES.stream()
                .filter(source -> !source.isTest() && !source.isModuleInfo())
                .map(PackageDocsTest::directory)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(documented).containsAll(written).contains("store/disk/src/main/java/dev/longboat/disk/");
    }

    private static String directory(Source source) {
        return source.path().replace(source.fileName(), "");
    }

    @Test
    void everyPackageDoc_hasAllParts() {
        assertThat(packageDocs().flatMap(doc -> doc.faults().stream())).isEmpty();
    }

    @Test
    @Tag("ci")
    void everyInvariant_isCitedByATestOfItsModuleOrOfThoseThatHoldTheWhole() {
        Stream<String> uncited = packageDocs().flatMap(doc -> {
            String module = doc.source().module();
            List<Source> tests = SOURCES.stream()
                    .filter(source -> source.isTest() && !source.isPackageDoc())
                    .filter(source -> List.of(module, "testkit", "engine", "releases", "examples")
                            .contains(source.module()))
                    .toList();
            return doc.uncited(tests).stream().map(invariant -> module + " " + invariant);
        });
        assertThat(uncited).isEmpty();
    }

    @Test
    void invariantNumbers_belongToOneModule() {
        List<String> all =
                packageDocs().flatMap(doc -> doc.invariants().stream()).sorted().toList();
        assertThat(all).doesNotHaveDuplicates().contains("D1", "H1");
    }

    @Test
    void packageDocWithoutParts_isSeen() {
        PackageDoc bare =
                new PackageDoc(new Source("engine/src/main/java/package-info.java", "/// A module.\npackage x;\n"));
        assertThat(bare.faults()).hasSize(6);
        PackageDoc endless = new PackageDoc(new Source("engine/package-info.java", "/// The module: it.\n".repeat(61)));
        assertThat(endless.faults()).anyMatch(fault -> fault.contains("61 lines"));
    }

    @Test
    void invariantThatNoTestNames_isSeen() {
        PackageDoc doc = new PackageDoc(new Source("engine/package-info.java", "/// - E1. One.\n/// - E12. Two.\n"));
        Source test = new Source("engine/src/test/java/ATest.java", "/// Shows E12.\n");
        assertThat(doc.uncited(List.of(test))).containsExactly("E1");
    }

    private static Stream<PackageDoc> packageDocs() {
        return SOURCES.stream().filter(Source::isPackageDoc).map(PackageDoc::new);
    }
}
