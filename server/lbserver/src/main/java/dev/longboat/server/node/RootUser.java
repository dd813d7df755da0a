package dev.longboat.server.node;

import dev.longboat.access.Access;
import dev.longboat.access.DeniedException;
import dev.longboat.access.Principal;
import dev.longboat.access.UnreadChangeException;
import dev.longboat.access.UserQuarantine;
import dev.longboat.api.NotLeadingException;
import dev.longboat.api.ResourceExhaustedException;
import dev.longboat.api.StoreClosedException;
import dev.longboat.certs.TlsFile;
import dev.longboat.disk.DataDirectory;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.listen.Listening;
import java.io.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Creates the user `root` in a store without users, at most once in a run. The password is that of
/// `--root-password-file`, or else a random one, which is shown once at a terminal, and is
/// otherwise left in a private file, because any other output may be a log. A salvaged store gets
/// its new password in the same way, whatever the configuration. Safe for concurrent use, except
/// that one thread at a time creates the user.
public final class RootUser {
    static final String NAME = "root";

    private static final System.Logger LOGGER = System.getLogger("dev.longboat.server.RootUser");

    /// Letters and digits that nobody takes for each other.
    private static final String LETTERS = "abcdefghijkmnpqrstuvwxyz23456789";

    private static final int PASSWORD_GROUPS = 5;
    private static final int GROUP_LETTERS = 4;

    private final Optional<String> given;
    private final Optional<Path> passwordFile;
    private final boolean isWanted;
    private final CompletableFuture<String> generated = new CompletableFuture<>();

    /// Whether this node is still to look at the users of its cluster.
    private volatile boolean isPending;

    /// The password of the last attempt, which may have been committed although it failed.
    private Optional<String> attempted = Optional.empty();

    /// @param given the password from the file
    RootUser(ServerConfig config, Listening listening, Optional<String> given) {
        boolean hasSecret = config.node().flatMap(NodeConfig::secretFile).isPresent();
        this.given = given;
        this.passwordFile = passwordFile(config);
        this.isWanted = given.isPresent() || config.secure() || (hasSecret && isExposed(config, listening));
        this.isPending = config.node().isPresent()
                && (given.isPresent()
                        || (isWanted && hasSecret && config.node().get().isFounder()));
    }

    /// Whether other machines reach a server, maybe through a proxy, that must not be open to
    /// everybody.
    static boolean isExposed(ServerConfig config, Listening listening) {
        return !config.insecure()
                && !config.admitsByCertificate()
                && (!listening.isLoopback() || !config.publicNames().isEmpty());
    }

    /// Returns the file that gets a random password; empty if the server runs at a terminal.
    public static Optional<Path> passwordFile(ServerConfig config) {
        boolean isAtTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        Path file = config.data().resolve(DataDirectory.ROOT_PASSWORD);
        return isAtTerminal
                ? Optional.empty()
                : Optional.of(file.toAbsolutePath().normalize());
    }

    /// Writes a random password to its file. If that fails, nobody knows it, so it is taken back.
    private void keep(Access access, String password) {
        try {
            if (passwordFile.isPresent()) {
                TlsFile.replace(passwordFile.get(), password + "\n", true);
            }
        } catch (IOException e) {
            access.takeBackFirstUser(NAME);
            throw new UncheckedIOException(e);
        }
    }

    /// Whether the configuration asks for `root` in a store without users.
    boolean isWanted() {
        return isWanted;
    }

    /// Closes a store to callers without a user, if the configuration asks for `root`.
    ///
    /// @param holdsOnlyCopy whether all users are known. If there are none, `root` is then created
    /// @return the password, if one was made up
    Optional<String> protect(Access access, boolean holdsOnlyCopy) {
        Optional<String> password = Optional.empty();
        if (access.quarantine().isActive()) {
            password = holdsOnlyCopy ? renew(access.quarantine()) : Optional.empty();
            isPending = !holdsOnlyCopy;
        } else if (isWanted && holdsOnlyCopy && !access.isOn()) {
            String chosen = given.orElseGet(RootUser::randomPassword);
            put(access, chosen);
            password = Optional.of(chosen).filter(_ -> given.isEmpty());
            isPending = false;
        }
        password.ifPresent(random -> keep(access, random));
        if (isWanted) {
            access.requireUsers();
        }
        return password;
    }

    /// Gives `root` a new password in a salvaged store. That of the file replaces one of an earlier
    /// start, which may have been missed.
    ///
    /// @return the password, if one was made up
    private Optional<String> renew(UserQuarantine quarantine) {
        if (given.filter(quarantine::isFormerPassword).isPresent()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "--root-password-file is ignored, because root had that password before the store was recovered");
        } else if (given.isPresent() && quarantine.offerPassword(given.get(), true)) {
            LOGGER.log(System.Logger.Level.INFO, "the user root now has the password of --root-password-file");
            return Optional.empty();
        }
        attempted = Optional.of(attempted.orElseGet(RootUser::randomPassword));
        return attempted.filter(password -> quarantine.offerPassword(password, false));
    }

    /// Whether this node has yet to see that its cluster has users.
    boolean isPending() {
        return isPending;
    }

    /// Makes one attempt to give a cluster its first user. Other nodes may do the same at this
    /// moment. The store takes a first user only while it has none, so one of them wins.
    void createInCluster(Access access) {
        if (!isPending || access.trouble().isPresent()) {
            return;
        }
        try {
            Optional<String> random = Optional.empty();
            if (access.quarantine().isActive()) {
                random = renew(access.quarantine());
            } else if (isWanted) {
                if (!access.isOn()) {
                    attempted = Optional.of(given.or(() -> attempted).orElseGet(RootUser::randomPassword));
                    put(access, attempted.get());
                }
                random = attempted.filter(_ -> given.isEmpty());
            }
            random.ifPresent(password -> keep(access, password));
            random.ifPresent(generated::complete);
            isPending = false;
        } catch (DeniedException _) {
            // There is a user by now, and the next attempt sees it.
        } catch (UncheckedIOException e) {
            LOGGER.log(System.Logger.Level.WARNING, "the user root is created when its password can be stored", e);
        } catch (NotLeadingException | UnreadChangeException | ResourceExhaustedException | StoreClosedException e) {
            LOGGER.log(System.Logger.Level.DEBUG, "the user root is created later", e);
        }
    }

    /// Returns a future that completes if [#createInCluster] has used a random password.
    CompletableFuture<String> generatedPassword() {
        return generated.copy();
    }

    private void put(Access access, String password) {
        access.putUser(Principal.EVERYBODY, NAME, Optional.of(password), Optional.of(List.of(NAME)));
        if (given.isPresent()) {
            LOGGER.log(System.Logger.Level.INFO, "created the user root, with the password of --root-password-file");
        }
    }

    private static String randomPassword() {
        SecureRandom random = new SecureRandom();
        return IntStream.range(0, PASSWORD_GROUPS)
                .mapToObj(_ -> random.ints(GROUP_LETTERS, 0, LETTERS.length())
                        .mapToObj(letter -> LETTERS.substring(letter, letter + 1))
                        .collect(Collectors.joining()))
                .collect(Collectors.joining("-"));
    }
}
