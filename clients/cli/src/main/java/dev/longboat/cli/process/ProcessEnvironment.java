package dev.longboat.cli.process;

import dev.longboat.cli.language.Language;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.language.Words;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Everything that the program knows about its process and its user. Immutable, but for the words,
/// which are confined to the main thread; the streams belong to the process.
///
/// @param in            standard input
/// @param out           standard output
/// @param err           standard error, in UTF-8
/// @param env           the environment variables
/// @param inIsTerminal  whether standard input is a terminal
/// @param outIsTerminal whether standard output is a terminal
/// @param errIsTerminal whether standard error is a terminal
/// @param zones         gives the user's time zone, which takes a while to load
/// @param words         translate messages into the user's language
/// @param place         the line of a script that messages are about; empty outside of scripts
public record ProcessEnvironment(
        InputStream in,
        OutputStream out,
        PrintStream err,
        Map<String, String> env,
        boolean inIsTerminal,
        boolean outIsTerminal,
        boolean errIsTerminal,
        Supplier<ZoneId> zones,
        Words words,
        String place) {
    /// What messages call standard input.
    public static final String STANDARD_INPUT = "stdin";

    /// The system property in which the launcher passes on the user's locale. The launcher itself
    /// sets LC_MESSAGES to English, because Java recognizes some errors of the system by their
    /// English text.
    private static final String LOCALE = "longboat.locale";

    public ProcessEnvironment {
        env = Map.copyOf(env);
    }

    /// Creates the surroundings of a command that is no line of a script.
    public ProcessEnvironment(
            InputStream in,
            OutputStream out,
            PrintStream err,
            Map<String, String> env,
            boolean inIsTerminal,
            boolean outIsTerminal,
            boolean errIsTerminal,
            ZoneId zone,
            Words words) {
        this(in, out, err, env, inIsTerminal, outIsTerminal, errIsTerminal, () -> zone, words, "");
    }

    public static ProcessEnvironment ofProcess() {
        Host host = Host.here();
        Map<String, String> env = host.environment();
        String locale = System.getProperty(LOCALE);
        if (locale != null) {
            env.put("LC_ALL", locale);
        }
        return new ProcessEnvironment(
                host.in(),
                host.out(1),
                new PrintStream(host.out(2), true, StandardCharsets.UTF_8),
                env,
                host.isTerminal(0),
                host.isTerminal(1),
                host.isTerminal(2),
                ZoneId::systemDefault,
                Words.ENGLISH,
                "");
    }

    public ZoneId zone() {
        return zones.get();
    }

    /// Returns these surroundings with the language that the arguments or the environment ask for.
    public ProcessEnvironment speaking(List<String> arguments) {
        Language language = Language.of(arguments, env);
        return language == words.language()
                ? this
                : new ProcessEnvironment(
                        in,
                        out,
                        err,
                        env,
                        inIsTerminal,
                        outIsTerminal,
                        errIsTerminal,
                        zones,
                        new Words(language),
                        place);
    }

    /// Returns these surroundings for a line of the `Shell`. Its verb cannot read standard input,
    /// where the next lines of the shell are.
    public ProcessEnvironment inShell(String line) {
        InputStream taken = new InputStream() {
            @Override
            public int read() {
                throw new UsageException("the shell reads standard input itself: use --file instead of -");
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                return read();
            }
        };
        return new ProcessEnvironment(
                taken, out, err, env, inIsTerminal, outIsTerminal, errIsTerminal, zones, words, line);
    }

    /// Writes a message to standard error, in the user's language.
    public void say(String english, Object... arguments) {
        say(Phrase.of(english, arguments));
    }

    /// Writes a message to standard error, in the user's language.
    public void say(Phrase phrase) {
        err.println("lbclient: " + words.told(place.isEmpty() ? phrase : Phrase.of("%s: %s", place, phrase)));
    }
}
