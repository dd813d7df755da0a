package dev.longboat.releases.life;

/// All servers are stopped or killed, and started again. Immutable.
record Restart(boolean isKill) implements Event {
    @Override
    public String name() {
        return isKill ? "kill" : "stop";
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        if (isKill) {
            store.kill();
        } else {
            store.stop();
        }
        uses.workElsewhere();
        store.start();
    }
}
