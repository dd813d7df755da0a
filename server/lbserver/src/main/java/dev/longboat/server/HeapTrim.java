package dev.longboat.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.Stream;

/// Gives heap back to the system when a burst is over. Confined to the thread `lb-heap`.
///
/// G1 shrinks its heap only in a marking cycle, which a quiet server never needs. Its own periodic
/// cycles will not do: every young collection postpones them, and an idle server would run them
/// for ever. So this asks for cycles while the process is quiet, until they gain nothing.
final class HeapTrim {
    static final Duration LOOK = Duration.ofSeconds(15);

    /// A quiet process has allocated less than this since the last look. Its processor time alone
    /// would not tell: long values fill the heap with little work.
    private static final long QUIET_BYTES_MAX = 512 << 20;

    /// A busier process would have to grow its heap again at once, while calls wait.
    private static final Duration QUIET_CPU_MAX = LOOK.dividedBy(2);

    /// A cycle only finds some garbage, which later collections free. So one may gain nothing, and
    /// the next much.
    private static final int CYCLES_AFTER_CHANGE = 2;

    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";

    private long heapBytes;
    private int cyclesLeft;

    /// Starts the thread, which ends with the process.
    static void start() {
        Thread.ofPlatform().daemon().name("lb-heap").start(new HeapTrim()::run);
    }

    private void run() {
        try {
            Thread.sleep(LOOK); // The start has enough to do.
            HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
            while (collectsConcurrently(java)) {
                long before = threads.getTotalThreadAllocatedBytes();
                Duration cpuBefore = cpu();
                Thread.sleep(LOOK);
                if (isDue(
                        threads.getTotalThreadAllocatedBytes() - before,
                        cpu().minus(cpuBefore),
                        Runtime.getRuntime().totalMemory())) {
                    collect(java);
                }
            }
        } catch (InterruptedException | IllegalArgumentException _) {
            // A virtual machine that lacks these options keeps its heap.
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Without the launcher's options, a collection would stop all calls.
    private static boolean collectsConcurrently(HotSpotDiagnosticMXBean java) {
        return Stream.of("UseG1GC", "ExplicitGCInvokesConcurrent")
                .allMatch(option -> java.getVMOption(option).getValue().equals("true"));
    }

    /// Decides at each look whether to run a cycle.
    ///
    /// @param allocatedBytes how much has been allocated since the last look
    /// @param cpu the processor time since then
    /// @param nowBytes how much heap the process has
    boolean isDue(long allocatedBytes, Duration cpu, long nowBytes) {
        if (Math.abs(nowBytes - heapBytes) > heapBytes / 4) {
            heapBytes = nowBytes;
            cyclesLeft = CYCLES_AFTER_CHANGE;
        }
        if (cyclesLeft == 0 || allocatedBytes >= QUIET_BYTES_MAX || cpu.compareTo(QUIET_CPU_MAX) > 0) {
            return false;
        }
        cyclesLeft--;
        return true;
    }

    /// Runs a cycle that leaves little free heap. Those of a busy server must leave much.
    private static void collect(HotSpotDiagnosticMXBean java) {
        String least = java.getVMOption(FREE_MIN).getValue();
        String most = java.getVMOption(FREE_MAX).getValue();
        java.setVMOption(FREE_MIN, "0");
        java.setVMOption(FREE_MAX, "30");
        System.gc();
        java.setVMOption(FREE_MAX, most);
        java.setVMOption(FREE_MIN, least);
    }
}
