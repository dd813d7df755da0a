package dev.longboat.server.health;

import dev.longboat.access.Access;
import dev.longboat.calls.ConditionType;
import java.util.List;

/// Says that the users of a salvaged store wait to be confirmed. Immutable.
public record UsersCheck(Access access) implements HealthCheck {
    @Override
    public List<HealthFinding> check() {
        return access.quarantine().isActive()
                ? List.of(new HealthFinding(
                        ConditionType.USERS_UNCONFIRMED,
                        "This store was recovered from damage, so only root can log in, with its new password.",
                        "Check the users and roles, and run `lbclient user confirm`."))
                : List.of();
    }
}
