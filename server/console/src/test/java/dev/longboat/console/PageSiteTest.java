package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.longboat.api.internal.Sha256;
import dev.longboat.engine.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Fetches the files of the page as a browser does.
final class PageSiteTest {
    private static final Pattern INLINE = Pattern.compile("<script(?![^>]* src=)|<style| style=| on[a-z]+=");

    private final PageSite site = new PageSite();
    private final OpenConsole console;

    PageSiteTest(@TempDir Path directory) {
        console = new OpenConsole(directory, StoreOptions.tiny());
    }

    @AfterEach
    void close() {
        console.close();
    }

    private Told get(Caller caller, String path) {
        return Told.of(site.answer(caller.request("GET", path)));
    }

    private Told get(String path) {
        return get(console.anybody(), path);
    }

    @Test
    void policy_allowsTheImportMapByItsHash_andNoOtherInlineScript() {
        // The example of the W3C: the hash of `alert('Hello, world.');`.
        assertThat(PageSite.policy("<script type=\"importmap\">alert('Hello, world.');</script><script>no()</script>"))
                .startsWith("default-src 'none'; script-src 'self'"
                        + " 'sha256-qznLcsROx4GACP2dm0UCKCzCG+HiZ1guq6ZZDob/Tng='; style-src 'self'; ");
    }

    @Test
    void page_needsNothingThatThePolicyForbids() {
        Told page = get("/");
        assertThat(page.header("Content-Security-Policy")).contains(" 'sha256-").contains("frame-ancestors 'none'");
        String text = new String(page.body(), UTF_8);
        assertThat(INLINE.matcher(text).results()).hasSize(1);
        assertThat(text).doesNotContain("http-equiv");
    }

    @Test
    void file_isSentAgainOnlyWhenItHasChanged() {
        Told script = get("/js/main.js");
        assertThat(script.status()).isEqualTo(200);
        assertThat(script.header("Cache-Control")).isEqualTo("no-cache");
        assertThat(get(console.anybody().with("if-none-match", script.header("ETag")), "/js/main.js")
                        .status())
                .isEqualTo(304);
        assertThat(get("/vendor/preact/preact.mjs").header("Cache-Control")).contains("max-age");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/js",
                "/js/",
                "/nowhere.js",
                "/../openapi.yaml",
                "/js/../../ConsoleSite.class",
                "//index.html/..",
                "/index.html\0.js",
                "/vendor/vendor.json"
            })
    void pathThatLeadsElsewhere_isNotFound(String path) {
        assertThat(get(path).status()).isEqualTo(404);
    }

    @Test
    void vendoredFiles_areUnchanged_andHaveTheirLicences() throws IOException {
        Path vendor = Path.of("src/main/resources/dev/longboat/console/site/vendor");
        Path list = vendor.resolve("vendor.json");
        Map<Path, String> listed = new HashMap<>();
        for (JsonNode library : Told.JSON.readTree(Files.readAllBytes(list))) {
            library.path("sha256").forEachEntry((name, sum) -> listed.put(vendor.resolve(name), sum.asString()));
            assertThat(listed)
                    .containsKey(vendor.resolve(library.path("package").asString(), "LICENSE"));
        }
        Map<Path, String> found = new HashMap<>();
        try (Stream<Path> files = Files.walk(vendor)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                found.put(file, Sha256.hexOf(Files.readAllBytes(file)));
            }
        }
        found.remove(list);
        assertThat(found).isNotEmpty().isEqualTo(listed);
    }
}
