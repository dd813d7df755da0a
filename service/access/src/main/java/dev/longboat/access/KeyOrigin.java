package dev.longboat.access;

import dev.longboat.api.Key;
import dev.longboat.api.internal.Update;
import dev.longboat.engine.Store;
import dev.longboat.engine.internal.site.SiteStore;
import java.util.Optional;

/// What sites have to do with a key. Immutable.
///
/// @param isShared whether the store is a site that exchanges the key with others
/// @param leasedElsewhere its newest put, if that has a lease at another site
public record KeyOrigin(boolean isShared, Optional<Update> leasedElsewhere) {
    static KeyOrigin of(Store store, Key key) {
        return new KeyOrigin(SiteStore.shares(store, key), SiteStore.leasedElsewhere(store, key));
    }
}
