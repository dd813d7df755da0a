package dev.longboat.cli;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Asks for a password, or reads it from a file. It is never an argument, because other users of
/// the machine can see those, and shells remember them. Confined to the main thread.
final class PasswordOption {
    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Read the password from the first line of a file, or of standard input when FILE is -.")
    private @Nullable String file;

    boolean isGiven() {
        return file != null;
    }

    /// Returns the password that a user has.
    String present(Call call, String user) throws IOException {
        return file != null ? fromFile(call, file) : asked(call, Phrase.of("Password of %s: ", user));
    }

    /// Returns a new password for a user, which is typed twice.
    String chosen(Call call, String user) throws IOException {
        if (file != null) {
            return requireText(fromFile(call, file));
        }
        String password = asked(call, Phrase.of("New password of %s: ", user));
        if (!password.equals(asked(call, Phrase.of("The same again: ")))) {
            throw new UsageException("the two passwords differ; nothing was changed");
        }
        return requireText(password);
    }

    /// Bytes that are not UTF-8 have all become the same character, so any others would fit too.
    private static String requireText(String password) {
        if (password.indexOf('\ufffd') >= 0) {
            throw new UsageException("the password is not UTF-8; nothing was changed");
        }
        return password;
    }

    private static String fromFile(Call call, String file) throws IOException {
        String password;
        if (file.equals("-")) {
            password = firstLine(call.here().in());
        } else {
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                password = firstLine(in);
            }
        }
        if (password.isEmpty()) {
            throw new UsageException("the first line of %s is the password, and it is empty", file);
        }
        return password;
    }

    /// Reads up to the end of the line and not beyond, because more commands may follow.
    private static String firstLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b != -1 && b != '\n'; b = in.read()) {
            line.write(b);
        }
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /// Asks at the terminal, which does not show what is typed.
    private static String asked(Call call, Phrase question) {
        Console console = call.here().inIsTerminal() ? System.console() : null;
        if (console == null) {
            throw new UsageException("a password is only asked for at a terminal; give --password-file FILE");
        }
        call.here().err().print(call.here().words().told(question));
        call.here().err().flush();
        char[] typed = console.readPassword();
        if (typed == null || typed.length == 0) {
            throw new UsageException("no password was typed; nothing was changed");
        }
        String password = new String(typed);
        Arrays.fill(typed, ' ');
        return password;
    }
}
