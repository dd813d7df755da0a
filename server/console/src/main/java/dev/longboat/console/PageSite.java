package dev.longboat.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.longboat.api.internal.Sha256;
import dev.longboat.web.Answer;
import dev.longboat.web.Refusal;
import dev.longboat.web.Request;
import dev.longboat.web.Site;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The files of the page, from the class path. Browsers ask for them again each time, and get them
/// only when they have changed. Safe for concurrent use.
final class PageSite implements Site {
    private static final String INDEX = "/index.html";
    private static final String VENDORED = "/vendor/";

    /// What the paths of files consist of.
    private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9/._-]+");

    /// The kinds of files that there are. Nothing else is served, so no folder either.
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "mjs", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");

    /// The only script that may stand in the page itself.
    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

    private final Map<String, PageFile> files = new ConcurrentHashMap<>();
    private final String policy;

    PageSite() {
        PageFile index = file(INDEX).orElseThrow(() -> new IllegalStateException("the console has no " + INDEX));
        this.policy = policy(new String(index.content(), UTF_8));
    }

    /// Returns the policy that keeps the page from running or loading anything that is not ours.
    ///
    /// @param page the page, whose import map is allowed by its hash
    static String policy(String page) {
        String hashes = IMPORT_MAP
                .matcher(page)
                .results()
                .map(map -> " 'sha256-"
                        + Base64.getEncoder()
                                .encodeToString(Sha256.of(map.group(1).getBytes(UTF_8))) + "'")
                .collect(Collectors.joining());
        return "default-src 'none'; script-src 'self'" + hashes + "; style-src 'self'; img-src 'self'; "
                + "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    }

    private Optional<PageFile> file(String path) {
        PageFile known = files.get(path);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<PageFile> read = type(path).flatMap(type -> PageFile.read("site" + path, type));
        read.ifPresent(file -> files.put(path, file));
        return read;
    }

    /// Returns the kind of a file; empty if its path leads elsewhere, or there is no such kind.
    private static Optional<String> type(String path) {
        return PATH.matcher(path).matches() && !path.contains("/.")
                ? Optional.ofNullable(TYPES.get(path.substring(path.lastIndexOf('.') + 1)))
                : Optional.empty();
    }

    @Override
    public boolean needsStore(String method, String path) {
        return false;
    }

    @Override
    public Answer answer(Request request) {
        String path = request.path().equals("/") ? INDEX : request.path();
        Optional<PageFile> found = file(path);
        if (found.isPresent() && !request.method().equals("GET")) {
            return Refusal.wrongMethod(List.of("GET"));
        }
        return found.map(file ->
                        file.answer(request, Map.of("Cache-Control", caching(path), "Content-Security-Policy", policy)))
                .orElseGet(() -> Refusal.notFound("there is no such page"));
    }

    /// Returns how long browsers may keep a file. What others wrote changes only when it is
    /// replaced as a whole, but its address stays the same, so a day must be enough.
    private static String caching(String path) {
        return path.startsWith(VENDORED) ? "public, max-age=86400" : "no-cache";
    }
}
