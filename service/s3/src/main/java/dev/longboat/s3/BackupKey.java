package dev.longboat.s3;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.Configuration;
import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.google.crypto.tink.daead.DeterministicAeadConfig;
import com.google.crypto.tink.daead.PredefinedDeterministicAeadParameters;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.longboat.api.BackupException;
import dev.longboat.disk.FileErrors;
import dev.longboat.disk.internal.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.stream.IntStream;

/// The file of `--backup-key-file`: a JSON object with two keysets of Tink. `objects` has keys for
/// AES-256-GCM, of which the newest encrypts. `names` has one for AES-SIV, which hides the hashes
/// in the names of pieces. Immutable.
public final class BackupKey {
    private static final int FILE_BYTES_MAX = 1 << 20;

    private final Path file;
    private final KeysetHandle objectKeys;
    private final KeysetHandle nameKeys;
    private final Aead objects;
    private final DeterministicAead names;

    private BackupKey(Path file, KeysetHandle objectKeys, KeysetHandle nameKeys) throws GeneralSecurityException {
        this.file = file;
        this.objectKeys = objectKeys;
        this.nameKeys = nameKeys;
        this.objects = objectKeys.getPrimitive(RegistryConfiguration.get(), Aead.class);
        this.names = nameKeys.getPrimitive(RegistryConfiguration.get(), DeterministicAead.class);
    }

    private static void register() throws GeneralSecurityException {
        AeadConfig.register();
        DeterministicAeadConfig.register();
    }

    /// Reads a key file.
    ///
    /// @throws BackupException when it cannot be used. The message never shows what it holds
    public static BackupKey read(Path file) {
        try (var in = Files.newInputStream(file)) {
            register();
            JsonObject json = JsonParser.parseString(new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.UTF_8))
                    .getAsJsonObject();
            return new BackupKey(file, keyset(json, "objects"), keyset(json, "names"));
        } catch (IOException e) {
            throw new BackupException("the backup key " + file + " cannot be read: " + FileErrors.describe(e), e);
        } catch (GeneralSecurityException | RuntimeException _) {
            throw new BackupException(file + " is no backup key; make one with: lbclient backup-key FILE");
        }
    }

    private static KeysetHandle keyset(JsonObject json, String name) throws GeneralSecurityException {
        return TinkJsonProtoKeysetFormat.parseKeyset(
                String.valueOf(json.get(name)), RegistryConfiguration.get(), InsecureSecretKeyAccess.get());
    }

    /// Makes a key file that only its owner can read.
    ///
    /// @throws BackupException when the file exists
    public static BackupKey create(Path file) throws IOException {
        if (Files.exists(file)) {
            throw new BackupException(file + " exists, and backups may need it; --rotate adds a new key to it");
        }
        try {
            register();
            Configuration registry = RegistryConfiguration.get();
            KeysetHandle objects = KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, registry);
            KeysetHandle names = KeysetHandle.generateNew(PredefinedDeterministicAeadParameters.AES256_SIV, registry);
            return new BackupKey(file.toAbsolutePath(), objects, names).save();
        } catch (GeneralSecurityException e) {
            throw new IOException("no key can be made: " + e.getMessage(), e);
        }
    }

    /// Adds a key to the file, which encrypts from now on. The others still decrypt.
    public BackupKey rotate() throws IOException {
        try {
            KeysetHandle more = KeysetHandle.newBuilder(objectKeys)
                    .addEntry(KeysetHandle.generateEntryFromParameters(PredefinedAeadParameters.AES256_GCM)
                            .withRandomId()
                            .makePrimary())
                    .build();
            return new BackupKey(file.toRealPath(), more, nameKeys).save();
        } catch (GeneralSecurityException e) {
            throw new IOException("no key can be made: " + e.getMessage(), e);
        }
    }

    /// Replaces the file durably and at once. It keeps its owner and its permissions.
    private BackupKey save() throws IOException, GeneralSecurityException {
        String json = "{\"objects\": " + text(objectKeys) + ",\n \"names\": " + text(nameKeys) + "}\n";
        Path directory = Objects.requireNonNull(file.getParent()).toRealPath();
        Platform platform = Platform.here();
        Path next = platform.createPrivateTempFile(directory, ".backup-key", ".new");
        try {
            platform.retrying(() -> Files.writeString(next, json));
            platform.sync(next);
            if (Files.exists(file)) {
                platform.copyAccessRights(file, next);
            }
            platform.replace(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
        platform.sync(directory);
        return this;
    }

    private static String text(KeysetHandle keys) throws GeneralSecurityException {
        return TinkJsonProtoKeysetFormat.serializeKeyset(
                        keys, RegistryConfiguration.get(), InsecureSecretKeyAccess.get())
                .strip();
    }

    /// Returns the id of the key that encrypts.
    public long id() {
        return Integer.toUnsignedLong(objectKeys.getPrimary().getId());
    }

    /// Returns how many keys decrypt.
    public int count() {
        return objectKeys.size();
    }

    boolean has(int id) {
        return IntStream.range(0, count()).anyMatch(at -> objectKeys.getAt(at).getId() == id);
    }

    Aead objects() {
        return objects;
    }

    DeterministicAead names() {
        return names;
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
