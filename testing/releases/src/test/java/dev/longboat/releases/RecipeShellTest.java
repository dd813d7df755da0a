package dev.longboat.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Recipes are read as a reader would, and a step that goes wrong fails its test.
@Tag("ci")
final class RecipeShellTest {
    @TempDir
    private Path directory;

    @Test
    void recipe_hasTheCommandsOfItsSectionAlone() {
        String page = "## A\n```console\n$ one \\\n  two\nshown\n$ three\n```\n### B\n```console\n$ four\n```\n";
        assertThat(Recipe.of(page, "A").steps())
                .containsExactly(new Recipe.Step("one   two", List.of("shown")), new Recipe.Step("three", List.of()));
        assertThatThrownBy(() -> Recipe.of(page, "C")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void step_failsByItsExitCodeOrItsOutput() throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            shell.run("tail -f /dev/null & job=$!");
            shell.run("kill $job; echo a; echo b; echo port 7001", "a", "p… 7001");
            shell.run("echo x >>tries; cat tries   # repeat until there are two", "x", "x");
            assertThatThrownBy(() -> shell.run("false")).isInstanceOf(AssertionError.class);
            assertThatThrownBy(() -> shell.run("echo ab", "a")).isInstanceOf(AssertionError.class);
        }
    }
}
