package dev.longboat.grpc.server;

import dev.longboat.calls.CallResources;
import dev.longboat.calls.Responder;

/// The operations that calls and sessions share. Immutable.
record NativeOperations(PointOperations points, TransactOperation transactions, StatOperation statistics) {
    static NativeOperations of(CallResources resources) {
        return new NativeOperations(
                new PointOperations(resources, WriteMode.COMMIT),
                new TransactOperation(resources, WriteMode.COMMIT),
                new StatOperation(resources));
    }

    /// Starts the operation that an item of a session asks for.
    void start(SessionItem item, Responder responder) {
        switch (item.request()) {
            case SessionItem.Request.Set(SetCommand command) -> points.set(command, responder);
            case SessionItem.Request.Get(var get) -> points.get(get, responder);
            case SessionItem.Request.Delete(var delete) -> points.delete(delete, responder);
            case SessionItem.Request.Transact(var transaction) -> transactions.transact(transaction, responder);
            case SessionItem.Request.Stat() -> statistics.stat(responder);
            case SessionItem.Request.Missing() -> throw TransactionDecoder.operationMissing();
        }
    }
}
