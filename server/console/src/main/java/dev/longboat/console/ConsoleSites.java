package dev.longboat.console;

import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.calls.CallResources;
import dev.longboat.engine.Store;
import dev.longboat.web.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Makes the sites of the console, for the program that assembles a server. Immutable; holds no
/// state.
public final class ConsoleSites {
    private ConsoleSites() {}

    /// Returns paths like those that a browser asks for to show its first screen, and to move the
    /// slider. Each answer reads a limited number of rows.
    ///
    /// @param revision where the slider is moved to
    public static List<String> firstPaths(long revision) {
        return List.of(
                "/",
                "/console.css",
                "/js/main.js",
                "/api/v1/session",
                "/api/v1/timeline?to_ms=4000000000000",
                "/api/v1/moment",
                "/api/v1/tree",
                "/api/v1/entries",
                "/api/v1/moment?at=r" + revision,
                "/api/v1/tree?at=r" + revision,
                "/api/v1/entries?at=r" + revision);
    }

    /// Returns the JSON API and the page, each with the path below which it answers.
    ///
    /// @param store the store of the resources, of which everybody may know some figures
    /// @param settings tells the settings that are in force
    public static Map<String, Site> of(
            CallResources resources, Store store, Supplier<ServerSettings> settings, Optional<FollowedEtcd> etcd) {
        GuardedStore whole = new GuardedStore(store, Principal.EVERYBODY);
        Site api = new ConsoleSite(resources, whole, settings, MeasureDriver::execute, etcd);
        return Map.of("/api/v1", api, "/", new PageSite());
    }
}
