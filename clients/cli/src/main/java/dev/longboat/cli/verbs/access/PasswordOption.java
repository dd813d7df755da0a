package dev.longboat.cli.verbs.access;

import static dev.longboat.cli.process.UsageException.refuseIf;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.ProcessEnvironment;
import dev.longboat.cli.process.UsageException;
import dev.longboat.cli.run.Call;
import dev.longboat.text.MalformedTextException;
import dev.longboat.text.TextReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Asks for a password, or reads it from a file. It is never an argument, because other users of
/// the machine can see those, and shells remember them. Confined to the main thread.
public final class PasswordOption {
    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from the first line of a file, or of standard input when FILE is -.")
    private @Nullable String file;

    public boolean isGiven() {
        return file != null;
    }

    /// A password that a user has.
    ///
    /// @param hadMark whether it comes from a file that begins with the byte order mark of UTF-8
    public record Password(String text, boolean hadMark) {
        /// Returns what release 241a98a9 stored as the password of such a file.
        String withMark() {
            return TextReader.BYTE_ORDER_MARK + text;
        }

        @Override
        public String toString() {
            return "Password";
        }
    }

    /// Returns the password that a user has.
    public Password present(Call call, String user) throws IOException {
        return file != null
                ? fromFile(call, file)
                : new Password(asked(call, Phrase.of("Password of %s: ", user)), false);
    }

    /// Returns a new password for a user, which is typed twice.
    String chosen(Call call, String user) throws IOException {
        String password =
                file != null ? fromFile(call, file).text() : asked(call, Phrase.of("New password of %s: ", user));
        boolean differs = file == null && !password.equals(asked(call, Phrase.of("The same again: ")));
        refuseIf(differs, "the two passwords differ; nothing was changed");
        // Bytes that are not UTF-8 have all become the same character, so any others would fit too.
        refuseIf(password.indexOf('\ufffd') >= 0, "the password is not UTF-8; nothing was changed");
        return password;
    }

    /// Reads standard input up to the end of the line and not beyond, because more commands may
    /// follow.
    private static Password fromFile(Call call, String file) throws IOException {
        if (file.equals("-")) {
            return firstLine(TextReader.unbuffered(call.here().in(), ProcessEnvironment.STANDARD_INPUT), file);
        }
        try (TextReader in = TextReader.open(call.path(file))) {
            return firstLine(in, file);
        }
    }

    private static Password firstLine(TextReader in, String file) throws IOException {
        String password;
        try {
            password = in.readLine().orElse("");
        } catch (MalformedTextException e) {
            throw new UsageException("%s is not UTF-8; save it as UTF-8", e.place());
        }
        refuseIf(password.isEmpty(), "the first line of %s is the password, and it is empty", file);
        return new Password(password, in.hasUtf8Mark());
    }

    /// Asks at the terminal, which does not show what is typed.
    private static String asked(Call call, Phrase question) throws IOException {
        if (!call.here().inIsTerminal() || !Host.here().hasKeyboard()) {
            throw new UsageException("a password is only asked for at a terminal; give --password-file FILE");
        }
        call.here().err().print(call.here().words().told(question));
        call.here().err().flush();
        String password = Host.here().readPassword().orElse("");
        refuseIf(password.isEmpty(), "no password was typed; nothing was changed");
        return password;
    }
}
