package dev.longboat.calls;

import dev.longboat.api.VacuumStatus;
import dev.longboat.engine.StoreSpace;
import dev.longboat.proto.v1.NodeVacuum;

/// Translates the status of a vacuum for clients and other nodes. Holds no state.
public final class Vacuums {
    private Vacuums() {}

    /// Does what [StoreSpace#vacuum(long)] says. The result lacks the name of the node.
    public static NodeVacuum poll(StoreSpace space, long id) {
        VacuumStatus status = space.vacuum(id);
        return NodeVacuum.newBuilder()
                .setState(
                        switch (status.state()) {
                            case RUNNING -> NodeVacuum.State.RUNNING;
                            case DONE -> NodeVacuum.State.DONE;
                            case FAILED -> NodeVacuum.State.FAILED;
                        })
                .setBytesLeft(status.bytesLeft())
                .setDetail(status.detail())
                .build();
    }
}
