package dev.longboat.grpc.server;

import dev.longboat.calls.Sites;
import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteStatus;

/// A site that says of itself what a test has told it to say. Safe for concurrent use.
final class ToldSites implements Sites {
    volatile SiteStatus status = SiteStatus.getDefaultInstance();

    @Override
    public SiteStatus status() {
        return status;
    }

    @Override
    public SiteStatus.Health health() {
        return status.getHealth();
    }

    @Override
    public String introduction() {
        return "bergen:KEY";
    }

    @Override
    public String change(SiteChange change, String author) {
        return "It is done.";
    }
}
