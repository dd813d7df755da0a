package dev.longboat.calls;

import dev.longboat.proto.v1.SiteChange;
import dev.longboat.proto.v1.SiteStatus;

/// The place of a server among distant sites, as the APIs tell it. No method checks rights. Safe
/// for concurrent use.
public interface Sites {
    /// That of a server which is no site.
    Sites NONE = new NoSite("", "This server is no site; it becomes one with --site and --mqtt.");

    /// Tells how this site is. May block on disk, and asks no other node or site.
    SiteStatus status();

    /// Tells the same in a word. Never blocks.
    SiteStatus.Health health();

    /// Returns what introduces this site to the others. May block.
    ///
    /// @throws RefusedException when the server is no site
    String introduction();

    /// Adds or removes a trusted site, and says what has been done. May block.
    ///
    /// @param author that of the deletes which the change may make
    /// @throws RefusedException with the reason why that is impossible
    String change(SiteChange change, String author);
}
