package dev.longboat.cli.language;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Translates each [Phrase] into the user's language. Output that programs read uses only the
/// English instance.
///
/// English is in the code. The translations of another language are in its [Catalogue], which is
/// read when the first sentence is needed, so a successful `get` never reads it. A sentence without
/// a translation is shown in English, and a test checks that there is none. Confined to the main
/// thread.
public final class Words {
    public static final Words ENGLISH = new Words(Language.en);

    private final Language language;
    private @Nullable Map<String, String> translations;

    public Words(Language language) {
        this.language = language;
        this.translations = language == Language.en ? Map.of() : null;
    }

    public Language language() {
        return language;
    }

    /// Returns a phrase in this language.
    public String told(Phrase phrase) {
        return phrase.in(this::translated);
    }

    /// Returns a sentence with its arguments in this language.
    public String told(String english, Object... arguments) {
        return told(Phrase.of(english, arguments));
    }

    /// Returns the meaning of a server's reason in this language. It is empty for unknown reasons,
    /// and always in English, because the server's own message is English.
    ///
    /// @param reason such as `REVISION_FUTURE`
    public String meaning(String reason) {
        return translations().getOrDefault(reason, "");
    }

    /// Returns the translation of a sentence, or the sentence itself if there is none.
    public String translated(String english) {
        return translations().getOrDefault(english, english);
    }

    private Map<String, String> translations() {
        if (translations == null) {
            translations = read(language + ".po");
        }
        return translations;
    }

    private static Map<String, String> read(String name) {
        try (InputStream in = Words.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("no such catalogue: " + name);
            }
            return Catalogue.read(new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
