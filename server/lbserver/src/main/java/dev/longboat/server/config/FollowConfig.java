package dev.longboat.server.config;

import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;

/// The etcd of which a server keeps a live copy. Immutable.
///
/// @param prefix that of the copied keys
/// @param directory has the three files after it, by one of the usual sets of names
/// @param writesBack whether administrators may write to etcd
/// @param isOpen whether the copy may be less protected than etcd
public record FollowConfig(
        EtcdUrl url,
        String prefix,
        Optional<Path> directory,
        Optional<Path> authority,
        Optional<Path> certificate,
        Optional<Path> key,
        Optional<Path> passwordFile,
        boolean writesBack,
        boolean isOpen) {
    /// Reads the settings, but no file.
    static Optional<FollowConfig> read(SettingValues values) {
        if (!values.has(Setting.FOLLOW)) {
            EnumSet.range(Setting.FOLLOW_PREFIX, Setting.FOLLOW_OPEN).stream()
                    .filter(setting -> setting != Setting.FOLLOW_PROTECT && values.has(setting))
                    .forEach(setting -> values.fault(setting, "needs --follow too"));
            return Optional.empty();
        } else if (values.has(Setting.SITE)) {
            values.fault(Setting.FOLLOW, "cannot be given at a site, whose keys other sites change");
        } else if (!values.flag(Setting.FOLLOW_PROTECT)) {
            values.fault(
                    Setting.FOLLOW_PROTECT,
                    "cannot be false: remove it. To write to the copied keys, run lbclient import --finish");
        }
        try {
            FollowConfig config = new FollowConfig(
                    EtcdUrl.parse(values.text(Setting.FOLLOW)),
                    values.has(Setting.FOLLOW_PREFIX) ? values.text(Setting.FOLLOW_PREFIX) : "",
                    values.file(Setting.FOLLOW_CERTS),
                    values.file(Setting.FOLLOW_CA),
                    values.file(Setting.FOLLOW_CERT),
                    values.file(Setting.FOLLOW_KEY),
                    values.file(Setting.FOLLOW_PASSWORD_FILE),
                    values.flag(Setting.FOLLOW_WRITE),
                    values.flag(Setting.FOLLOW_OPEN));
            config.check(values);
            return Optional.of(config);
        } catch (EtcdException e) {
            values.fault(Setting.FOLLOW, "is malformed: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void check(SettingValues values) {
        if (url.hasPassword()) {
            values.fault(Setting.FOLLOW, "has a password, which others can see; give --follow-password-file");
        } else if (url.user().isPresent() && passwordFile.isEmpty()) {
            values.fault(Setting.FOLLOW, "names a user, and so needs --follow-password-file too");
        } else if (url.user().isEmpty() && passwordFile.isPresent()) {
            values.fault(Setting.FOLLOW_PASSWORD_FILE, "needs a user: --follow etcd://USER@HOST");
        }
        if (directory.isPresent() && (authority.isPresent() || certificate.isPresent() || key.isPresent())) {
            values.fault(
                    Setting.FOLLOW_CERTS,
                    "names all files: leave it out, or --follow-ca, --follow-cert and --follow-key");
        } else if (key.isPresent() && certificate.isEmpty()) {
            values.fault(Setting.FOLLOW_KEY, "needs --follow-cert too");
        }
    }

    /// Whether etcd is shown a login or a certificate.
    public boolean hasCredentials() {
        return url.user().isPresent() || directory.isPresent() || certificate.isPresent();
    }

    public boolean usesTls() {
        return url.isSecure() || directory.isPresent() || authority.isPresent() || certificate.isPresent();
    }
}
