package dev.longboat.cli.run;

/// A verb that talks to no server, so that it works whatever the contexts are. Confined to the main
/// thread.
public interface LocalVerb extends Verb {
    @Override
    default boolean isLocal() {
        return true;
    }
}
