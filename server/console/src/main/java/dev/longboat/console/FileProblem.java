package dev.longboat.console;

import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import dev.longboat.formats.FormatException;
import dev.longboat.formats.Warning;
import dev.longboat.proto.v1.ErrorReason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// What is wrong with an import, an export or a typed list, or worth a warning. The API says it in
/// a sentence that names its parameters. The page makes its own sentence of the [#details], which
/// names its fields, in the user's language. Immutable.
///
/// @param name as in the page's `strings/files-*.js`
/// @param line of the file; 0 if it is about none
/// @param sentence with the placeholders of `String.format`; it may name options of `lbclient`
record FileProblem(String name, long line, String sentence, List<Object> arguments) {
    private static final Pattern OPTION = Pattern.compile("--(columns|encoding|document|profile) ");

    static FileProblem of(String name, String sentence, Object... arguments) {
        return new FileProblem(name, 0, sentence, List.of(arguments));
    }

    static FileProblem of(FormatException e) {
        return new FileProblem(e.problem().name(), e.line(), e.problem().sentence(), e.arguments());
    }

    static FileProblem of(Warning warning) {
        return new FileProblem(warning.kind().name(), 0, warning.kind().sentence(), warning.arguments());
    }

    String message() {
        String ours = OPTION.matcher(sentence)
                .replaceAll("$1=")
                .replace("--format", "the parameter format")
                .replace("--without-ttl", "without_ttl=true")
                .replace("--lists", "lists=true")
                .replace("--last-wins", "last_wins=true")
                .replace("--allow-partial", "allow_partial=true");
        return (line > 0 ? "line " + line + ": " : "") + String.format(Locale.ROOT, ours, arguments.toArray());
    }

    /// Returns `problem`, `line`, and the arguments under the names `1`, `2` and so on.
    Map<String, String> details() {
        Map<String, String> details = new LinkedHashMap<>(Map.of("problem", name));
        if (line > 0) {
            details.put("line", String.valueOf(line));
        }
        for (int i = 0; i < arguments.size(); i++) {
            details.put(String.valueOf(i + 1), String.valueOf(arguments.get(i)));
        }
        return details;
    }

    RefusedException malformed() {
        return refusal(ErrorReason.MESSAGE_MALFORMED);
    }

    RefusedException refusal(ErrorReason reason) {
        return new RefusedException(new Failure(reason, message(), details(), 0));
    }
}
