# What scripts/release/record-release plays: a function record_NAME for each RECORDING that it takes.
# That script reads this file, and has the variables and the common steps.
#
# What each NAME.zip holds:
#   clean                 a store after a normal stop: tables, a journal tail, large values, leases, a trim, a purge and
#                         a horizon
#   killed                the same store with more writes, after SIGKILL. From 1.3.0 on, its file END proves them
#   clock                 a store whose clock was a month ahead, and was corrected (feature 0x8000)
#   lz4, zstd             the same writes with compression, after SIGKILL
#   backup-full, backup-incremental  a backup, and the same one brought up to date
#   restored              a store that was restored from that backup, and written to
#   repository            the directory of --backup-to with several backups, and the store that took them. From 1.1.0
#                         on, its indexes have format 2
#   repository-encrypted  the same with encryption, and with the key file, which was rotated between two backups
#   repository-successor  the same after a restored store has replaced the store original, and has stopped without a
#                         write. In 1.5.0, the newest index has a note that says so
#   archive               a backup in one file, from etcdctl snapshot save
#   etcd                  a store with the features 0x10 and 0x20, after SIGKILL: an import from etcd, compactions, a
#                         user who is not enforced, and a role that may only write
#   secure                a store with TLS, users, roles and a token. Its keys and passwords protect nothing
#   cluster               the three nodes of a cluster, after SIGKILL
#   cluster-founded       the same for a cluster that was founded from a store (feature 0x40)
#   cluster-backups       the same for a cluster with its scheduled backups and a large commit (the announced features
#                         0x100 and 0x800)
#   cluster-options       the same for a cluster whose nodes have noted --retention 3650d in their files OPTIONS
#   cluster-damaged       the same after damage. n1 has repaired itself by a checked snapshot (0x1000), and n3 has a bad
#                         manifest and NODE of format 3
#   site                  a site that knows another one, and has a conflict with it. From 1.2.0 on, it has the feature
#                         0x4000 and terms of level 2
#   site-hub, site-shop   either end of a confined link, with a put that has lost to a trimmed key
#   salvaged              a site with users, which lbserver recover has put in quarantine (feature 0x20000)
#   diverged              three nodes, of which n3 has writes that the leader lacks, and the file DIVERGED
#   queue                 a work queue with a job in each state, after SIGKILL
#   paused                a work queue whose only job has failed in startWorkers and waits for 30 days, after SIGKILL
#   retention             a store with rules for prefixes (feature 0x40000), after SIGKILL. session/ has a horizon in
#                         the manifest, and the rule of mail/ is only in the journal
#   known-damage          a store whose file DAMAGE names a segment with a damaged value
#   live-copy             a store of --follow with a gap, after SIGKILL, and the store source whose etcd API it has
#                         followed. From 1.5.0 on, the copy has the records of outages and of a lease
#   embedded-…            small stores written through the Java API with small files. mixed and moved-values come from
#                         random histories with erases, compactions and compression. purged has a purge that no
#                         compaction has carried out. horizon has versions that were replaced below, at and above the
#                         horizon. partitions has a table with several index partitions, and a journal tail of 9 MB. The
#                         others are from the release's own test data, with its earlier manifest and a torn tail

record_single() {
    write_store
    stop
    keep_store clean
    start data "$port"
    run <<<"set kept 'before the kill'"
    note_moment
    run <<<"set large --file large"
    stop KILL
    keep_store killed
}

# One run has a clock that is a month ahead. Its correction reaches a table.
record_clock() {
    start data "$port"
    first_writes
    stop
    # The program faketime would not pass signals on, so its library is loaded directly.
    LD_PRELOAD=$(faketime -m now printenv LD_PRELOAD) FAKETIME=+30d FAKETIME_DONT_FAKE_MONOTONIC=1 \
        FAKETIME_FORCE_MONOTONIC_FIX=0 start data "$port"
    run <<<"set short 'a month ahead'"
    stop
    start data "$port"
    client clock correct >/dev/null
    second_writes
    stop
    start data "$port"
    last_writes
    stop KILL
    keep_store clock
}

record_compressed() {
    for compression in lz4 zstd; do
        revisions=() instants=()
        write_store --compression $compression
        stop KILL
        keep_store $compression
        rm -r data
    done
}

record_backups() {
    start data "$port"
    first_writes
    client backup --to backup >/dev/null
    stop
    keep_backup backup-full
    start data "$port" --compression lz4
    second_writes
    last_writes
    client backup --to backup --incremental >/dev/null
    stop
    keep_backup backup-incremental
    rm -r data
    client restore --from backup --data data --revision-bump 1000 >/dev/null
    start data "$port"
    run <<<"set kept 'after the restore'"
    note_moment
    stop
    keep_store restored
}

has_backup_of_newest_revision() {
    [ "$(client -o json verify --backup backup "${backup_key[@]}" | jq .revision)" = "$(client -o json stat | jq .revision)" ]
}

# Releases before 2.0.0 lack this step.
init_backups() { "$release/bin/lbserver" init-backups --backup-to backup >/dev/null 2>&1 || true; }

# Lets the stopped store take a scheduled backup.
take_scheduled_backup() {
    init_backups
    start data "$port" --backup-to backup --backup-every 5s "${backup_key[@]}"
    await has_backup_of_newest_revision
    stop
}

record_repository() {
    start data "$port"
    first_writes
    stop
    take_scheduled_backup
    start data "$port"
    second_writes
    last_writes
    stop
    take_scheduled_backup
    keep_backup repository data
}

# The newest backup has pieces under both keys of the file.
record_encrypted() {
    local backup_key=(--backup-key-file backup.key)
    client backup-key backup.key >/dev/null
    start data "$port"
    first_writes
    stop
    take_scheduled_backup
    client backup-key backup.key --rotate >/dev/null
    start data "$port"
    second_writes
    last_writes
    stop
    take_scheduled_backup
    keep_backup repository-encrypted data backup.key
}

record_successor() {
    start data "$port"
    first_writes
    stop
    take_scheduled_backup
    start data "$port"
    second_writes
    last_writes
    stop
    take_scheduled_backup
    mv data original
    client restore --from backup --data data --revision-bump 1000 >/dev/null
    take_scheduled_backup
    keep_backup repository-successor data original
}

etcd_client() { "$("$scripts/etcd-tool" etcd)/etcdctl" --endpoints "localhost:$((port + 2))" --command-timeout 60s "$@" >/dev/null; }

record_archive() {
    write_store --etcd-port $((port + 2))
    etcd_client snapshot save backup
    stop
    keep_backup archive
}

# The import moves the revision ahead. One compaction reaches the manifest, and one only the journal.
record_etcd() {
    start source $((port + 1)) --etcd-port $((port + 3))
    LB_ENDPOINT=localhost:$((port + 1)) client set imported yes >/dev/null
    start data "$port" --etcd-port $((port + 2)) --etcd-history 3650d
    client import "etcd://localhost:$((port + 3))" >/dev/null
    etcd_client role add sender
    etcd_client role grant-permission sender write inbox/ --prefix
    etcd_client user add ada --no-password
    etcd_client user grant-role ada sender
    first_writes
    etcd_client compact "${revisions[0]}"
    second_writes
    stop
    start data "$port" --etcd-port $((port + 2))
    etcd_client compact "${revisions[1]}"
    etcd_client put compacted-at "${revisions[1]}"
    last_writes "${revisions[0]}"
    stop KILL
    pack etcd data
    start data "$port" --etcd-port $((port + 2))
    { store_questions; printf '%s\n' 'history imported' 'get compacted-at' 'user list' 'role list'; } | ask >etcd.txt
    stop
    keep etcd
}

record_secure() {
    start data "$port" --secure
    mkdir secrets
    mv data/root-password secrets/root.password
    echo 'a password of ada' >secrets/ada.password
    export LONGBOAT_CA=$work/data/tls/authority.crt
    await client login root --password-file secrets/root.password
    run <<END
role set shop --write prefix:shop/ --read prefix:prices/
user add ada --roles shop --password-file secrets/ada.password
user add web --roles shop --no-password
set prices/fig 3
END
    client token add web --note 'the web shop' --ttl 36500d >secrets/web.token
    LONGBOAT_TOKEN=$(cat secrets/web.token) client set shop/cart figs >/dev/null
    first_writes
    stop
    pack secure data secrets
    start data "$port" --secure
    { store_questions; printf '%s\n' 'history shop/cart' 'user list' 'role list' 'token list web'; } | ask >secure.txt
    stop
    unset LONGBOAT_CA
    rm -r config
    keep secure
}

# launch_node NUMBER [OPTION...]
launch_node() {
    local node=$1 nodes=n1=127.0.0.1:$((port + 4)),n2=127.0.0.1:$((port + 5)),n3=127.0.0.1:$((port + 6))
    shift
    launch "n$node" $((port + node - 1)) --node "n$node" --cluster "$nodes" "${node_options[@]}" "$@"
}

# start_cluster [OPTION...]: the options are for the first node.
start_cluster() {
    launch_node 1 "$@"
    launch_node 2
    launch_node 3
    await client cluster status
}

# keep_cluster NAME [DIRECTORY...]: kills the nodes, records their directories, and reads them back.
keep_cluster() {
    stop KILL
    pack "$@" n1 n2 n3
    start_cluster
    store_questions | ask >"$1.txt"
    stop
    keep "$1"
}

record_cluster() {
    local -x LB_ENDPOINT=localhost:$port,localhost:$((port + 1)),localhost:$((port + 2))
    start_cluster
    first_writes
    second_writes
    stop
    start_cluster
    last_writes
    keep_cluster cluster
}

record_founded() {
    start data "$port"
    first_writes
    second_writes
    stop
    local -x LB_ENDPOINT=localhost:$port,localhost:$((port + 1)),localhost:$((port + 2))
    start_cluster --found-from data
    await bash -c "'$release/bin/lbclient' cluster status | grep 'One more node may fail'"
    last_writes
    keep_cluster cluster-founded
}

# Uses the features that are only announced: backup indexes of format 2, and a large commit.
record_announced() {
    local -x LB_ENDPOINT=localhost:$port,localhost:$((port + 1)),localhost:$((port + 2))
    local node_options=(--backup-to backup --backup-every 5s)
    init_backups
    start_cluster
    first_writes
    second_writes
    printf 'KEY%s=x\n' {1..200} >many.env
    echo KEY1=replaced >one.env
    run <<<$'import many.env --prefix app/\nimport one.env --prefix app/ --replace'
    last_writes
    await has_backup_of_newest_revision
    keep_cluster cluster-backups backup
}

record_options() {
    local -x LB_ENDPOINT=localhost:$port,localhost:$((port + 1)),localhost:$((port + 2))
    local node_options=(--retention 3650d)
    start_cluster
    first_writes
    second_writes
    last_writes
    for node in n1 n2 n3; do
        await grep -qx 'settled retention 3650d' $node/OPTIONS
    done
    keep_cluster cluster-options
}

# damage_manifest NODE
damage_manifest() {
    for file in "$1"/store-*/manifest/*; do
        printf XXXX | dd of="$file" bs=1 seek=20 conv=notrunc status=none
    done
}

# The first node has repaired itself by a checked snapshot. The third has only noted its damage.
record_damaged() {
    local -x LB_ENDPOINT=localhost:$port,localhost:$((port + 1)),localhost:$((port + 2))
    start_cluster
    first_writes
    second_writes
    stop
    damage_manifest n1
    start_cluster
    await test -e n1/REPAIRS
    last_writes
    stop KILL
    damage_manifest n3
    launch_node 3
    await grep -qx 'format 3' n3/NODE
    keep_cluster cluster-damaged
}

start_broker() {
    mosquitto -p $((port + 9)) >broker.log 2>&1 &
    broker=$!
}

stop_broker() {
    kill "$broker"
    wait "$broker" || true
    broker=
}

# keep_site NAME: records the site bergen, and reads it back without a broker.
keep_site() {
    stop
    stop_broker
    pack "$1" data
    start data "$port" --site bergen --mqtt "mqtt://localhost:$((port + 9))"
    { store_questions; printf '%s\n' 'history '{from/oslo,contested} 'site '{invite,list,conflicts}; } | ask >"$1.txt"
    stop
    keep "$1"
}

record_site() {
    local mqtt=mqtt://localhost:$((port + 9)) oslo=localhost:$((port + 1))
    start_broker
    start data "$port" --site bergen --mqtt "$mqtt"
    start oslo $((port + 1)) --site oslo --mqtt "$mqtt"
    LB_ENDPOINT=$oslo client set from/oslo hello >/dev/null
    await client get from/oslo
    first_writes
    LB_ENDPOINT=$oslo await client get leased/revoked
    stop_broker
    client set contested 'from bergen' >/dev/null
    LB_ENDPOINT=$oslo run <<<$'set contested "from oslo"\nset from/oslo later'
    start_broker
    await bash -c "'$release/bin/lbclient' get from/oslo | grep later"
    await client site status
    keep_site site
}

# confine NAME HUB_PORT SHOP_PORT: the shop has a refused put, and one that loses to a trimmed key.
confine() {
    local mqtt=mqtt://localhost:$((port + 9)) hub=localhost:$2 shop=localhost:$3
    start_broker
    start data "$port" --site bergen --mqtt "$mqtt" --site-keys bergen-keys
    start oslo $((port + 1)) --site oslo --mqtt "$mqtt" --site-keys oslo-keys
    LB_ENDPOINT=$hub client site add "$(LB_ENDPOINT=$shop client site invite)" \
        --read prefix:from/ --write key:contested --admin prefix:leased/ >/dev/null
    LB_ENDPOINT=$shop client site add "$(LB_ENDPOINT=$hub client site invite)" >/dev/null
    LB_ENDPOINT=$hub client set from/oslo hello >/dev/null
    LB_ENDPOINT=$shop await client get from/oslo
    first_writes
    stop_broker
    LB_ENDPOINT=$shop run <<<$'set contested "from the shop"\nset from/oslo refused'
    LB_ENDPOINT=$hub run <<<$'set contested first\nset contested "from the hub"\ntrim contested'
    start_broker
    for site in "$hub" "$shop"; do
        LB_ENDPOINT=$site await bash -c "'$release/bin/lbclient' site conflicts | grep 'from the shop'"
    done
    keep_site "$1"
}

record_hub() { confine site-hub "$port" $((port + 1)); }

record_shop() { confine site-shop $((port + 1)) "$port"; }

# After a lost commit, a salvage can vouch neither for the users nor for what the site knows.
record_salvaged() {
    local site=(--site bergen --mqtt "mqtt://localhost:$((port + 9))")
    mkdir secrets
    echo 'the lost password' >lost.password
    echo 'a password of root' >secrets/root.password
    echo 'a password of ada' >secrets/ada.password
    start damaged "$port" "${site[@]}" --root-password-file lost.password
    await client login root --password-file lost.password
    run <<<$'role set reader --read all\nuser add ada --roles reader --password-file secrets/ada.password'
    first_writes
    run <<<"set kept 'cut off'"
    stop
    local segments=(damaged/journal/*.seg)
    truncate -s "$(grep -abo 'cut off' "${segments[-1]}" | cut -d: -f1)" "${segments[-1]}"
    rm -rf damaged/tables/* config
    "$release/bin/lbserver" recover --data damaged --to data >/dev/null || [ $? -eq 65 ]
    grep -q ^USERS data/LOSSES
    grep -q ^SITE data/LOSSES
    pack salvaged data secrets
    start data "$port" "${site[@]}" --root-password-file secrets/root.password
    await client login root --password-file secrets/root.password
    printf '%s\n' "getprefix '' --keys-only" 'history '{kept,recreated,large} {lease,user,role}' list' | ask >salvaged.txt
    stop
    keep salvaged
}

# An old copy of the first node elects a leader without the writes that only the third still has.
record_diverged() {
    start_cluster
    await client set kept first
    await client cluster transfer n3
    stop
    cp -r n1 old
    launch_node 1
    launch_node 3
    await client set lost/0 acknowledged
    printf 'set lost/%s acknowledged\n' {1..20} | run
    LB_ENDPOINT=localhost:$((port + 2)) await client get lost/20
    stop
    rm -r n1
    mv old n1
    launch_node 1
    launch_node 2
    await client set kept later
    launch_node 3
    await test -e n3/DIVERGED
    printf '%s\n' "getprefix ''" 'history kept' | ask >diverged.txt
    stop KILL
    pack diverged n1 n2 n3
    keep diverged
}

# keep_queue NAME: runs the Java program of standard input against a new server, and records its store.
keep_queue() {
    cat >Worker.java
    start data "$port"
    "$("$scripts/jdk")/bin/java" --enable-native-access=ALL-UNNAMED -cp "$release/target/lib/*" Worker.java "$LB_ENDPOINT"
    printf '%s\n' stat "getprefix '' --keys-only" 'lease list' | ask >"$1.txt"
    stop KILL
    pack "$1" data
    keep "$1"
}

# Leaves a job in each state. The worker dies while it has one.
record_queue() {
    keep_queue queue <<'END'
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.*;

void main(String[] server) throws InterruptedException {
    JobQueue<String> jobs = LongboatClient.connect(server[0]).queue("mail/", Codec.TEXT).withLease(Duration.ofDays(1));
    List.of("finished", "set aside", "claimed", "tried", "waiting").forEach(jobs::add);
    jobs.claim(Duration.ZERO).orElseThrow().finish();
    jobs.withTries(1).claim(Duration.ZERO).orElseThrow().fail("no such address");
    jobs.claim(Duration.ZERO).orElseThrow();
    jobs.claim(Duration.ZERO).orElseThrow().fail("the mailbox is full");
    Runtime.getRuntime().halt(0);
}
END
}

record_paused() {
    keep_queue paused <<'END'
import dev.longboat.client.LongboatClient;
import dev.longboat.concurrent.*;

void main(String[] server) throws InterruptedException {
    JobQueue<String> jobs = LongboatClient.connect(server[0]).queue("mail/", Codec.TEXT);
    jobs.add("paused");
    Duration pause = Duration.ofDays(30);
    CountDownLatch tried = new CountDownLatch(1);
    try (JobWorkers _ = jobs.startWorkers(WorkerOptions.of(1).withPauses(pause, pause), job -> {
        job.fail("the mailbox is full");
        tried.countDown();
    })) {
        tried.await();
    }
    Runtime.getRuntime().halt(0);
}
END
}

has_forgotten() { [[ $(client get "$1" --rev "$2" 2>&1) == *REVISION_* ]]; }

# The shortest rule is one minute.
record_retention() {
    start data "$port" --retention-for session/=1m
    run <<<$'set session/a first\nset session/b deleted\nset mail/a first'
    first_writes
    run <<<$'set session/a second\ndel session/b\nset mail/a second'
    second_writes
    sleep 60
    await has_forgotten session/a $((revisions[1] - 1))
    fill | run
    stop
    start data "$port"
    run <<<$'retention --retention-for session/=3650d,mail/=3650d\nset session/a third'
    note_moment
    stop KILL
    pack retention data
    start data "$port"
    { store_questions; printf 'history %s\n' session/{a,b} mail/a; } | ask >retention.txt
    stop
    keep retention
}

record_known_damage() {
    start data "$port"
    first_writes
    stop
    local segments=(data/journal/*.seg) at
    at=$(grep -abo 'and a short last piece' "${segments[0]}" | cut -d: -f1)
    printf XXXX | dd of="${segments[0]}" bs=1 seek="$at" conv=notrunc status=none
    start data "$port"
    client get large >/dev/null 2>&1 || true
    await grep -q '\.seg' data/DAMAGE
    printf '%s\n' stat "getprefix '' --keys-only" 'history kept' | ask >known-damage.txt
    stop
    pack known-damage data
    keep known-damage
}

# The store source stands for the etcd. It compacts while the copy is away, which leaves a gap.
# A second absence leaves only an outage.
record_copy() {
    local etcd=(source $((port + 1)) --etcd-port $((port + 2))) follow=(--follow "etcd://127.0.0.1:$((port + 2))")
    local map=/registry/configmaps/shop object='{"apiVersion":"v1","kind":"ConfigMap","metadata":{"uid":"1"}}'
    start "${etcd[@]}"
    etcd_client put app/a first
    etcd_client put $map/vanished "$object"
    LB_ENDPOINT=localhost:$((port + 1)) run <<<$'lease grant 3650d --id 42\nset app/leased one --lease 42'
    start data "$port" "${follow[@]}"
    await client get app/leased
    etcd_client put app/a second
    await bash -c "'$release/bin/lbclient' get app/a | grep second"
    stop
    start "${etcd[@]}"
    etcd_client put app/a unseen
    etcd_client del $map/vanished
    etcd_client put app/a third
    etcd_client compact "$(LB_ENDPOINT=localhost:$((port + 1)) client -o json stat | jq .revision)"
    start data "$port" "${follow[@]}"
    await bash -c "'$release/bin/lbclient' get app/a | grep third"
    etcd_client put app/b 'after the gap'
    await client get app/b
    stop
    start "${etcd[@]}"
    etcd_client put app/c 'in the outage'
    sleep 3
    start data "$port" "${follow[@]}"
    await client get app/c
    etcd_client put app/d 'after the outage'
    await client get app/d
    stop KILL
    pack live-copy data source
    start data "$port"
    ask <<<"getprefix ''" >live-copy.txt
    stop
    keep live-copy
}
