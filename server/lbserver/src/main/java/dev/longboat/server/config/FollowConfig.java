package dev.longboat.server.config;

import dev.longboat.etcdproto.internal.connection.EtcdException;
import dev.longboat.etcdproto.internal.connection.EtcdUrl;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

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
    ///
    /// @param fault is told what is wrong with a setting
    static Optional<FollowConfig> read(
            Function<Setting, String> text,
            Function<Setting, Optional<Path>> file,
            Predicate<Setting> flag,
            BiConsumer<Setting, String> fault) {
        Predicate<Setting> isSet = setting -> !text.apply(setting).equals(setting.fallback());
        if (!isSet.test(Setting.FOLLOW)) {
            EnumSet.range(Setting.FOLLOW_PREFIX, Setting.FOLLOW_OPEN).stream()
                    .filter(setting -> setting != Setting.FOLLOW_PROTECT && isSet.test(setting))
                    .forEach(setting -> fault.accept(setting, "needs --follow too"));
            return Optional.empty();
        } else if (isSet.test(Setting.SITE)) {
            fault.accept(Setting.FOLLOW, "cannot be given at a site, whose keys other sites change");
        } else if (!flag.test(Setting.FOLLOW_PROTECT)) {
            fault.accept(
                    Setting.FOLLOW_PROTECT,
                    "cannot be false: remove it. To write to the copied keys, run lbclient import --finish");
        }
        try {
            FollowConfig config = new FollowConfig(
                    EtcdUrl.parse(text.apply(Setting.FOLLOW)),
                    isSet.test(Setting.FOLLOW_PREFIX) ? text.apply(Setting.FOLLOW_PREFIX) : "",
                    file.apply(Setting.FOLLOW_CERTS),
                    file.apply(Setting.FOLLOW_CA),
                    file.apply(Setting.FOLLOW_CERT),
                    file.apply(Setting.FOLLOW_KEY),
                    file.apply(Setting.FOLLOW_PASSWORD_FILE),
                    flag.test(Setting.FOLLOW_WRITE),
                    flag.test(Setting.FOLLOW_OPEN));
            config.check(fault);
            return Optional.of(config);
        } catch (EtcdException e) {
            fault.accept(Setting.FOLLOW, "is malformed: " + e.getMessage());
            return Optional.empty();
        }
    }

    private void check(BiConsumer<Setting, String> fault) {
        if (url.hasPassword()) {
            fault.accept(Setting.FOLLOW, "has a password, which others can see; give --follow-password-file");
        } else if (url.user().isPresent() && passwordFile.isEmpty()) {
            fault.accept(Setting.FOLLOW, "names a user, and so needs --follow-password-file too");
        } else if (url.user().isEmpty() && passwordFile.isPresent()) {
            fault.accept(Setting.FOLLOW_PASSWORD_FILE, "needs a user: --follow etcd://USER@HOST");
        }
        if (directory.isPresent() && (authority.isPresent() || certificate.isPresent() || key.isPresent())) {
            fault.accept(
                    Setting.FOLLOW_CERTS,
                    "names all files: leave it out, or --follow-ca, --follow-cert and --follow-key");
        } else if (key.isPresent() && certificate.isEmpty()) {
            fault.accept(Setting.FOLLOW_KEY, "needs --follow-cert too");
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
