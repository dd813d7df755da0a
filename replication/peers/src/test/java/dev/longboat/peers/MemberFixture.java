package dev.longboat.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.longboat.api.NotLeadingException;
import dev.longboat.calls.RefusedException;
import dev.longboat.disk.Clock;
import dev.longboat.disk.Disk;
import dev.longboat.disk.DiskFullException;
import dev.longboat.engine.StoreOptions;
import dev.longboat.proto.v1.ClusterChange;
import dev.longboat.proto.v1.ClusterChanged;
import dev.longboat.raft.NodeOptions;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/// Opens members with real sockets and directories, and closes them after each test. Confined to
/// the thread of the test.
abstract class MemberFixture {
    static final StoreOptions STORE = StoreOptions.defaults().toBuilder()
            .memoryBytes(16 << 20)
            .ballastBytes(0)
            .build();

    final Plan plan =
            Plan.parse("n1=" + Samples.freeAddress() + ",n2=" + Samples.freeAddress() + ",n3=" + Samples.freeAddress());
    private final List<Member> opened = new ArrayList<>();
    final Map<String, Duration> ahead = new ConcurrentHashMap<>();

    /// The options of the stores that do not have the usual ones, by their directories.
    final Map<String, StoreOptions> stores = new ConcurrentHashMap<>();

    /// The free space that disks tell in place of their own, by their directories.
    final Map<String, Long> freeBytes = new ConcurrentHashMap<>();

    /// Where the monotonic clocks stand still, so that no timeout ends; empty while they run.
    volatile OptionalLong stoppedNanos = OptionalLong.empty();

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws IOException {
        for (Member member : opened) {
            member.close();
        }
    }

    Member open(String directory, Entrance entrance, Optional<Address> address) throws IOException {
        return open(directory, entrance, address, PeerOptions.DEFAULTS);
    }

    Member open(String directory, Entrance entrance, Optional<Address> address, PeerOptions peerOptions)
            throws IOException {
        MemberOptions options = new MemberOptions(
                entrance,
                address,
                false,
                NodeOptions.of(stores.getOrDefault(directory, STORE)),
                "test",
                invited -> invited.issuer() + " " + invited.ticket().text());
        Clock clock = new Clock() {
            @Override
            public long wallMillis() {
                return System.currentTimeMillis()
                        + ahead.getOrDefault(directory, Duration.ZERO).toMillis();
            }

            @Override
            public long monotonicNanos() {
                return stoppedNanos.orElseGet(System::nanoTime);
            }
        };
        opened.add(Member.open(
                folder.resolve(directory), options, peerOptions, clock, disk -> withFreeBytes(disk, directory)));
        return opened.getLast();
    }

    /// Returns the disk with the free space of the test. Without any, it creates no files.
    private Disk withFreeBytes(Disk disk, String directory) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getName().equals("usableBytes") && freeBytes.containsKey(directory)) {
                return freeBytes.get(directory);
            }
            if (method.getName().equals("create") && freeBytes.getOrDefault(directory, 1L) == 0) {
                throw new DiskFullException("the test has left no room");
            }
            try {
                return method.invoke(disk, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        };
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, handler);
    }

    Member listed(String directory, String name, boolean isSecure) throws IOException {
        return open(directory, new Entrance.Listed(name, plan, isSecure), Optional.empty());
    }

    Member invited(String directory, String command) throws IOException {
        String[] words = command.split(" ", -1);
        Entrance entrance = new Entrance.Invited(Address.parse(words[0]), Ticket.parse(words[1]));
        return open(directory, entrance, Optional.of(Samples.freeAddress()));
    }

    Member front(String name, Member member) throws IOException {
        return open(name, Entrance.front(name, member.address()), Optional.of(Samples.freeAddress()));
    }

    List<Member> three() throws IOException {
        List<Member> three = List.of(listed("n1", "n1", false), listed("n2", "n2", false), listed("n3", "n3", false));
        for (Member member : three) {
            awaitVerdict(member, "Healthy. One more node may fail.");
        }
        return three;
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await().until(condition);
    }

    static void awaitVerdict(Member asked, String verdict) {
        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(asked.status().join().getVerdict()).isEqualTo(verdict));
    }

    /// A stall of the machine can let a third node, or the old leader, win the election of a
    /// hand-over. The change is then asked for again, as an operator would.
    static ClusterChanged change(Member asked, ClusterChange.Builder change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return asked.change(change.build()).join();
            } catch (CompletionException e) {
                boolean hasMissed = (e.getCause() instanceof NotLeadingException lost && lost.perhapsDone())
                        || String.valueOf(e.getMessage()).contains("has been elected instead");
                if (!hasMissed || attempt == 4) {
                    throw e;
                }
            }
        }
    }

    static void assertRefused(Member asked, ClusterChange.Builder change, String reason) {
        assertThatThrownBy(() -> change(asked, change))
                .cause()
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(reason);
    }

    static ClusterChange.Builder asking() {
        return ClusterChange.newBuilder();
    }
}
