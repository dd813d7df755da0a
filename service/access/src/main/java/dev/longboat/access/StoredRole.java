package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.api.KeyValue;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/// A role as the store keeps it. Immutable.
///
/// A grant is stored as the right, the first key and the key before which the range ends, both in
/// hexadecimal digits. A `-` stands for the first key of all, or for the end.
///
/// @param writeOnly the keys that it allows to write without reading them. They have a field of
///     their own, so that a reader which does not know it allows less, and never more
record StoredRole(String name, List<Grant> grants, List<KeyRange> writeOnly) {
    private static final String GRANT = "grant";
    private static final String WRITE_ONLY = "write-only";
    private static final String OPEN = "-";

    static StoredRole of(Role role) {
        return new StoredRole(role.name(), role.grants(), List.of());
    }

    static StoredRole decode(KeyValue stored) {
        Fields fields = Fields.decode(stored.value().text());
        return new StoredRole(
                AccessKeys.name(stored.key()),
                fields.all(GRANT).stream().map(StoredRole::grant).toList(),
                fields.all(WRITE_ONLY).stream().map(StoredRole::keys).toList());
    }

    byte[] encode() {
        return Fields.NONE
                .with(GRANT, grants.stream().map(grant -> grant.right() + " " + text(grant.keys())))
                .with(WRITE_ONLY, writeOnly.stream().map(StoredRole::text))
                .encode();
    }

    private static String text(KeyRange keys) {
        return hex(keys.first()) + " " + keys.end().map(StoredRole::hex).orElse(OPEN);
    }

    private static String hex(byte[] key) {
        return key.length == 0 ? OPEN : HexFormat.of().formatHex(key);
    }

    private static Grant grant(String text) {
        String[] parts = text.split(" ", 2);
        return new Grant(Right.valueOf(parts[0]), keys(parts[1]));
    }

    private static KeyRange keys(String text) {
        String[] parts = text.split(" ", 2);
        byte[] from = parts[0].equals(OPEN) ? new byte[0] : HexFormat.of().parseHex(parts[0]);
        return parts[1].equals(OPEN)
                ? KeyRange.from(from)
                : KeyRange.between(from, HexFormat.of().parseHex(parts[1]));
    }

    Role shown() {
        return new Role(name, grants);
    }

    /// Returns all that it allows, in the order of the first keys. To administer keys is shown as
    /// to read and write them.
    List<Permission> permissions() {
        return Stream.concat(
                        grants.stream().map(StoredRole::permission),
                        writeOnly.stream().map(keys -> new Permission(Permission.Kind.WRITE_ONLY, keys)))
                .sorted(Comparator.comparing(each -> each.keys().first(), Arrays::compareUnsigned))
                .toList();
    }

    private static Permission permission(Grant grant) {
        return new Permission(
                grant.right() == Right.READ ? Permission.Kind.READ : Permission.Kind.READ_WRITE, grant.keys());
    }

    /// Returns this role with a permission, in place of what it allowed on exactly these keys.
    StoredRole with(Permission permission) {
        KeyRange keys = permission.keys();
        StoredRole rest = without(keys);
        return switch (permission.kind()) {
            case READ -> new StoredRole(name, plus(rest.grants, new Grant(Right.READ, keys)), rest.writeOnly);
            case READ_WRITE -> new StoredRole(name, plus(rest.grants, new Grant(Right.WRITE, keys)), rest.writeOnly);
            case WRITE_ONLY -> new StoredRole(name, rest.grants, plus(rest.writeOnly, keys));
        };
    }

    /// Returns this role without what it allows on exactly these keys.
    StoredRole without(KeyRange keys) {
        return new StoredRole(
                name,
                grants.stream().filter(grant -> !grant.keys().equals(keys)).toList(),
                writeOnly.stream().filter(each -> !each.equals(keys)).toList());
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
