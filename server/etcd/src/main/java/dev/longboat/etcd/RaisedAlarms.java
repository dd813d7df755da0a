package dev.longboat.etcd;

import dev.longboat.access.Alarms;
import dev.longboat.etcdproto.AlarmMember;
import dev.longboat.etcdproto.AlarmType;
import dev.longboat.etcdproto.CompactionRequest;
import dev.longboat.etcdproto.DeleteRangeRequest;
import dev.longboat.etcdproto.LeaseRevokeRequest;
import dev.longboat.etcdproto.TxnRequest;
import java.util.stream.Stream;

/// The alarms that etcd's clients have raised, and what they forbid at this port. Each is stored
/// under the name `TYPE.MEMBER`. Holds no state.
public final class RaisedAlarms {
    private RaisedAlarms() {}

    static String name(AlarmMember alarm) {
        return alarm.getAlarm() + "." + Long.toHexString(alarm.getMemberID());
    }

    /// Returns those that this node knows. Never blocks.
    public static Stream<AlarmMember> of(Alarms alarms) {
        return alarms.raised().stream()
                .map(name -> name.split("\\.", 2))
                .map(parts -> AlarmMember.newBuilder()
                        .setAlarm(AlarmType.valueOf(parts[0]))
                        .setMemberID(Long.parseUnsignedLong(parts[1], 16))
                        .build());
    }

    /// Refuses a request other than a Range if an alarm forbids it.
    static void check(Alarms alarms, Object request) {
        if (alarms.raised().isEmpty()) {
            return;
        }
        EtcdError.CORRUPT.throwIf(of(alarms).anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT));
        EtcdError.NO_SPACE.throwIf(needsSpace(request));
    }

    private static boolean needsSpace(Object request) {
        return switch (request) {
            case DeleteRangeRequest _, LeaseRevokeRequest _, CompactionRequest _ -> false;
            case TxnRequest txn ->
                Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .anyMatch(step ->
                                step.hasRequestPut() || (step.hasRequestTxn() && needsSpace(step.getRequestTxn())));
            default -> true;
        };
    }
}
