package dev.longboat.console;

import dev.longboat.access.Origin;
import dev.longboat.access.Principal;
import dev.longboat.etcdproto.internal.copy.EtcdEditor;

/// The etcd that the server follows and may write to. Safe for concurrent use.
public interface FollowedEtcd {
    /// Refuses everybody but an administrator of all keys who has logged in. Never blocks.
    void admit(Principal by);

    /// Admits a caller, and returns etcd once the copy has all that it has in a folder.
    EtcdEditor open(Principal by, Origin from, String folder);

    /// Returns the prefix of the copied keys.
    String prefix();
}
