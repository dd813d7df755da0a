#!/bin/sh
# Runs a command as a container would: as process 1 and without privileges, with a network interface and a host name of
# its own, on a read-only root that has this machine's /usr but no Java.
#
#   unshare --net --mount --uts container.sh BRIDGE_PID ADDRESS NAME USER ROOT [SOURCE:TARGET:rw|ro]... -- COMMAND...
set -eu
PATH=$PATH:/usr/sbin:/sbin
bridge=$1 address=$2 name=$3 user=$4 root=$5
shift 5

link=veth${address##*.}
ip link add name eth0 type veth peer name "$link" netns "$bridge"
nsenter --target "$bridge" --net ip link set "$link" master bridge0 up
ip address add "$address/24" dev eth0
ip link set eth0 up
ip link set lo up
hostname "$name"

mkdir "$root"
mount -t tmpfs root "$root"
cd "$root"
mkdir dev etc proc sys usr
for directory in dev sys usr; do mount --rbind "/$directory" "$directory"; done
for directory in bin lib lib64; do ln -s "usr/$directory" .; done
[ ! -d usr/lib/jvm ] || mount -t tmpfs none usr/lib/jvm
echo 'hosts: files' >etc/nsswitch.conf
while [ "$1" != -- ]; do
    source=${1%%:*} rest=${1#*:}
    target=.${rest%:*}
    if [ -d "$source" ]; then mkdir -p "$target"; else touch "$target"; fi
    mount --bind "$source" "$target"
    [ "${rest##*:}" = rw ] || mount -o remount,bind,ro "$target"
    shift
done
shift
mount -o remount,bind,ro "$root"

exec unshare --map-user="$user" --map-group="$user" --pid --fork --kill-child --mount-proc --root="$root" --wd=/ "$@"
