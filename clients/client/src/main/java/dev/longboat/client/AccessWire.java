package dev.longboat.client;

import dev.longboat.api.KeyRange;
import dev.longboat.client.AccessCalls.AuditEvent;
import dev.longboat.client.AccessCalls.Token;
import dev.longboat.client.AccessCalls.User;
import java.util.List;

/// Converts users, roles, tokens and events between messages and the caller's types. Immutable.
final class AccessWire {
    private AccessWire() {}

    static User user(dev.longboat.proto.v1.User wire) {
        return new User(wire.getName(), wire.getRolesList(), wire.getHasPassword());
    }

    static dev.longboat.proto.v1.User user(User user) {
        return dev.longboat.proto.v1.User.newBuilder()
                .setName(user.name())
                .addAllRoles(user.roles())
                .setHasPassword(user.hasPassword())
                .build();
    }

    static Role role(dev.longboat.proto.v1.Role wire) {
        return new Role(wire.getName(), grants(wire.getGrantsList()));
    }

    static dev.longboat.proto.v1.Role role(Role role) {
        var wire = dev.longboat.proto.v1.Role.newBuilder().setName(role.name());
        role.grants().forEach(grant -> wire.addGrants(grant(grant)));
        return wire.build();
    }

    static Token token(dev.longboat.proto.v1.Token wire) {
        return new Token(wire.getId(), wire.getUser(), wire.getNote(), wire.getCreatedMs(), wire.getExpiresMs());
    }

    static AuditEvent event(dev.longboat.proto.v1.AuditEvent wire) {
        return new AuditEvent(
                wire.getId(), wire.getTimeMs(), wire.getUser(), wire.getAddress(), wire.getWhat(), wire.getDetail());
    }

    static List<Grant> grants(List<dev.longboat.proto.v1.Grant> wire) {
        return wire.stream().map(AccessWire::grant).toList();
    }

    private static Grant grant(dev.longboat.proto.v1.Grant wire) {
        Grant.Right right = switch (wire.getRight()) {
            case READ -> Grant.Right.READ;
            case WRITE -> Grant.Right.WRITE;
            case ADMIN -> Grant.Right.ADMIN;
            case RIGHT_UNSPECIFIED, UNRECOGNIZED -> throw WireDecoder.notUnderstood("a right");
        };
        KeyRange keys = switch (wire.getKeysCase()) {
            case KEY -> KeyRange.only(WireDecoder.key(wire.getKey()));
            case PREFIX -> KeyRange.prefix(wire.getPrefix().toByteArray());
            case RANGE -> {
                byte[] from = wire.getRange().getFrom().toByteArray();
                byte[] to = wire.getRange().getTo().toByteArray();
                yield to.length == 0 ? KeyRange.from(from) : KeyRange.between(from, to);
            }
            case KEYS_NOT_SET -> throw WireDecoder.notUnderstood("the keys of a grant");
        };
        return new Grant(right, keys);
    }

    static dev.longboat.proto.v1.Grant grant(Grant grant) {
        var wire = dev.longboat.proto.v1.Grant.newBuilder()
                .setRight(
                        switch (grant.right()) {
                            case READ -> dev.longboat.proto.v1.Right.READ;
                            case WRITE -> dev.longboat.proto.v1.Right.WRITE;
                            case ADMIN -> dev.longboat.proto.v1.Right.ADMIN;
                        });
        grant.keys()
                .single()
                .ifPresentOrElse(
                        key -> wire.setKey(WireEncoder.key(key)),
                        () -> WireEncoder.select(grant.keys(), wire::setPrefix, wire::setRange));
        return wire.build();
    }
}
