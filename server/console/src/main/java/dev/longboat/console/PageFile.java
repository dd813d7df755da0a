package dev.longboat.console;

import dev.longboat.api.internal.Sha256;
import dev.longboat.web.Answer;
import dev.longboat.web.Request;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A file from the class path, with a tag that changes exactly when its content does. Immutable.
///
/// @param type such as `text/css; charset=utf-8`
record PageFile(byte[] content, String type, String tag) {
    /// Reads a file that lies beside this class.
    ///
    /// @param name a relative path. One from a request must have been checked
    static Optional<PageFile> read(String name, String type) {
        try (InputStream in = PageFile.class.getResourceAsStream(name)) {
            if (in == null) {
                return Optional.empty();
            }
            byte[] content = in.readAllBytes();
            return Optional.of(new PageFile(content, type, "\"" + Sha256.hexOf(content) + "\""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the file, or tells the client that its copy is current.
    Answer answer(Request request, Map<String, String> headers) {
        Map<String, String> all = new HashMap<>(headers);
        all.put("ETag", tag);
        return Answers.isHeld(request, tag)
                ? new Answer.Bytes(Answers.NOT_MODIFIED, type, new byte[0], all)
                : new Answer.Bytes(Answers.OK, type, content, all);
    }
}
