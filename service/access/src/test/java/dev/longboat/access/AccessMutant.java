package dev.longboat.access;

import dev.longboat.api.KeyRange;
import dev.longboat.testkit.MutantLoader;
import dev.longboat.testkit.Mutation;
import java.util.Set;

/// Mistakes that let somebody do too much, each with the proof that must find it. Immutable.
enum AccessMutant {
    EXPIRED_TOKEN_IS_ACCEPTED(
            AccessProof.TOKENS, Mutation.dropped("access.StoredToken", "isExpired", "Token.expiresMillis")),
    REVOKED_TOKEN_IS_REMEMBERED(AccessProof.TOKENS, Mutation.dropped("access.Register", "remove", "Map.remove")),
    ANYBODY_CHANGES_USERS(AccessProof.ADMINS, Mutation.dropped("access.Access", "putUser", "Access.requireOwnOrAdmin")),
    ENDED_CERTIFICATE_IS_ACCEPTED(
            AccessProof.CERTIFIED, Mutation.notLookedAt("access.LastKnown", "by", "People.accepts")),
    GUESSING_IS_NOT_SLOWED_DOWN(
            AccessProof.LOGINS, Mutation.dropped("access.PasswordChecks", "check", "Attempts.begin")),
    RANGE_IS_TAKEN_AS_A_PREFIX(
            AccessProof.RANGES, Mutation.replaced("access.Rights$Ranges", "of", "KeyRange.storedTo")),
    END_OF_A_RANGE_IS_NOT_COMPARED(
            AccessProof.RANGES, Mutation.dropped("access.Rights$Ranges", "contain", "Arrays.compareUnsigned")),
    SNAPSHOT_IS_NOT_CHECKED(
            AccessProof.MATRIX, Mutation.dropped("access.GuardedSnapshot", "checked", "GuardedStore.require")),
    WATCH_IS_NOT_CHECKED(AccessProof.MATRIX, Mutation.dropped("access.GuardedStore", "watch", "GuardedStore.require")),
    BACKUP_IS_NOT_CHECKED(
            AccessProof.MATRIX, Mutation.dropped("access.GuardedStore", "image", "GuardedStore.requireOnAll")),
    FOREIGN_LEASE_IS_NOT_NOTICED(AccessProof.MATRIX, Mutation.dropped("access.Needs", "of", "Needs$Sink.revocation"));

    private final AccessProof proof;
    private final Mutation mutation;

    AccessMutant(AccessProof proof, Mutation mutation) {
        this.proof = proof;
        this.mutation = mutation;
    }

    /// Returns the proof that must fail.
    AccessProof proof() {
        return proof;
    }

    /// Runs the proof on code that has this mistake.
    void prove() throws ReflectiveOperationException {
        loader(mutation).task(proof).run();
    }

    /// Returns a loader of this room, with these mistakes in it.
    static MutantLoader loader(Mutation... mutations) {
        return new MutantLoader(Set.of("access"), AccessMutant.class, mutations);
    }

    /// Returns a wrong end for a mutant: as though the first key of the range were a prefix.
    static byte[] storedTo(KeyRange keys) {
        return KeyRange.prefix(keys.first()).storedTo();
    }
}
