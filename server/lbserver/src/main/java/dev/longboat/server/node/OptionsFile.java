package dev.longboat.server.node;

import dev.longboat.disk.Disk;
import dev.longboat.disk.SealedText;
import dev.longboat.server.config.Setting;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// What a node remembers of the options with which it has asked for [KeptSettings]. The file lies
/// beside the node's store, so it outlasts a snapshot. Immutable.
///
/// ```
/// Longboat options
/// format 1
/// etcd
/// settled retention 30d
/// settled retention-for cfg%2F%3D1m
/// crc32c (eight hexadecimal digits)
/// ```
///
/// @param hadEtcd whether the node has dealt with the defaults for a store with the keys of etcd
/// @param settled the values of the options that the node has dealt with
record OptionsFile(boolean hadEtcd, Map<Setting, String> settled) {
    static final String NAME = "OPTIONS";

    /// That of a node which was last started without any such option.
    static final OptionsFile EMPTY = new OptionsFile(false, Map.of());

    private static final String HEAD = "Longboat options\nformat 1\n";
    private static final String ETCD = "etcd";
    private static final int BYTES_MAX = 64 << 10;

    /// Returns empty if the file is missing, damaged or of a later release. The node then does not
    /// know its last options, which is safe.
    static Optional<OptionsFile> read(Disk disk) {
        try {
            return SealedText.bodyOf(SealedText.read(disk, NAME, BYTES_MAX))
                    .filter(body -> body.startsWith(HEAD))
                    .map(body -> decode(body.substring(HEAD.length())));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static OptionsFile decode(String text) {
        Map<Setting, String> lines = new EnumMap<>(Setting.class);
        for (String[] words : text.lines().map(line -> line.split(" ", 3)).toList()) {
            for (Setting option : KeptSettings.OPTIONS) {
                if (words.length == 3 && words[0].equals("settled") && words[1].equals(option.key())) {
                    lines.put(option, URLDecoder.decode(words[2], StandardCharsets.UTF_8));
                }
            }
        }
        return new OptionsFile(text.lines().anyMatch(ETCD::equals), lines);
    }

    /// Replaces the file durably. If that fails, as on a full disk, it deletes the old file, with
    /// which the next start would miss a change back to the old options.
    void write(Disk disk) throws IOException {
        StringBuilder body = new StringBuilder(HEAD).append(hadEtcd ? ETCD + "\n" : "");
        settled.forEach((option, value) -> body.append(
                "settled %s %s\n".formatted(option.key(), URLEncoder.encode(value, StandardCharsets.UTF_8))));
        try {
            SealedText.write(disk, NAME, SealedText.of(body.toString()));
        } catch (IOException e) {
            if (disk.exists(NAME)) {
                disk.delete(NAME);
            }
            throw e;
        } finally {
            disk.syncDirectory("");
        }
    }
}
