package dev.longboat.grpc.server;

import com.google.protobuf.ByteString;
import dev.longboat.access.AuditEvent;
import dev.longboat.access.Grant;
import dev.longboat.access.Right;
import dev.longboat.access.Role;
import dev.longboat.access.Token;
import dev.longboat.access.User;
import dev.longboat.api.Key;
import dev.longboat.api.KeyRange;
import dev.longboat.calls.Keys;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ErrorReason;
import java.util.List;
import java.util.Optional;

/// Translates users, roles and tokens into messages, and users and roles back. Immutable; holds no
/// state.
public final class AccessMessages {
    private AccessMessages() {}

    static User user(dev.longboat.proto.v1.User message) {
        return new User(message.getName(), message.getRolesList(), message.getHasPassword());
    }

    static Role role(dev.longboat.proto.v1.Role message) {
        return new Role(
                message.getName(),
                message.getGrantsList().stream().map(AccessMessages::grant).toList());
    }

    public static Grant grant(dev.longboat.proto.v1.Grant message) {
        Right right = switch (message.getRight()) {
            case READ -> Right.READ;
            case WRITE -> Right.WRITE;
            case ADMIN -> Right.ADMIN;
            case RIGHT_UNSPECIFIED, UNRECOGNIZED -> throw invalid("a grant allows to READ, to WRITE or ADMIN");
        };
        KeyRange keys = switch (message.getKeysCase()) {
            case KEY -> Keys.only(message.getKey());
            case PREFIX -> Keys.prefix(message.getPrefix());
            case RANGE -> Keys.range(message.getRange());
            case KEYS_NOT_SET -> throw invalid("a grant names a key, a prefix or a range");
        };
        return new Grant(right, keys);
    }

    private static RefusedException invalid(String message) {
        return new RefusedException(ErrorReason.ACCESS_INVALID, message);
    }

    static dev.longboat.proto.v1.Role message(Role role, List<KeyRange> writeOnly) {
        return dev.longboat.proto.v1.Role.newBuilder()
                .addAllWriteOnly(writeOnly.stream()
                        .map(keys -> message(new Grant(Right.WRITE, keys)))
                        .toList())
                .setName(role.name())
                .addAllGrants(
                        role.grants().stream().map(AccessMessages::message).toList())
                .build();
    }

    public static dev.longboat.proto.v1.Grant message(Grant grant) {
        dev.longboat.proto.v1.Grant.Builder message = dev.longboat.proto.v1.Grant.newBuilder()
                .setRight(
                        switch (grant.right()) {
                            case READ -> dev.longboat.proto.v1.Right.READ;
                            case WRITE -> dev.longboat.proto.v1.Right.WRITE;
                            case ADMIN -> dev.longboat.proto.v1.Right.ADMIN;
                        });
        KeyRange keys = grant.keys();
        ByteString first = ByteString.copyFrom(keys.first());
        Optional<Key> single = keys.single();
        if (single.isPresent()) {
            message.setKey(first);
        } else if (keys.equals(KeyRange.prefix(keys.first()))) {
            message.setPrefix(first);
        } else {
            message.setRange(dev.longboat.proto.v1.KeyRange.newBuilder()
                    .setFrom(first)
                    .setTo(keys.end().map(ByteString::copyFrom).orElse(ByteString.EMPTY)));
        }
        return message.build();
    }

    static dev.longboat.proto.v1.User message(User user) {
        return dev.longboat.proto.v1.User.newBuilder()
                .setName(user.name())
                .addAllRoles(user.roles())
                .setHasPassword(user.hasPassword())
                .build();
    }

    static dev.longboat.proto.v1.Token message(Token token) {
        return dev.longboat.proto.v1.Token.newBuilder()
                .setId(token.id())
                .setUser(token.user())
                .setNote(token.note())
                .setCreatedMs(token.createdMillis())
                .setExpiresMs(token.expiresMillis())
                .build();
    }

    static dev.longboat.proto.v1.AuditEvent message(AuditEvent event) {
        return dev.longboat.proto.v1.AuditEvent.newBuilder()
                .setId(event.id())
                .setTimeMs(event.timeMillis())
                .setUser(event.user())
                .setAddress(event.address())
                .setWhat(event.what())
                .setDetail(event.detail())
                .build();
    }
}
