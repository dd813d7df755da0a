package dev.longboat.releases;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The tasks of the guides to a cluster work with real processes, and print what the guides show.
@Tag("long")
final class ClusterRecipesTest {
    @TempDir
    private Path directory;

    @Test
    void cluster_survivesACrash_andChangesItsMembers() throws IOException {
        follow(
                "docs/cluster.md",
                "Start three nodes",
                "Survive a crash",
                "Adding, removing and replacing nodes",
                "Front servers");
    }

    @Test
    void setting_isChangedByOneNode_andOutlastsARestartWithTheOldOption() throws IOException {
        follow("docs/cluster.md", "Change a setting");
    }

    private void follow(String page, String... headings) throws IOException {
        try (RecipeShell shell = new RecipeShell(directory)) {
            for (String heading : headings) {
                shell.follow(page, heading);
            }
        }
    }
}
