package dev.longboat.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.regex.Pattern;

/// Writes a .env file in which a shell expands and runs nothing. Values are in apostrophes where
/// they can be, because the dotenv libraries read those alike. Confined to one thread.
final class EnvExport extends ConfigurationExport {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*+");
    private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+,-]*+");
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\$`]");

    /// The variables whose value a shell takes for code or for arithmetic, however it is quoted.
    private static final Pattern EVALUATED = Pattern.compile(
            "S?RANDOM|OPTIND|HISTCMD|SECONDS|LINENO|BASHPID|MAILCHECK|MAILPATH|PS[0-4]|PROMPT_COMMAND|BASH_ENV");

    EnvExport(OutputStream out) {
        super(out);
    }

    @Override
    void check(String name, String value) throws FormatException {
        if (!NAME.matcher(name).matches()) {
            throw refusal(Problem.NOT_A_VARIABLE, name);
        } else if (text(value.getBytes(UTF_8)).isEmpty()) {
            throw refusal(Problem.NOT_TEXT, name);
        } else if (EVALUATED.matcher(name).matches() && !value.matches("\\d*+")) {
            throw refusal(Problem.EVALUATED_VARIABLE, name);
        }
    }

    @Override
    void writeAll() throws IOException {
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            out.append(pair.getKey())
                    .append('=')
                    .append(quoted(pair.getValue()))
                    .append('\n');
        }
    }

    private static String quoted(String value) {
        if (PLAIN.matcher(value).matches()) {
            return value;
        }
        return value.contains("'") ? '"' + SPECIAL.matcher(value).replaceAll("\\\\$0") + '"' : "'" + value + "'";
    }
}
