package dev.longboat.releases.life;

import static org.assertj.core.api.Assertions.assertThat;

/// The store takes the place of the etcd that it follows. One that follows none takes over a prefix
/// from a new etcd. Immutable.
record SwitchFromEtcd() implements Event {
    private static final String PREFIX = "imported/";

    @Override
    public String name() {
        return "switch";
    }

    @Override
    public boolean fits(Deployment store) {
        return store.fate().switchedAt() == 0;
    }

    @Override
    public void happen(Deployment store, Workload uses) throws Exception {
        uses.workElsewhere();
        boolean follows = store.option("--follow").isPresent();
        String prefix = follows ? store.option("--follow-prefix").orElse("") : PREFIX;
        store.etcd().put(prefix + "last", "from etcd");
        store.run("import " + store.etcd().url() + (follows ? " --finish" : "")
                + (prefix.isEmpty() ? "" : " --prefix " + prefix));
        store.fate().switchAt(store.revision());
        assertThat(store.get(prefix + "last")).contains("from etcd");
    }
}
