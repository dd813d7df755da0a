package dev.longboat.access;

import java.util.function.BooleanSupplier;

/// The user that a verified certificate names. Safe for concurrent use.
///
/// @param madeMillis when the certificate was made, in milliseconds since 1970
/// @param endMillis until when it is good. A connection can last longer than that
/// @param isIssuerDropped tells whether its CA has been replaced since it was verified
public record CertifiedUser(String name, long madeMillis, long endMillis, BooleanSupplier isIssuerDropped) {
    /// Stands for a certificate whose CA stays.
    public CertifiedUser(String name, long madeMillis, long endMillis) {
        this(name, madeMillis, endMillis, () -> false);
    }

    /// Stands for a certificate that does not expire.
    public CertifiedUser(String name, long madeMillis) {
        this(name, madeMillis, Long.MAX_VALUE);
    }
}
