package dev.longboat.mesh;

import dev.longboat.api.internal.Rank;
import java.util.regex.Pattern;

/// Tells one site by which key another one signs. Its text is no secret. Immutable.
///
/// @param key a public key of Ed25519, in Base64 for URLs
public record Introduction(String site, String key) {
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9_-]{43}");

    /// @throws IllegalArgumentException when that is no name of a site, or no key
    public Introduction {
        Rank.checkSite(site);
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException("the key of a site has 43 letters, digits, hyphens and underscores");
        }
    }

    /// Reads what [#toString()] has written.
    ///
    /// @throws IllegalArgumentException when the text is something else
    public static Introduction parse(String text) {
        String[] parts = text.strip().split(":", -1);
        if (parts.length != 2) {
            throw new IllegalArgumentException("a site is introduced as NAME:KEY, which lbclient site invite prints");
        }
        return new Introduction(parts[0], parts[1]);
    }

    @Override
    public String toString() {
        return site + ":" + key;
    }
}
