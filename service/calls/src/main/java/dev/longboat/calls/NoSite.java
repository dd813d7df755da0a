package dev.longboat.calls;

import dev.longboat.proto.v1.ErrorReason;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteStatus;

/// What a server that is no site tells about sites. Immutable.
///
/// @param name that of the site whose store it serves; empty if there is none
public record NoSite(String name, String verdict) implements Sites {
    @Override
    public SiteStatus status() {
        return SiteStatus.newBuilder().setName(name).setVerdict(verdict).build();
    }

    @Override
    public SiteStatus.Health health() {
        return SiteStatus.Health.NO_SITE;
    }

    @Override
    public String introduction() {
        throw refusal();
    }

    @Override
    public String change(SiteChange change, String author) {
        throw refusal();
    }

    private RefusedException refusal() {
        return new RefusedException(ErrorReason.SITE_REFUSED, verdict);
    }
}
