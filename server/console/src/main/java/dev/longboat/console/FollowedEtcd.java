package dev.longboat.console;

import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.kube.Target;

/// The etcd that the server follows and may write to. Safe for concurrent use.
public interface FollowedEtcd {
    /// Refuses everybody but an administrator of all keys who has logged in. Never blocks.
    void admit(Principal by);

    /// Admits a caller, and returns etcd's keys in a folder once the copy has all of them.
    Target open(Principal by, Origin from, String folder);
}
