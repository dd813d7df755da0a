package dev.longboat.server.node;

import dev.longboat.api.BackupException;
import dev.longboat.disk.FileErrors;
import dev.longboat.peers.ClusterSecret;
import dev.longboat.s3.BackupKey;
import dev.longboat.server.config.ConfigException;
import dev.longboat.server.config.NodeConfig;
import dev.longboat.server.config.ServerConfig;
import dev.longboat.server.config.Setting;
import dev.longboat.text.TextReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/// The secrets that a start reads from files. Each file is read once, so it may be a pipe.
/// Immutable.
public record SecretFiles(Optional<ClusterSecret> clusterSecret, Optional<String> rootPassword) {
    private static final int CHARACTERS_MAX = 4096;
    private static final int PASSWORD_BYTES_MIN = 8;
    private static final int PASSWORD_BYTES_MAX = 1024;

    /// Reads the files.
    ///
    /// @throws ConfigException when a file cannot be used. The message never shows what it holds
    public static SecretFiles read(ServerConfig config) throws ConfigException {
        try {
            config.backups().keyFile().ifPresent(file -> {
                var _ = BackupKey.read(file);
            });
        } catch (BackupException e) {
            throw fault(Setting.BACKUP_KEY_FILE, FileErrors.describe(e));
        }
        Optional<Path> secret = config.node().flatMap(NodeConfig::secretFile);
        Optional<Path> password = config.rootPasswordFile();
        return new SecretFiles(
                secret.isPresent() ? Optional.of(clusterSecret(secret.get())) : Optional.empty(),
                password.isPresent() ? Optional.of(password(password.get())) : Optional.empty());
    }

    private static ClusterSecret clusterSecret(Path file) throws ConfigException {
        String advice = ". Make one for all nodes with: head -c 32 /dev/urandom | base64 > FILE";
        try {
            return ClusterSecret.of(text(file));
        } catch (IOException e) {
            throw fault(Setting.CLUSTER_SECRET_FILE, FileErrors.describe(e) + advice);
        } catch (IllegalArgumentException e) {
            throw fault(Setting.CLUSTER_SECRET_FILE, file + ": " + e.getMessage() + advice);
        }
    }

    /// Line ends after the password do not count, but spaces do.
    private static String password(Path file) throws ConfigException {
        String password;
        try {
            password = text(file).replaceFirst("[\r\n]+\\z", "");
        } catch (IOException e) {
            throw fault(Setting.ROOT_PASSWORD_FILE, FileErrors.describe(e));
        }
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (password.lines().count() > 1 || bytes < PASSWORD_BYTES_MIN || bytes > PASSWORD_BYTES_MAX) {
            throw fault(
                    Setting.ROOT_PASSWORD_FILE,
                    file + " must have one line, with a password of " + PASSWORD_BYTES_MIN + " to " + PASSWORD_BYTES_MAX
                            + " bytes");
        }
        return password;
    }

    private static String text(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        try (TextReader reader = TextReader.open(file)) {
            for (int next = reader.read(); next >= 0; next = reader.read()) {
                if (text.append((char) next).length() > CHARACTERS_MAX) {
                    throw new IOException(file + " has more than " + CHARACTERS_MAX + " characters");
                }
            }
        }
        return text.toString();
    }

    private static ConfigException fault(Setting setting, String what) {
        return new ConfigException(setting.key() + ": " + what);
    }

    /// Never says what the secrets are.
    @Override
    public String toString() {
        return "the secrets of a start";
    }
}
