package dev.longboat.etcdproto.internal.connection;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The address of an etcd. Immutable.
///
/// @param members each as `HOST:PORT`
/// @param isSecure whether it asks for TLS
public record EtcdUrl(List<String> members, Optional<String> user, boolean isSecure) {
    private static final int PORT = 2379;
    private static final int PORT_MAX = 65_535;
    private static final Pattern URL = Pattern.compile("etcd(?<secure>s?)://(?:(?<user>.+)@)?(?<members>[^/]+)/?");
    private static final Pattern MEMBER = Pattern.compile(
            "(?:\\[(?<address>[0-9A-Fa-f:.]+)]|(?<host>[A-Za-z0-9][A-Za-z0-9._-]*))(?::(?<port>\\d{1,5}))?");

    /// Reads a URL, or throws an [EtcdException] that does not repeat it.
    public static EtcdUrl parse(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            throw malformed();
        }
        List<String> members = Stream.of(url.group("members").split(",", -1))
                .map(EtcdUrl::member)
                .toList();
        return new EtcdUrl(
                members,
                Optional.ofNullable(url.group("user")),
                !url.group("secure").isEmpty());
    }

    private static String member(String text) {
        Matcher member = MEMBER.matcher(text);
        int port = !member.matches() ? 0 : member.group("port") == null ? PORT : Integer.parseInt(member.group("port"));
        if (port < 1 || port > PORT_MAX) {
            throw malformed();
        }
        String host = member.group("host") == null ? member.group("address") : member.group("host");
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    private static EtcdException malformed() {
        return new EtcdException(
                EtcdException.Kind.USAGE,
                Sentence.of("an etcd is written as etcd://[USER@]HOST[:PORT][,HOST[:PORT]...]"));
    }

    /// Returns it as [#parse] reads it.
    public String text() {
        return (isSecure ? "etcds://" : "etcd://")
                + user.map(name -> name + "@").orElse("")
                + String.join(",", members);
    }

    /// Whether somebody has written a password into it, where others can see it.
    public boolean hasPassword() {
        return user.filter(name -> name.contains(":")).isPresent();
    }
}
