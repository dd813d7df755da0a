package dev.longboat.cli.contexts;

import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.process.Host;
import dev.longboat.cli.process.PartFile;
import dev.longboat.cli.process.UsageException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.internal.Platform;
import dev.longboat.text.MalformedTextException;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers at which the user has logged in. They are in the file `longboat/contexts.yaml` below
/// XDG_CONFIG_HOME or `~/.config`, or APPDATA on Windows. The file has tokens in it, so it is
/// refused if others are known to have access. Confined to the main thread.
///
/// ```yaml
/// current: "production"
/// contexts:
///   production:
///     url: "longboat://ada@db:50051"
///     authority: "-----BEGIN CERTIFICATE-----…"
///     token: "lbt_…"
///     token-id: "3f0c…"
///     expires: 1767225600000
/// ```
public final class Contexts {
    private final @Nullable Path file;
    private final Map<String, LoginContext> all = new TreeMap<>();
    private String current = "";

    private Contexts(@Nullable Path file) {
        this.file = file;
    }

    /// Reads the contexts of the user to whom these environment variables belong.
    ///
    /// @throws ContextException if the file cannot be read, or others can read it too
    public static Contexts of(Map<String, String> env) {
        Path file = file(env);
        Contexts contexts = new Contexts(file);
        if (file == null || Files.notExists(file)) {
            return contexts;
        }
        try {
            if (Host.here().isShared(file)) {
                throw new ContextException(
                        Phrase.of("others can read %s, which has your tokens in it; run: chmod 600 %s", file, file));
            }
            ContextFile read = ContextFile.parse(TextReader.readString(file), file);
            read.contexts().forEach(context -> contexts.all.put(context.name(), context));
            contexts.current = read.current();
            return contexts;
        } catch (MalformedTextException e) {
            throw new ContextException(Phrase.of("%s is not UTF-8; save it as UTF-8", e.place()));
        } catch (IOException e) {
            throw new ContextException(Phrase.of("%s cannot be read: %s", file, FileErrors.describe(e)));
        }
    }

    /// Returns something that changes whenever the file of the contexts does.
    public static List<?> stamp(Map<String, String> env) {
        Path file = file(env);
        if (file == null || !Files.exists(file)) {
            return List.of();
        }
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return Arrays.asList(now.fileKey(), now.lastModifiedTime(), now.size());
        } catch (IOException e) {
            return List.of(e);
        }
    }

    private static @Nullable Path file(Map<String, String> env) {
        return Host.ownFile(env, "XDG_CONFIG_HOME", ".config", "contexts.yaml").orElse(null);
    }

    /// Returns all contexts in the order of their names.
    public List<LoginContext> all() {
        return List.copyOf(all.values());
    }

    public Optional<LoginContext> find(String name) {
        return Optional.ofNullable(all.get(name));
    }

    /// Returns the context with this name.
    ///
    /// @throws UsageException if there is none
    public LoginContext named(String name) {
        return find(name)
                .orElseThrow(() -> new UsageException(
                        "there is no context '%s'; lbclient context list shows all, lbclient login makes one", name));
    }

    /// Returns the context of a user that counts at all of these servers.
    public Optional<LoginContext> of(Servers servers, String user) {
        return all.values().stream()
                .filter(context -> context.isFor(servers) && context.user().equals(user))
                .findFirst();
    }

    /// Returns the authority that servers must have: that of the chosen context, or of another one
    /// that shares a server with them. It holds for all of them, so that the failure of one never
    /// leads to plaintext. Empty if none is known.
    public String authority(Optional<LoginContext> chosen, Servers servers) {
        return Stream.concat(chosen.stream(), all.values().stream())
                .filter(context -> context.isForSomeOf(servers))
                .map(LoginContext::authority)
                .filter(authority -> !authority.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Returns the context in use, if there is one.
    public Optional<LoginContext> current() {
        return current.isEmpty() ? Optional.empty() : Optional.of(named(current));
    }

    public boolean isCurrent(LoginContext context) {
        return context.name().equals(current);
    }

    /// Adds a context, or replaces the one with its name.
    public void put(LoginContext context) {
        all.put(context.name(), context);
    }

    /// Makes a context the one in use.
    public void use(String name) {
        current = named(name).name();
    }

    /// Removes a context. If it was in use, none is.
    public void remove(String name) {
        all.remove(named(name).name());
        current = current.equals(name) ? "" : current;
    }

    /// Writes the file. It appears whole or not at all, and only its owner can read it.
    public void save() throws IOException {
        if (file == null) {
            throw new ContextException(Phrase.of("a login is kept below HOME or XDG_CONFIG_HOME; set one of them"));
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = target.resolveSibling("");
        Files.createDirectories(directory);
        Path written = Platform.here().createPrivateTempFile(directory, "contexts", ".part");
        try {
            Files.writeString(written, new ContextFile(current, all()).text());
            PartFile.sync(written);
            PartFile.rename(written, target);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
