package dev.longboat.bench.results;

import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.XRLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// Turns Markdown into documents that can be passed on: HTML that needs no other file, and PDF.
/// Pictures are embedded, and links to other files of the project become plain text. Immutable;
/// holds no state.
public final class Paper {
    private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

    private Paper() {}

    /// Writes a page as `paper.html` and `paper.pdf`.
    public static void make(Path page, Path directory) throws IOException {
        String html = html(Files.readString(page), page.toAbsolutePath().resolveSibling(""));
        Files.writeString(directory.resolve("paper.html"), html);
        XRLog.setLoggingEnabled(false); // It would log its progress.
        try (OutputStream out = Files.newOutputStream(directory.resolve("paper.pdf"))) {
            new PdfRendererBuilder().withHtmlContent(html, "").toStream(out).run();
        }
    }

    /// Returns the text as HTML.
    ///
    /// @param home the directory to which the links in the text are relative
    public static String html(String markdown, Path home) throws IOException {
        Node document = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
        String body = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(_ -> (node, _, attributes) -> inline(node, attributes, home))
                .build()
                .render(document);
        return resource("paper.html")
                .replace("/*STYLE*/", resource("paper.css"))
                .replace("<!--BODY-->", body);
    }

    private static void inline(Node node, Map<String, String> attributes, Path home) {
        if (node instanceof Image image) {
            attributes.put("src", "data:image/png;base64," + base64(home.resolve(image.getDestination())));
        } else if (node instanceof Link link && !link.getDestination().contains("://")) {
            attributes.remove("href");
        }
    }

    private static String base64(Path picture) {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(picture));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Paper.class.getResourceAsStream("/" + name)) {
            if (in == null) {
                throw new IllegalStateException("this build lacks " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
