package dev.longboat.console;

import dev.longboat.access.Access;
import dev.longboat.access.GuardedStore;
import dev.longboat.access.Principal;
import dev.longboat.api.Operation;
import dev.longboat.api.Transaction;
import dev.longboat.calls.ByteBudget;
import dev.longboat.calls.CallResources;
import dev.longboat.calls.CallStatistics;
import dev.longboat.calls.Draining;
import dev.longboat.calls.ReaderPool;
import dev.longboat.calls.SingleServer;
import dev.longboat.disk.Clock;
import dev.longboat.engine.Store;
import dev.longboat.engine.StoreOptions;
import dev.longboat.engine.internal.shared.StorePorts;
import dev.longboat.testkit.SimClock;
import dev.longboat.testkit.SimDisk;
import dev.longboat.testkit.SimRandomness;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.stream.IntStream;

/// The API of the console over a real, small store. Confined to the test's thread.
final class OpenConsole implements AutoCloseable {
    private static final ServerSettings SETTINGS = new ServerSettings(List.of(
            new ServerSettings.Setting("port", "50051", "default", Optional.empty()),
            new ServerSettings.Setting("quota", "2GiB", "file", Optional.of("lb.yaml:3"))));

    final ByteBudget budget = new ByteBudget(100 << 20);
    final ToldSites sites = new ToldSites();
    final Store store;
    final Access access;
    final CallResources resources;
    ConsoleSite site;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Queue<Runnable> measurements = new ArrayDeque<>();

    OpenConsole(Path directory, StoreOptions options) {
        this(directory, options, Clock.system());
    }

    /// @param running tells when the server started, how long it has run, and who must wait
    OpenConsole(Path directory, StoreOptions options, Clock running) {
        this(Store.open(directory.resolve("data"), options), running);
    }

    /// Opens a store that has no threads of its own.
    OpenConsole(SimDisk disk, StoreOptions options) {
        this(
                Store.open(new StorePorts(disk, new SimClock(1000), new SimRandomness(1), false), options),
                Clock.system());
    }

    private OpenConsole(Store store, Clock running) {
        this.store = store;
        access = Access.open(store, running);
        resources = new CallResources(
                access,
                new CallStatistics(running),
                new ReaderPool(Runnable::run, 10),
                budget,
                timer,
                new Draining(),
                1 << 20,
                "0.1.0-test",
                new SingleServer("localhost:50051", "0.1.0-test", store::revision),
                sites);
        site = site(Optional.empty());
    }

    ConsoleSite site(Optional<FollowedEtcd> etcd) {
        return new ConsoleSite(
                resources, new GuardedStore(store, Principal.EVERYBODY), () -> SETTINGS, measurements::add, etcd);
    }

    /// Puts keys that end in a number from 0 on, and returns their one revision.
    long putMany(String prefix, int count) {
        Operation[] puts = IntStream.range(0, count)
                .mapToObj(i -> Operation.put(prefix + i, "v"))
                .toArray(Operation[]::new);
        return store.commit(Transaction.of(puts)).revision();
    }

    /// Finds out what the files hold, as often as somebody has asked for it.
    void measure() {
        while (!measurements.isEmpty()) {
            measurements.remove().run();
        }
    }

    /// Returns somebody without credentials, who has a connection of his own.
    Caller anybody() {
        return new Caller(this, budget.open(), Map.of("host", "127.0.0.1:8080"));
    }

    /// Makes the first user, who may do everything, and logs him in.
    Caller root() {
        return user(Principal.EVERYBODY, "root", "root");
    }

    /// Makes a user, and logs him in.
    ///
    /// @param by who makes him
    Caller user(Principal by, String name, String role) {
        String password = "the password of " + name;
        access.putUser(by, name, Optional.of(password), Optional.of(List.of(role)));
        Told login = anybody().send("POST", "/session", "name", name, "password", password);
        String cookie = login.header("Set-Cookie");
        return anybody().with("cookie", cookie.substring(0, cookie.indexOf(';')));
    }

    /// Logs somebody out.
    ///
    /// @return the cookie that his browser may still send
    String cookieOfAnEndedLogin(Caller caller) {
        caller.send("DELETE", "/session");
        return String.valueOf(caller.headers().get("cookie"));
    }

    @Override
    public void close() {
        access.close();
        store.close();
        timer.shutdownNow();
    }
}
