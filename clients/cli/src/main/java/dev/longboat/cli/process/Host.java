package dev.longboat.cli.process;

import dev.longboat.disk.internal.Platform;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// All that `lbclient` does differently from one operating system to another. This class is Linux
/// and macOS, and [WindowsHost] overrides it. Safe for concurrent use.
public sealed class Host permits WindowsHost {
    /// Is a class of its own, so that no class waits for its subclass to be initialized.
    private static final class Chosen {
        static final Host HERE = Platform.here().isWindows() ? new WindowsHost() : new Host();
    }

    Host() {}

    /// Returns the system on which this process runs.
    public static Host here() {
        return Chosen.HERE;
    }

    /// Returns a file of this program in the directory that a variable of XDG names, or else in its
    /// usual place below HOME. Empty if neither is set.
    public static Optional<Path> ownFile(Map<String, String> env, String variable, String usual, String name) {
        String named = env.getOrDefault(variable, "");
        String home = env.getOrDefault("HOME", "");
        if (named.isEmpty() && home.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(named.isEmpty() ? Path.of(home, usual, "longboat", name) : Path.of(named, "longboat", name));
    }

    /// Returns the arguments exactly as they were typed.
    ///
    /// @throws UsageException if one of them is not text
    public List<String> arguments(String[] decoded) {
        return ProcessArguments.of(decoded);
    }

    /// Warns of arguments that the user's shell has probably not read as they were meant.
    public void warnOfQuotes(List<String> arguments, ProcessEnvironment here) {}

    /// Returns a copy of the variables, in which those of POSIX tell the user's language,
    /// directories and terminal.
    Map<String, String> environment() {
        return new HashMap<>(System.getenv());
    }

    /// Prepares `System.err` for what libraries log.
    public void prepareLogging() {}

    InputStream in() {
        return new FileInputStream(FileDescriptor.in);
    }

    /// @param descriptor 1 for standard output, or 2 for standard error
    OutputStream out(int descriptor) {
        return new FileOutputStream(descriptor == 1 ? FileDescriptor.out : FileDescriptor.err);
    }

    boolean isTerminal(int descriptor) {
        return Terminals.isTerminal(descriptor);
    }

    /// Returns whether [#readLine] and [#readPassword] have a terminal to read from.
    public boolean hasKeyboard() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    /// Returns a line that is typed, or empty if none can be.
    public Optional<String> readLine() throws IOException {
        return Optional.ofNullable(System.console()).map(Console::readLine);
    }

    /// Does the same, but the terminal does not show the line.
    public Optional<String> readPassword() throws IOException {
        return Optional.ofNullable(System.console()).map(Console::readPassword).map(typed -> {
            String password = new String(typed);
            Arrays.fill(typed, ' ');
            return password;
        });
    }

    /// Returns whether JLine takes every key as soon as it is pressed, on a thread of its own, so
    /// that nobody else gets it.
    public boolean readsKeysAhead() {
        return false;
    }

    /// Writes to the terminal, wherever the standard streams lead. Fails if there is none.
    public void showOnTerminal(String text) throws IOException {
        try (OutputStream terminal = Files.newOutputStream(Path.of("/dev/tty"), StandardOpenOption.WRITE)) {
            terminal.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /// Returns whether the message of a failed write says that nobody reads the pipe any more.
    public boolean isClosedPipe(String message) {
        return message.equals("Broken pipe");
    }

    /// Returns a text as one word of the user's command shell.
    public String quoted(String text) {
        return Platform.here().quoted(text);
    }

    /// Returns the command that sets a variable for later commands.
    public String commandToSet(String variable, String value) {
        return "export " + variable + "=" + value;
    }

    /// Returns the builder of a process that runs a command of the user.
    ///
    /// @param env has the user's locale, which the launcher has replaced in LC_MESSAGES
    ProcessBuilder process(List<String> command, Map<String, String> env) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("LC_MESSAGES", env.getOrDefault("LC_ALL", ""));
        return builder;
    }

    /// Returns whether a command finds exactly this text in a variable. Java encodes variables by
    /// the locale, except on Windows.
    public boolean fitsVariable(String text) {
        boolean isUnicode = Platform.here().isWindows() || "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        return text.chars().allMatch(c -> c > 0 && (c < 128 || isUnicode));
    }

    /// Is called before a command is ended because of Ctrl-C, for systems on which that leaves it
    /// no time to clean up.
    void awaitCleanUp(Process command, int graceSeconds) {}

    /// @param graceSeconds how long the command may take to end before it is killed
    Watchdog watchdog(ProcessHandle command, int graceSeconds) throws IOException {
        return Watchdog.shell(command, graceSeconds);
    }

    /// Returns whether a file is known to be open to other users.
    public boolean isShared(Path file) throws IOException {
        return !PosixFilePermissions.fromString("rwx------").containsAll(Files.getPosixFilePermissions(file));
    }

    /// Returns whether a path is something that can be written, but not replaced, such as a device.
    public boolean isSpecial(Path file) {
        return Files.exists(file) && !Files.isRegularFile(file);
    }

    /// Creates a file with a new name, and with the rights that any new file gets there.
    public Path createOrdinaryTempFile(Path directory, String prefix, String suffix) throws IOException {
        // The system takes away what the user's mask says.
        Set<PosixFilePermission> all = PosixFilePermissions.fromString("rw-rw-rw-");
        return Files.createTempFile(directory, prefix, suffix, PosixFilePermissions.asFileAttribute(all));
    }

    /// Gives a file the permissions of another, but not its owner.
    public void copyPermissions(Path from, Path to) throws IOException {
        Set<PosixFilePermission> kept = Files.getPosixFilePermissions(from);
        if (!kept.equals(Files.getPosixFilePermissions(to))) { // Some file systems refuse any change.
            Files.setPosixFilePermissions(to, kept);
        }
    }

    /// Returns the files that may have the CAs of the system.
    public List<String> authorityBundles() {
        return List.of(
                "/etc/ssl/certs/ca-certificates.crt", // Debian
                "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", // Red Hat
                "/etc/ssl/ca-bundle.pem", // SUSE
                "/etc/ssl/cert.pem"); // Alpine and macOS
    }

    /// Returns the CAs that the system keeps elsewhere than in files.
    public List<X509Certificate> storedAuthorities() {
        return List.of();
    }
}
