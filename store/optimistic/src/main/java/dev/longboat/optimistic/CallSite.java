package dev.longboat.optimistic;

import java.util.regex.Pattern;

/// The place at which a program has called the store. Immutable.
final class CallSite {
    private static final Pattern LIBRARY =
            Pattern.compile("dev\\.longboat\\.(?:optimistic|concurrent|engine|client|quorum)\\..*");
    private static final Pattern RUNTIME = Pattern.compile("(?:java|jdk|sun|kotlin|scala)\\..*");

    private CallSite() {}

    /// Names the method of the store in a stack, and the file and line of its caller.
    static String of(Throwable origin) {
        String method = "";
        for (StackTraceElement frame : origin.getStackTrace()) {
            if (LIBRARY.matcher(frame.getClassName()).matches()) {
                method = frame.getMethodName();
            } else if (!RUNTIME.matcher(frame.getClassName()).matches()) {
                return method + "() at " + frame;
            }
        }
        return "the store";
    }
}
