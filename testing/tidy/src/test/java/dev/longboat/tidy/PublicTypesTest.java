package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the API stays small enough to be read, and that the count sees what it must (H5).
final class PublicTypesTest {
    /// The most public top-level types in all public packages together.
    private static final int TYPES_MAX = 140;

    /// A file directly in one of the packages that `docs/compatibility.md` calls public.
    private static final Pattern PUBLIC_PACKAGE = Pattern.compile(".*/src/main/java/dev/longboat/"
            + "(api|engine|backup|client|concurrent|quorum|schedule|lz4|zstd|junit)/[^/]+");

    @Test
    void publicPackages_haveAtMost140Types() {
        assertThat(publicTypes(Repository.here().javaFiles()))
                .as("what no user needs belongs in a package `internal`")
                .contains("Key", "Store", "TypedStore", "LongboatClient", "Quorum")
                .hasSizeLessThanOrEqualTo(TYPES_MAX);
    }

    @Test
    void count_seesOnlyPublicTopLevelTypesOfPublicPackages() {
        String api = "store/api/src/main/java/dev/longboat/api/";
        List<Source> sources = List.of(
                new Source(api + "A.java", "package a;\npublic record A() {}\n"),
                new Source(api + "B.java", "package a;\nclass B {\n    public enum C {}\n}\n"),
                new Source(api + "internal/D.java", "package a;\npublic record D() {}\n"));
        assertThat(publicTypes(sources)).containsExactly("A");
    }

    private static List<String> publicTypes(List<Source> sources) {
        return sources.stream()
                .filter(source -> PUBLIC_PACKAGE.matcher(source.path()).matches())
                .filter(source -> source.text().contains("\npublic "))
                .map(Source::className)
                .toList();
    }
}
