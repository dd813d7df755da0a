package dev.longboat.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Document;
import org.xml.sax.SAXException;

/// The POM of an artifact in a local Maven repository. Confined to the thread that reads it.
final class Pom {
    /// The directory of the artifact's version: `GROUP/ARTIFACT/VERSION` in the repository.
    private final Path directory;

    private final Document document;

    /// Reads the POM in the directory of an artifact's version.
    Pom(Path directory) throws IOException {
        this.directory = directory;
        Path file = directory.resolve(artifact() + "-" + directory.getFileName() + ".pom");
        try {
            document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }

    /// Returns `GROUP:ARTIFACT:VERSION`.
    String coordinates() {
        return group() + ":" + artifact() + ":" + directory.getFileName();
    }

    /// Returns the names of the licenses that it declares or inherits.
    List<String> licenses() throws IOException {
        List<String> own = texts("licenses/license/name");
        if (!own.isEmpty() || texts("parent").isEmpty()) {
            return own;
        }
        int depth = Path.of(group().replace('.', '/')).getNameCount() + 2;
        Path parent = directory
                .resolve("../".repeat(depth))
                .resolve(text("parent/groupId").replace('.', '/'), text("parent/artifactId"), text("parent/version"));
        return new Pom(parent.normalize()).licenses();
    }

    private String group() {
        return text(texts("groupId").isEmpty() ? "parent/groupId" : "groupId");
    }

    private String artifact() {
        return directory.getName(directory.getNameCount() - 2).toString();
    }

    private String text(String path) {
        return texts(path).getFirst();
    }

    private List<String> texts(String path) {
        try {
            Stream.Builder<String> texts = Stream.builder();
            XPathFactory.newInstance()
                    .newXPath()
                    .evaluateExpression("/project/" + path, document, XPathNodes.class)
                    .forEach(node -> texts.add(node.getTextContent().strip()));
            return texts.build().toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }
}
