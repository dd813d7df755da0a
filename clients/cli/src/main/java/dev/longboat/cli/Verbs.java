package dev.longboat.cli;

import dev.longboat.cli.help.HelpVerb;
import dev.longboat.cli.help.VerbGroup;
import dev.longboat.cli.language.Phrase;
import dev.longboat.cli.shell.ShellVerb;
import dev.longboat.cli.verbs.access.AuditVerb;
import dev.longboat.cli.verbs.access.AuthVerb;
import dev.longboat.cli.verbs.access.CertVerb;
import dev.longboat.cli.verbs.access.ContextVerb;
import dev.longboat.cli.verbs.access.LoginVerb;
import dev.longboat.cli.verbs.access.LogoutVerb;
import dev.longboat.cli.verbs.access.RoleVerb;
import dev.longboat.cli.verbs.access.TokenVerb;
import dev.longboat.cli.verbs.access.UserVerb;
import dev.longboat.cli.verbs.access.WhoamiVerb;
import dev.longboat.cli.verbs.admin.BackupKeyVerb;
import dev.longboat.cli.verbs.admin.BackupVerb;
import dev.longboat.cli.verbs.admin.BackupsVerb;
import dev.longboat.cli.verbs.admin.ClockVerb;
import dev.longboat.cli.verbs.admin.ClusterVerb;
import dev.longboat.cli.verbs.admin.HealthVerb;
import dev.longboat.cli.verbs.admin.PingVerb;
import dev.longboat.cli.verbs.admin.RestoreVerb;
import dev.longboat.cli.verbs.admin.ScrubVerb;
import dev.longboat.cli.verbs.admin.SiteVerb;
import dev.longboat.cli.verbs.admin.SlowVerb;
import dev.longboat.cli.verbs.admin.StatVerb;
import dev.longboat.cli.verbs.admin.TopVerb;
import dev.longboat.cli.verbs.admin.VacuumVerb;
import dev.longboat.cli.verbs.admin.VerifyVerb;
import dev.longboat.cli.verbs.history.DiffVerb;
import dev.longboat.cli.verbs.history.HistoryVerb;
import dev.longboat.cli.verbs.history.RevertVerb;
import dev.longboat.cli.verbs.history.TimelineVerb;
import dev.longboat.cli.verbs.history.UndoVerb;
import dev.longboat.cli.verbs.imports.ExportVerb;
import dev.longboat.cli.verbs.imports.ImportVerb;
import dev.longboat.cli.verbs.keys.DelVerb;
import dev.longboat.cli.verbs.keys.ExistsVerb;
import dev.longboat.cli.verbs.keys.GetPrefixVerb;
import dev.longboat.cli.verbs.keys.GetVerb;
import dev.longboat.cli.verbs.keys.IncrVerb;
import dev.longboat.cli.verbs.keys.KeysVerb;
import dev.longboat.cli.verbs.keys.RangeVerb;
import dev.longboat.cli.verbs.keys.SetVerb;
import dev.longboat.cli.verbs.keys.TreeVerb;
import dev.longboat.cli.verbs.keys.TxnVerb;
import dev.longboat.cli.verbs.keys.WatchVerb;
import dev.longboat.cli.verbs.kube.KubeVerb;
import dev.longboat.cli.verbs.leases.LeaseVerb;
import dev.longboat.cli.verbs.leases.LockVerb;
import dev.longboat.cli.verbs.leases.TtlVerb;
import dev.longboat.cli.verbs.queues.QueueVerb;
import dev.longboat.cli.verbs.retention.EraseVerb;
import dev.longboat.cli.verbs.retention.HorizonVerb;
import dev.longboat.cli.verbs.retention.PurgeVerb;
import dev.longboat.cli.verbs.retention.RetentionVerb;
import dev.longboat.cli.verbs.retention.TrimVerb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The verbs of `lbclient`, grouped by task. The parser knows only the verbs of these groups, so
/// the help cannot miss one. Immutable.
public final class Verbs {
    /// The groups in the order of the help, with the common tasks first.
    public static final List<VerbGroup> GROUPS = List.of(
            new VerbGroup(
                    Phrase.of("Read and write keys"),
                    List.of(
                            SetVerb.class,
                            GetVerb.class,
                            DelVerb.class,
                            KeysVerb.class,
                            GetPrefixVerb.class,
                            RangeVerb.class,
                            TreeVerb.class,
                            ExistsVerb.class,
                            IncrVerb.class,
                            TxnVerb.class,
                            WatchVerb.class)),
            new VerbGroup(
                    Phrase.of("Look back and undo"),
                    List.of(
                            HistoryVerb.class,
                            DiffVerb.class,
                            TimelineVerb.class,
                            RevertVerb.class,
                            UndoVerb.class,
                            KubeVerb.class)),
            new VerbGroup(Phrase.of("Import and export"), List.of(ImportVerb.class, ExportVerb.class)),
            new VerbGroup(Phrase.of("Expire and lock keys"), List.of(TtlVerb.class, LeaseVerb.class, LockVerb.class)),
            new VerbGroup(Phrase.of("Look after work queues"), List.of(QueueVerb.class)),
            new VerbGroup(
                    Phrase.of("Operate servers, clusters and sites"),
                    List.of(
                            PingVerb.class,
                            HealthVerb.class,
                            StatVerb.class,
                            TopVerb.class,
                            SlowVerb.class,
                            ClusterVerb.class,
                            SiteVerb.class,
                            ClockVerb.class)),
            new VerbGroup(
                    Phrase.of("Back up, restore and find damage"),
                    List.of(
                            BackupVerb.class,
                            BackupsVerb.class,
                            BackupKeyVerb.class,
                            RestoreVerb.class,
                            VerifyVerb.class,
                            ScrubVerb.class)),
            new VerbGroup(
                    Phrase.of("Log in and manage users"),
                    List.of(
                            LoginVerb.class,
                            LogoutVerb.class,
                            WhoamiVerb.class,
                            ContextVerb.class,
                            CertVerb.class,
                            UserVerb.class,
                            RoleVerb.class,
                            TokenVerb.class,
                            AuthVerb.class,
                            AuditVerb.class)),
            new VerbGroup(
                    Phrase.of("Remove history permanently"),
                    List.of(
                            EraseVerb.class,
                            TrimVerb.class,
                            PurgeVerb.class,
                            HorizonVerb.class,
                            RetentionVerb.class,
                            VacuumVerb.class)),
            new VerbGroup(
                    Phrase.of("Use this program"),
                    List.of(ShellVerb.class, CompletionVerb.class, VersionVerb.class, HelpVerb.class)));

    /// The verbs by their names and aliases. Reading these from the annotations would be slow.
    private static final Map<String, Class<?>> NAMED = byNames();

    private Verbs() {}

    private static Map<String, Class<?>> byNames() {
        Map<String, Class<?>> named = new HashMap<>(Map.of(
                "put",
                SetVerb.class,
                "delete",
                DelVerb.class,
                "rm",
                DelVerb.class,
                "ls",
                KeysVerb.class,
                "list",
                KeysVerb.class,
                "status",
                StatVerb.class,
                "backup-key",
                BackupKeyVerb.class));
        for (Class<?> verb : all()) {
            named.put(nameOf(verb), verb);
        }
        return named;
    }

    /// Returns the verb that a word names, in any case.
    static Optional<Class<?>> named(String word) {
        return Optional.ofNullable(NAMED.get(word.toLowerCase(Locale.ROOT)));
    }

    /// The name of a verb comes from its class: `get` is `GetVerb`.
    static String nameOf(Class<?> verb) {
        String name = verb.getName();
        return name.substring(name.lastIndexOf('.') + 1, name.length() - "Verb".length())
                .toLowerCase(Locale.ROOT);
    }

    static List<Class<?>> all() {
        List<Class<?>> all = new ArrayList<>();
        for (VerbGroup group : GROUPS) {
            all.addAll(group.verbs());
        }
        return List.copyOf(all);
    }
}
