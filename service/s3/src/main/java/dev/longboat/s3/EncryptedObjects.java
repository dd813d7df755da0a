package dev.longboat.s3;

import dev.longboat.api.BackupException;
import dev.longboat.backup.internal.BackupIndex;
import dev.longboat.backup.internal.IndexCodec;
import dev.longboat.backup.internal.ObjectStore;
import dev.longboat.backup.internal.Piece;
import dev.longboat.disk.Crc32c;
import dev.longboat.disk.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Encrypts the objects of another store, each with its name as associated data, so that none can
/// stand in for another. Confined to one thread at a time. Lifetime: owns that store.
///
/// ```
/// Longboat encrypted 1\n | Tink: 01, key id (4), IV (12), ciphertext, tag (16) | crc32c 89abcdef\n
/// ```
///
/// The checksum protects nothing. It tells damage from a wrong key, and makes a release without
/// encryption see a newer format, beside which it writes nothing.
record EncryptedObjects(ObjectStore stored, BackupKey key) implements ObjectStore {
    private static final int TITLE_BYTES = IndexCodec.ENCRYPTED.length();
    private static final int SEAL_BYTES = 16;
    private static final int OVERHEAD_BYTES = TITLE_BYTES + 33 + SEAL_BYTES;
    private static final Pattern PIECE = Pattern.compile(Piece.FOLDER + "/([0-9]{10})-([0-9a-f]{64})");

    /// The name of an encrypted piece within its folder.
    private static final Pattern HIDDEN_PIECE = Pattern.compile("([0-9]{10})-([0-9a-f]{106})");

    @Override
    public SortedMap<String, Long> list(String folder) throws IOException {
        return revealed(stored.list(folder));
    }

    /// Of the name of a piece, only the number keeps its order.
    @Override
    public SortedMap<String, Long> listAfter(String folder, String name) throws IOException {
        return revealed(stored.listAfter(folder, name));
    }

    private SortedMap<String, Long> revealed(SortedMap<String, Long> listing) {
        SortedMap<String, Long> sizes = new TreeMap<>();
        listing.forEach((name, bytes) -> sizes.put(plainName(name), bytes - OVERHEAD_BYTES));
        return sizes;
    }

    private String plainName(String name) {
        Matcher piece = HIDDEN_PIECE.matcher(name);
        if (!piece.matches()) {
            return name;
        }
        try {
            byte[] hash = key.names()
                    .decryptDeterministically(HexFormat.of().parseHex(piece.group(2)), ascii(piece.group(1)));
            return piece.group(1) + "-" + HexFormat.of().formatHex(hash);
        } catch (GeneralSecurityException _) {
            return name; // It is a foreign object.
        }
    }

    String storedName(String name) throws IOException {
        Matcher piece = PIECE.matcher(name);
        if (!piece.matches()) {
            return name;
        }
        try {
            byte[] hidden = key.names()
                    .encryptDeterministically(HexFormat.of().parseHex(piece.group(2)), ascii(piece.group(1)));
            return Piece.FOLDER + "/" + piece.group(1) + "-" + HexFormat.of().formatHex(hidden);
        } catch (GeneralSecurityException e) {
            throw new IOException("a name cannot be encrypted: " + e.getMessage(), e);
        }
    }

    @Override
    public byte[] read(String name) throws IOException {
        String place = storedName(name);
        byte[] object = stored.read(place);
        if (name.startsWith(BackupIndex.FOLDER) && begins(object, IndexCodec.TITLE)) {
            throw new BackupException(
                    this + "/" + place
                            + " is not encrypted, and so is refused with --backup-key-file (in Java, BackupPlan.keyFile). Encryption starts in an empty place");
        }
        if (!begins(object, IndexCodec.ENCRYPTED)) {
            throw new DamagedFileException(place, 0, "it is not encrypted, or its beginning has been changed");
        }
        int end = object.length - SEAL_BYTES;
        if (object.length < OVERHEAD_BYTES
                || !Arrays.equals(seal(object), Arrays.copyOfRange(object, end, object.length))) {
            throw new DamagedFileException(place, 0, "it has been changed");
        }
        int id = ByteBuffer.wrap(object).getInt(TITLE_BYTES + 1);
        if (!key.has(id)) {
            throw new BackupException("wrong key: " + this + "/" + place + " is encrypted with the key "
                    + Integer.toUnsignedString(id) + ", which is not in " + key);
        }
        try {
            CipherWarmUp.before(object.length);
            return key.objects().decrypt(Arrays.copyOfRange(object, TITLE_BYTES, end), ascii(place));
        } catch (GeneralSecurityException _) {
            throw new DamagedFileException(place, 0, "it has been changed, or swapped for another object");
        }
    }

    @Override
    public boolean create(String name, byte[] bytes) throws IOException {
        String place = storedName(name);
        try {
            return stored.create(place, encrypt(place, bytes)) || Arrays.equals(read(name), bytes);
        } catch (DamagedFileException _) {
            return false;
        }
    }

    private byte[] encrypt(String place, byte[] bytes) throws IOException {
        try {
            CipherWarmUp.before(bytes.length);
            byte[] ciphertext = key.objects().encrypt(bytes, ascii(place));
            byte[] object = new byte[TITLE_BYTES + ciphertext.length + SEAL_BYTES];
            ByteBuffer.wrap(object)
                    .put(ascii(IndexCodec.ENCRYPTED))
                    .put(ciphertext)
                    .put(seal(object));
            return object;
        } catch (GeneralSecurityException e) {
            throw new IOException(place + " cannot be encrypted: " + e.getMessage(), e);
        }
    }

    /// Returns the line with which an object must end.
    private static byte[] seal(byte[] object) {
        int sum = Crc32c.of(object, object.length - SEAL_BYTES);
        return ascii("crc32c " + HexFormat.of().toHexDigits(sum) + "\n");
    }

    private static boolean begins(byte[] object, String title) {
        return Arrays.equals(Arrays.copyOf(object, title.length()), ascii(title));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void delete(String name) throws IOException {
        stored.delete(storedName(name));
    }

    @Override
    public void close() {
        stored.close();
    }

    @Override
    public String toString() {
        return stored.toString();
    }
}
