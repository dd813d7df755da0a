package dev.longboat.grpc.method;

import dev.longboat.api.View;
import dev.longboat.calls.Numbers;
import dev.longboat.calls.RefusedException;
import dev.longboat.proto.v1.ReadView;

/// Turns the views that callers send into those of the store. Holds no state.
public final class Views {
    private Views() {}

    /// Returns the view that a caller asks for.
    ///
    /// @throws RefusedException when one of its numbers is negative
    public static View of(ReadView view) {
        View at = new View(
                Numbers.notNegative("view.revision", view.getRevision()),
                new View.Unbounded(),
                view.getSkipForgotten());
        return switch (view.getBoundCase()) {
            case ORDINAL_MAX ->
                at.within(new View.OrdinalMax(Numbers.notNegative("view.ordinal_max", view.getOrdinalMax())));
            case STAMP_MS_MAX ->
                at.within(new View.StampMax(Numbers.notNegative("view.stamp_ms_max", view.getStampMsMax())));
            case BOUND_NOT_SET -> at;
        };
    }
}
