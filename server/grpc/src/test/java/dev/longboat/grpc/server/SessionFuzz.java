package dev.longboat.grpc.server;

import com.google.protobuf.CodedInputStream;
import dev.longboat.calls.RefusedException;
import java.io.IOException;

/// Decodes any bytes as if a session's client had sent them. A coverage-guided fuzzer starts here,
/// with `make fuzz TARGET=grpc`. The class is public and has a method of this name because Jazzer
/// requires it. The only allowed results are a message, the exception that the decoder declares,
/// and a refusal. Immutable; holds nothing.
public final class SessionFuzz {
    private SessionFuzz() {}

    /// Passes one input to the decoders of session requests and of uploads.
    public static void fuzzerTestOneInput(byte[] input) {
        try {
            SessionItem item = SessionItem.decode(CodedInputStream.newInstance(input));
            if (item.request() instanceof SessionItem.Request.Transact(var transaction)) {
                TransactionDecoder.decode(transaction, () -> 1);
            }
        } catch (IOException | RefusedException _) {
            // The decoder declares this refusal.
        }
        try {
            UploadPart _ = UploadPart.decode(CodedInputStream.newInstance(input));
        } catch (IOException | RefusedException _) {
            // The decoder declares this refusal.
        }
    }
}
