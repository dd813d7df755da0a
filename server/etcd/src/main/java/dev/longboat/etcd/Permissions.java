package dev.longboat.etcd;

import com.google.protobuf.ByteString;
import dev.longboat.access.Permission;
import dev.longboat.api.KeyRange;
import java.util.Optional;

/// Translates the permissions of a role from and into etcd's messages. Holds no state.
final class Permissions {
    /// As a key it is the first of all, and as the end of a range it says that there is none.
    private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private Permissions() {}

    /// Returns what a message allows.
    ///
    /// @throws dev.longboat.calls.RefusedException when it has no keys, or an unknown type
    static Permission of(dev.longboat.etcdproto.Permission message) {
        Permission.Kind kind = switch (message.getPermType()) {
            case READ -> Permission.Kind.READ;
            case WRITE -> Permission.Kind.WRITE_ONLY;
            case READWRITE -> Permission.Kind.READ_WRITE;
            case UNRECOGNIZED -> throw EtcdError.INVALID_AUTH_MANAGEMENT.refusal();
        };
        return new Permission(
                kind,
                keys(message.getKey(), message.getRangeEnd()).orElseThrow(EtcdError.INVALID_AUTH_MANAGEMENT::refusal));
    }

    /// Returns the keys of a permission; empty when it has none. Unlike the range of a request, its
    /// range may begin with the empty key.
    static Optional<KeyRange> keys(ByteString key, ByteString end) {
        if (key.isEmpty() && end.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(KeyRanges.of(key.isEmpty() ? ZERO_BYTE : key, end)).filter(keys -> !keys.isEmpty());
    }

    static dev.longboat.etcdproto.Permission message(Permission permission) {
        KeyRange keys = permission.keys();
        return dev.longboat.etcdproto.Permission.newBuilder()
                .setPermType(
                        switch (permission.kind()) {
                            case READ -> dev.longboat.etcdproto.Permission.Type.READ;
                            case WRITE_ONLY -> dev.longboat.etcdproto.Permission.Type.WRITE;
                            case READ_WRITE -> dev.longboat.etcdproto.Permission.Type.READWRITE;
                        })
                .setKey(keys.first().length == 0 ? ZERO_BYTE : ByteString.copyFrom(keys.first()))
                .setRangeEnd(
                        keys.single().isPresent()
                                ? ByteString.EMPTY
                                : keys.end().map(ByteString::copyFrom).orElse(ZERO_BYTE))
                .build();
    }
}
