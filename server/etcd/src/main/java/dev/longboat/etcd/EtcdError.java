package dev.longboat.etcd;

import dev.longboat.calls.Failure;
import dev.longboat.calls.RefusedException;
import io.grpc.Status;
import io.grpc.Status.Code;

/// The errors of etcd. Clients recognize them by their exact text. Immutable.
public enum EtcdError {
    KEY_NOT_PROVIDED(Code.INVALID_ARGUMENT, "key is not provided"),
    KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "key not found"),
    VALUE_PROVIDED(Code.INVALID_ARGUMENT, "value is provided"),
    LEASE_PROVIDED(Code.INVALID_ARGUMENT, "lease is provided"),
    TOO_MANY_OPERATIONS(Code.INVALID_ARGUMENT, "too many operations in txn request"),
    DUPLICATE_KEY(Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
    INVALID_SORT_OPTION(Code.INVALID_ARGUMENT, "invalid sort option"),
    REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "request is too large"),
    USER_NAME_EMPTY(Code.INVALID_ARGUMENT, "user name is empty"),
    ROLE_NAME_EMPTY(Code.INVALID_ARGUMENT, "role name is empty"),
    AUTHENTICATION_FAILED(Code.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
    PERMISSION_NOT_GIVEN(Code.INVALID_ARGUMENT, "permission not given"),
    INVALID_AUTH_MANAGEMENT(Code.INVALID_ARGUMENT, "invalid auth management"),
    COMPACTED(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
    LEASE_TTL_TOO_LARGE(Code.OUT_OF_RANGE, "too large lease TTL"),
    NO_SPACE(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
    TOO_MANY_REQUESTS(Code.RESOURCE_EXHAUSTED, "too many requests"),
    LEASE_NOT_FOUND(Code.NOT_FOUND, "requested lease not found"),
    MEMBER_NOT_FOUND(Code.NOT_FOUND, "member not found"),
    LEASE_EXISTS(Code.FAILED_PRECONDITION, "lease already exists"),
    MEMBER_NOT_LEARNER(Code.FAILED_PRECONDITION, "can only promote a learner member"),
    LEARNER_NOT_READY(Code.FAILED_PRECONDITION, "can only promote a learner member which is in sync with leader"),
    ROOT_USER_MISSING(Code.FAILED_PRECONDITION, "root user does not exist"),
    ROOT_ROLE_MISSING(Code.FAILED_PRECONDITION, "root user does not have root role"),
    USER_EXISTS(Code.FAILED_PRECONDITION, "user name already exists"),
    USER_NOT_FOUND(Code.FAILED_PRECONDITION, "user name not found"),
    ROLE_EXISTS(Code.FAILED_PRECONDITION, "role name already exists"),
    ROLE_NOT_FOUND(Code.FAILED_PRECONDITION, "role name not found"),
    ROLE_NOT_GRANTED(Code.FAILED_PRECONDITION, "role is not granted to the user"),
    PERMISSION_NOT_GRANTED(Code.FAILED_PRECONDITION, "permission is not granted to the role"),
    AUTH_NOT_ENABLED(Code.FAILED_PRECONDITION, "authentication is not enabled"),
    NOT_LEADER(Code.FAILED_PRECONDITION, "not leader"),
    BAD_LEADER_TRANSFEREE(Code.FAILED_PRECONDITION, "bad leader transferee"),
    PERMISSION_DENIED(Code.PERMISSION_DENIED, "permission denied"),
    INVALID_AUTH_TOKEN(Code.UNAUTHENTICATED, "invalid auth token"),
    NO_LEADER(Code.UNAVAILABLE, "no leader"),
    STOPPED(Code.UNAVAILABLE, "server stopped"),
    TIMED_OUT(Code.UNAVAILABLE, "request timed out"),
    CORRUPT(Code.DATA_LOSS, "corrupt cluster");

    private final Code code;
    private final String text;

    EtcdError(Code code, String text) {
        this.code = code;
        this.text = "etcdserver: " + text;
    }

    /// The whole text, as clients get it.
    public String text() {
        return text;
    }

    /// Returns the status with which a call ends.
    public Status status() {
        return code.toStatus().withDescription(text);
    }

    /// Returns a failure that reaches the client as this error.
    public Failure failure() {
        return EtcdFailures.verbatim(code, text);
    }

    /// Returns the exception that a handler throws to end its call with this error.
    public RefusedException refusal() {
        return new RefusedException(failure());
    }

    /// Ends the call with this error if a rule is broken.
    void throwIf(boolean isBroken) {
        if (isBroken) {
            throw refusal();
        }
    }
}
