package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Checks that the index of the manual is complete, and that the rules for pages find what they
/// should and nothing else (H5).
final class PagesTest {
    @Test
    void everyPage_isInTheIndex() {
        Repository repository = Repository.here();
        List<String> pages = repository.files().stream()
                .filter(file -> file.path().matches("docs/(?!README|decisions/).+\\.md"))
                .map(page -> "](" + page.path().substring("docs/".length()) + ")")
                .toList();
        assertThat(Repository.read(repository.root().resolve("docs/README.md"))).contains(pages);
    }

    @Test
    void readme_isUnderNineKilobytes() throws IOException {
        assertThat(Files.size(Repository.here().root().resolve("README.md"))).isLessThan(9000);
    }

    @Test
    void linkToAMissingHeading_isDead() {
        Source page = new Source(
                "docs/a.md",
                "## A full disk, and `df`\n[a](#a-full-disk-and-df) [b](#gone) [c](README.md#the-manual) [d](README.md#gone)\n");
        assertThat(Links.dead(page)).containsExactly("docs/a.md: ](#gone)", "docs/a.md: ](README.md#gone)");
    }

    @Test
    void citationOfAMissingHeading_isDead() {
        Source code = new Source("A.java", """
                refuse("See docs/README.md#start, docs/README.md#gone and docs/" + "gone.md.");
                refuse("See \\"The manual\\" in docs/README.md, and \\"No such"
                        + " heading\\" in docs/README.md.");
                """);
        assertThat(Citations.dead(code))
                .containsExactly(
                        "A.java: docs/README.md#gone",
                        "A.java: docs/gone.md",
                        "A.java: \"No such heading\\\" in docs/README.md");
    }

    @Test
    void hashesAndNumbers_areMarksOfADiary() {
        assertThat(Diary.marks(new Source("docs/a.md", "Since `1a2b3c4`, see row 472, Run 36 and issue #7.\n")))
                .containsExactly(
                        "docs/a.md: 1a2b3c4", "docs/a.md: row 472", "docs/a.md: Run 36", "docs/a.md: issue #7");
    }

    /// The changelog may say what has become slower or faster.
    @Test
    void noPage_hasFiguresOlderThanTheReport() {
        Repository repository = Repository.here();
        String measured = Pattern.compile("Longboat\\s(\\d+\\.\\d+\\.\\d+)")
                .matcher(Repository.read(repository.root().resolve("docs/report.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(repository.files().stream()
                        .filter(file ->
                                file.path().endsWith(".md") && !file.path().equals("CHANGELOG.md"))
                        .flatMap(page -> Diary.oldFigures(page, measured)))
                .isEmpty();
    }

    @Test
    void figuresOfEarlierReleases_areFound() {
        assertThat(List.of(
                        "Small calls reach 0.3 to 0.9 of the speed of 1.1.0.",
                        "In a test of 1.1.0,\nthe newest backup was up to 41 s old.",
                        "A start of the previous release took 3 s.",
                        "| first call | 1.2.0 | 1.1.0 |\n|---|--:|--:|\n| lock | 91 ms | 92 ms |\n"))
                .allSatisfy(text -> assertThat(Diary.oldFigures(new Source("docs/a.md", text), "1.2.0"))
                        .hasSize(1));
    }

    @Test
    void limitsOfEarlierReleases_andPresentFigures_areNoOldFigures() {
        String text = """
                A server before 1.1.0 refuses more than 128 keys. The median is 3 ms.
                The figures are of 1.2.0 and 1.10.0, with etcd 3.5.16 and Kubernetes 1.34.3 at 10.1.0.1.
                """;
        assertThat(Diary.oldFigures(new Source("docs/a.md", text), "1.2.0")).isEmpty();
    }

    @Test
    void checksumsAndReleases_areNoMarksOfADiary() {
        String text = "It is defaced at 1234567, 0xa1b2c3d4 or 63cbe1e4-5932.\n```\ncrc32c 8d794944\n```\n";
        assertThat(Diary.marks(new Source("docs/a.md", text))).isEmpty();
        assertThat(Diary.marks(new Source("testing/testdata/releases/README.md", "Release 1a2b3c4.\n")))
                .isEmpty();
    }
}
