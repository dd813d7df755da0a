package dev.longboat.server.config;

import static dev.longboat.server.config.SettingValues.OFF;

import dev.longboat.api.Retention;
import dev.longboat.certs.Authority;
import dev.longboat.classic.BasicService;
import dev.longboat.etcd.EtcdOptions;
import dev.longboat.server.config.ServerConfig.EtcdConfig;
import dev.longboat.server.config.ServerConfig.TlsFiles;
import dev.longboat.text.Sizes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Works out a configuration from everything that was given. A setting takes its value from the
/// first of these that has one: the command line, the environment, the file, the default. Confined
/// to one thread.
public final class ConfigReading {
    private static final String AUTO = "auto";

    /// Leaves a setting of the store as the store has it.
    private static final String AS_IS = "as-is";

    private static final List<Setting> OF_A_NODE =
            List.of(Setting.NODE, Setting.CLUSTER, Setting.JOIN, Setting.TICKET, Setting.FRONT);
    private static final long MIB = 1L << 20;
    private static final long BALLAST_BYTES_MAX = 64L << 30;
    private static final long BLOCK_BYTES = 4096;

    private final Map<Setting, Given> given;
    private final Machine machine;
    private final SettingValues values;

    private ConfigReading(Map<Setting, Given> given, Machine machine, List<String> faults) {
        this.given = new HashMap<>(given);
        this.machine = machine;
        this.values = new SettingValues(this.given, (setting, what) -> {
            Given value = this.given.get(setting);
            faults.add((value == null ? setting.option() : value.name(setting)) + " " + what);
        });
    }

    /// Returns the value that counts for each setting that was given anywhere.
    ///
    /// @param file the configuration file that the command line names; empty for none
    /// @param misread what is wrong with the command line, to be told with all other faults
    public static Settings settings(
            Map<Setting, Given> options, Map<String, String> environment, Optional<String> file, List<String> misread) {
        List<String> faults = new ArrayList<>(misread);
        List<String> warnings = new ArrayList<>();
        Map<Setting, Given> variables = Environment.read(environment, faults, warnings);
        if (file.filter(String::isEmpty).isPresent()) {
            faults.add(ServerCommand.CONFIG_OPTION + ": the name of the file is empty");
        }
        String path = file.orElse(environment.getOrDefault(Environment.CONFIG_VARIABLE, ""));
        Map<Setting, Given> all = new EnumMap<>(Setting.class);
        Spelling spelling = new Spelling(environment, faults, warnings);
        if (!path.isEmpty()) {
            all.putAll(ConfigFile.read(Path.of(spelling.path("the configuration file", path)), faults));
        }
        all.putAll(variables);
        all.putAll(options);
        all.replaceAll(spelling::of);
        warnOfTinyQuota(all.get(Setting.QUOTA), warnings);
        return new Settings(all, faults, warnings);
    }

    /// A quota below a mebibyte is valid, but more often a size whose unit was forgotten.
    private static void warnOfTinyQuota(@Nullable Given quota, List<String> warnings) {
        long bytes = quota == null ? 0 : Sizes.parse(quota.text()).orElse(0);
        if (bytes > 0 && bytes < MIB) {
            warnings.add("the quota is only " + bytes + " bytes, which a store fills at once; a size may have a unit,"
                    + " such as 500MiB");
        }
    }

    /// Returns the checked configuration.
    ///
    /// @throws ConfigException with every fault, in names and in values
    public static ServerConfig config(Settings settings, Machine machine) throws ConfigException {
        List<String> faults = new ArrayList<>(settings.faults());
        ServerConfig config = new ConfigReading(settings.given(), machine, faults).config();
        if (!faults.isEmpty()) {
            throw new ConfigException(faults);
        }
        return config;
    }

    private ServerConfig config() {
        long network = machine.networkBytesMax();
        long heap = machine.heapBytesMax();
        int largeAnswerBytesMax =
                Math.clamp(network / 4, BasicService.COMMON_ANSWER_BYTES_MAX, BasicService.ANSWER_BYTES_MAX);
        Optional<NodeConfig> node = node();
        Path data = values.path(Setting.DATA, "directory");

        return new ServerConfig(
                ports(),
                addresses(),
                publicNames(),
                httpPort(),
                data,
                values.flag(Setting.ACCEPT_SHORT_JOURNAL),
                node,
                new SiteReading(values, values.text(Setting.INSECURE).equalsIgnoreCase("true")).site(),
                size(Setting.MEMORY, Math.clamp(heap / 2, 16 * MIB, 1024 * MIB), 8 * MIB),
                retention(),
                TrimConfig.read(values),
                compression(),
                values.flag(Setting.SECURE)
                        || (node.isPresent() && node.get().entrance().isSecure() && !hasOwnCertificate()),
                values.file(Setting.ROOT_PASSWORD_FILE),
                tls(),
                values.flag(Setting.INSECURE),
                ServerConfig.LogFormat.valueOf(
                        values.word(Setting.LOG_FORMAT, List.of("text", "json")).toUpperCase(Locale.ROOT)),
                values.word(Setting.LOG_LEVEL, List.of("error", "warn", "info", "debug", "trace")),
                (int) numberOrAuto(Setting.READERS, machine.readers(), 1, 256),
                machine.readersThatFit(),
                size(Setting.CALL_BUDGET, callBudgetBytes(network, heap), 16 * MIB),
                (int) number(Setting.PATIENCE_SECONDS, 5, 86_400),
                (int) numberOrAuto(Setting.CONNECTIONS_MAX, machine.connectionsMax(), 1, 1_000_000),
                largeAnswerBytesMax,
                (int) number(Setting.STREAMS_MAX, 1, 100_000),
                size(Setting.SCRUB_RATE, 8 * MIB, 1),
                (int) number(Setting.SCRUB_HOURS, 0, 8760),
                BackupConfig.read(values),
                ballast(),
                diskSize(Setting.QUOTA),
                leasesMax(),
                machine.leasesHeldMax(),
                (int) number(Setting.DRAIN_SECONDS, 0, 3600),
                etcd(),
                FollowConfig.read(values),
                textPort(),
                (int) number(Setting.TEXT_IDLE_SECONDS, 0, 86_400),
                given);
    }

    /// Returns the budget of calls if no size is named. The collector gives a long array whole
    /// regions, which can be twice its length. Even then 128 MiB of the heap must be left. The
    /// least budget lets a connection send the longest request.
    private static long callBudgetBytes(long network, long heap) {
        long bytes = Math.min(Math.min(network, heap) / 8 * 3, (heap - 128 * MIB) / 2);
        return Math.clamp(bytes, 48 * MIB, 1024 * MIB);
    }

    /// Reads the settings of a node, and gives it a directory of its own unless one is named.
    private Optional<NodeConfig> node() {
        if (Collections.disjoint(given.keySet(), OF_A_NODE)
                && Collections.disjoint(given.keySet(), NodeReading.OF_ANY_NODE)) {
            return Optional.empty();
        }
        boolean isEncrypted = values.text(Setting.SECURE).equalsIgnoreCase("true") || hasOwnCertificate();
        Optional<NodeConfig> node = new NodeReading(values, isEncrypted, values.flag(Setting.FRONT)).node();
        node.ifPresent(it -> given.putIfAbsent(
                Setting.DATA,
                new Given(Setting.DATA.fallback() + "/" + it.entrance().name(), Setting.NODE.option())));
        return node;
    }

    private boolean hasOwnCertificate() {
        return values.has(Setting.TLS_CERT);
    }

    private List<Integer> ports() {
        List<Integer> ports = Arrays.stream(values.text(Setting.PORT).split(",", -1))
                .map(port -> port(Setting.PORT, port.strip(), ""))
                .toList();
        List<Integer> chosen = ports.stream().filter(port -> port != 0).toList();
        if (chosen.stream().distinct().count() < chosen.size()) {
            values.fault(Setting.PORT, "names a port twice");
        }
        return ports;
    }

    /// The settings of the etcd API are checked even while it is off.
    private Optional<EtcdConfig> etcd() {
        EtcdReading reading = new EtcdReading(values);
        Optional<String> url = reading.url();
        EtcdOptions options = reading.options().withTxnOperationsMax((int) number(Setting.ETCD_TXN_MAX, 1, 10_000));
        return Optional.of(values.text(Setting.ETCD_PORT))
                .filter(text -> !text.equals(OFF))
                .map(text -> new EtcdConfig(port(Setting.ETCD_PORT, text, " or off"), url, options));
    }

    private OptionalInt textPort() {
        return values.text(Setting.TEXT_PORT).equals(OFF)
                ? OptionalInt.empty()
                : OptionalInt.of(port(Setting.TEXT_PORT, values.text(Setting.TEXT_PORT), " or off"));
    }

    private OptionalInt httpPort() {
        return switch (values.text(Setting.HTTP_PORT)) {
            case OFF -> OptionalInt.empty();
            case AUTO -> OptionalInt.of(ServerConfig.USUAL_HTTP_PORT);
            default -> OptionalInt.of(port(Setting.HTTP_PORT, values.text(Setting.HTTP_PORT), " or off or auto"));
        };
    }

    private int port(Setting setting, String text, String orKeywords) {
        return (int) number(setting, text, 0, 65_535, orKeywords);
    }

    private List<String> addresses() {
        List<String> addresses = Arrays.stream(values.text(Setting.LISTEN).split(",", -1))
                .map(String::strip)
                .filter(address -> !address.isEmpty())
                .toList();
        if (addresses.isEmpty()) {
            values.fault(Setting.LISTEN, "needs at least one address");
        }
        return addresses;
    }

    private List<String> publicNames() {
        if (values.text(Setting.PUBLIC_NAME).equals(OFF)) {
            return List.of();
        }
        List<String> names = Arrays.stream(values.text(Setting.PUBLIC_NAME).split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .toList();
        names.stream()
                .filter(name -> !Authority.isHost(name))
                .forEach(name -> values.fault(
                        Setting.PUBLIC_NAME,
                        "has \"" + name
                                + "\", not a name or an address such as db.example.org, without scheme and port"));
        return names;
    }

    private Optional<Retention> retention() {
        String text = values.text(Setting.RETENTION);
        if (text.equals(AS_IS)) {
            return Optional.empty();
        }
        Optional<Retention> retention = RetentionText.parse(text);
        if (retention.isEmpty()) {
            values.wrong(Setting.RETENTION, RetentionText.fault(text));
        } else if (retention.get() instanceof Retention.Versions
                && !values.text(Setting.ETCD_PORT).equals(OFF)) {
            values.wrong(Setting.RETENTION, "so watches of --etcd-port would skip versions; give all or an age");
        }
        return retention;
    }

    private Optional<String> compression() {
        return Optional.of(values.word(Setting.COMPRESSION, List.of(AS_IS, ServerConfig.NO_COMPRESSION, "lz4", "zstd")))
                .filter(name -> !name.equals(AS_IS));
    }

    private OptionalInt leasesMax() {
        return values.text(Setting.LEASES).equals(AS_IS)
                ? OptionalInt.empty()
                : OptionalInt.of((int) number(Setting.LEASES, 0, 100_000_000));
    }

    private Optional<TlsFiles> tls() {
        Optional<Path> certificate = values.file(Setting.TLS_CERT);
        Optional<Path> key = values.file(Setting.TLS_KEY);
        Optional<Path> clientAuthority = values.file(Setting.TLS_CLIENT_CA);
        boolean admitsAll = values.flag(Setting.TLS_CLIENT_CERT_AUTH);
        boolean isRequired = values.flag(Setting.TLS_REQUIRE_CLIENT_CERT) || admitsAll;
        if (values.flag(Setting.SECURE)
                && (certificate.isPresent() || key.isPresent() || clientAuthority.isPresent())) {
            values.fault(Setting.SECURE, "makes its own certificates: leave it out, or all settings of --tls");
        } else if (certificate.isPresent() || key.isPresent()) {
            boolean _ = values.hasBoth(Setting.TLS_CERT, Setting.TLS_KEY);
        } else if (clientAuthority.isPresent()) {
            values.fault(Setting.TLS_CLIENT_CA, "needs --tls-cert and --tls-key too");
        }
        if (isRequired && clientAuthority.isEmpty()) {
            values.fault(
                    admitsAll ? Setting.TLS_CLIENT_CERT_AUTH : Setting.TLS_REQUIRE_CLIENT_CERT,
                    "needs --tls-client-ca too");
        }
        return certificate.isPresent() && key.isPresent()
                ? Optional.of(new TlsFiles(certificate.get(), key.get(), clientAuthority, isRequired, true))
                : Optional.empty();
    }

    private long number(Setting setting, long least, long most) {
        return number(setting, values.text(setting), least, most, "");
    }

    /// @param orKeywords the end of the fault, which names what else the setting takes
    private long number(Setting setting, String text, long least, long most, String orKeywords) {
        try {
            long number = Long.parseLong(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException _) {
            // The fault is reported below.
        }
        values.fault(setting, "is \"" + text + "\", not a number from " + least + " to " + most + orKeywords);
        return least;
    }

    private long numberOrAuto(Setting setting, long auto, long least, long most) {
        return values.text(setting).equals(AUTO) ? auto : number(setting, least, most);
    }

    private long size(Setting setting, long auto, long least) {
        String text = values.text(setting);
        if (text.equals(AUTO)) {
            return auto;
        }
        OptionalLong size = Sizes.parse(text);
        if (size.isEmpty()) {
            values.wrong(setting, "not a size such as 512MiB");
        } else if (size.getAsLong() < least) {
            values.fault(setting, "is " + text + ", at least " + Sizes.format(least) + " is needed");
        } else if (size.getAsLong() > Machine.memoryBytes()) {
            values.fault(setting, "is " + text + ", the machine has " + (Machine.memoryBytes() >> 20) + "MiB");
        }
        return size.orElse(least);
    }

    private long ballast() {
        if (values.text(Setting.BALLAST).equals(AUTO)) {
            return ServerConfig.BALLAST_THAT_SUITS_THE_DISK;
        }
        long bytes = diskSize(Setting.BALLAST);
        if (bytes > BALLAST_BYTES_MAX) {
            values.fault(
                    Setting.BALLAST,
                    "is " + values.text(Setting.BALLAST) + ", at most " + Sizes.format(BALLAST_BYTES_MAX) + " is kept");
        }
        return bytes & -BLOCK_BYTES;
    }

    private long diskSize(Setting setting) {
        OptionalLong size = Sizes.parse(values.text(setting));
        if (size.isEmpty()) {
            values.wrong(setting, "not a size such as 64MiB");
        }
        return size.orElse(0);
    }
}
