package dev.longboat.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks shell scripts with ShellCheck, JavaScript with ESLint, and the JSDoc types of JavaScript
/// sources with TypeScript. The files in `lint/unchecked.txt` are left out. Each run also gets a
/// file with a mistake, which must be its only finding.
final class LintTest {
    private static final Repository REPOSITORY = Repository.here();
    private static final Path TOOLS = Path.of("lint").toAbsolutePath();
    private static final List<String> UNCHECKED = Repository.read(TOOLS.resolve("unchecked.txt"))
            .lines()
            .filter(line -> !line.startsWith("#"))
            .toList();

    @Test
    void uncheckedFiles_exist() {
        assertThat(REPOSITORY.files()).map(Source::path).containsAll(UNCHECKED);
    }

    @Test
    @Tag("lint")
    void shellScripts_passShellCheck(@TempDir Path directory) throws Exception {
        Path shellcheck = Installed.tool("shellcheck", "shellcheck");
        Path mistake = Files.writeString(directory.resolve("mistake"), "#!/bin/sh\nrm $1\n");

        List<String> findings = run(checked(LintTest::isScript, mistake), shellcheck, "-xa", "--format=gcc");

        assertThat(findings).singleElement().asString().contains("mistake", "SC2086");
    }

    @Test
    @Tag("lint")
    void javaScript_passesEsLint() throws Exception {
        Path mistake = Files.writeString(Path.of("target", "mistake.js").toAbsolutePath(), "neverDeclared();\n");

        List<String> findings = run(
                checked(LintTest::isJavaScript, mistake),
                tool("eslint"),
                "--config",
                TOOLS.resolve("eslint.config.js").toString());

        assertThat(findings)
                .filteredOn(line -> line.matches(" +\\d+:\\d+ .*"))
                .as("%s", findings)
                .singleElement()
                .asString()
                .contains("neverDeclared");
    }

    /// TypeScript also reports on unchecked files that a checked one imports. The example needs
    /// its libraries and generated types, so `FirstProgramsTest` checks it.
    @Test
    @Tag("lint")
    void javaScriptSources_haveRightTypes(@TempDir Path directory) throws Exception {
        Path mistake = Files.writeString(directory.resolve("mistake.js"), "export const twice = (n) => 2 * n;\n");

        List<String> findings = run(
                checked(
                        file -> isJavaScript(file)
                                && !file.isTest()
                                && !file.path().startsWith("examples/"),
                        mistake),
                tool("tsc"),
                "--allowJs --checkJs --strict --noEmit --skipLibCheck --skipDefaultLibCheck --target es2023 --module preserve"
                        .split(" "));

        assertThat(findings)
                .filteredOn(line -> !line.startsWith(" ") && UNCHECKED.stream().noneMatch(line::startsWith))
                .singleElement()
                .asString()
                .contains("mistake.js", "implicitly has an 'any' type");
    }

    private static boolean isScript(Source file) {
        return file.path().endsWith(".sh") || file.text().matches("(?s)#![^\n]*\\b(ba|da)?sh\\b.*");
    }

    private static boolean isJavaScript(Source file) {
        return file.path().matches(".*\\.[cm]?js") && !file.path().contains("/vendor/");
    }

    private static List<String> checked(Predicate<Source> kind, Path mistake) {
        List<String> paths = new ArrayList<>(List.of(mistake.toString()));
        REPOSITORY.files().stream()
                .filter(kind)
                .map(Source::path)
                .filter(path -> !UNCHECKED.contains(path))
                .forEach(paths::add);
        return paths;
    }

    /// Returns a program of `lint/package.json`, and installs them all if that has changed.
    private static Path tool(String name) throws IOException, InterruptedException {
        Path npm = Installed.tool("npm", "npm");
        Path installed = TOOLS.resolve("node_modules/.package-lock.json");
        Path wanted = TOOLS.resolve("package-lock.json");
        if (!Files.exists(installed)
                || Files.getLastModifiedTime(installed).compareTo(Files.getLastModifiedTime(wanted)) < 0) {
            List<String> output = run(
                    List.of(), npm, "ci", "--prefix", TOOLS.toString(), "--ignore-scripts", "--no-audit", "--no-fund");
            assertThat(installed).as("%s", output).exists();
        }
        return TOOLS.resolve("node_modules/.bin").resolve(name);
    }

    /// Runs a program in the root of the repository, and returns the lines that it prints.
    private static List<String> run(List<String> files, Path program, String... options)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(program.toString());
        builder.command().addAll(List.of(options));
        builder.command().addAll(files);
        // npm and the programs that it installs look for node on the path.
        Path node = Installed.tool("node", "npm");
        builder.environment().put("PATH", node.getParent() + ":" + System.getenv("PATH"));
        Process process = builder.directory(REPOSITORY.root().toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.lines().toList();
    }
}
