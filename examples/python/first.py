"""Logs in, puts, gets and watches: python3 first.py [HOST:PORT]. See docs/api.md."""

import os
import sys
from pathlib import Path

import grpc

from longboat.v1 import access_pb2, access_pb2_grpc, longboat_pb2, longboat_pb2_grpc


def connect(address: str) -> grpc.Channel:
    options = [("grpc.max_receive_message_length", 16 << 20)]  # gRPC's default is 4 MiB.
    if ca := os.getenv("LONGBOAT_CA"):
        tls = grpc.ssl_channel_credentials(Path(ca).read_bytes())
        return grpc.secure_channel(address, tls, options)
    return grpc.insecure_channel(address, options)


def log_in(channel: grpc.Channel) -> list[tuple[str, str]]:
    token = os.getenv("LONGBOAT_TOKEN")
    if user := os.getenv("LONGBOAT_USER"):
        login = access_pb2.LoginRequest(user=user, password=os.environ["LONGBOAT_PASSWORD"])
        token = access_pb2_grpc.AccessStub(channel).Login(login).token
    return [("authorization", f"Bearer {token}")] if token else []


with connect(sys.argv[1] if len(sys.argv) > 1 else "localhost:50051") as channel:
    store, auth, key = longboat_pb2_grpc.LongboatStub(channel), log_in(channel), b"greeting"

    # A missing key is no error, and its value reads as b"". Only the version tells.
    old = store.Get(longboat_pb2.GetRequest(key=key), metadata=auth)
    print("before:", f"{old.version.value_bytes} bytes" if old.HasField("version") else "missing")

    written = store.Set(longboat_pb2.SetRequest(key=key, value=b"hello"), metadata=auth).written
    print("get:", store.Get(longboat_pb2.GetRequest(key=key), metadata=auth).value.decode())

    # A watch can begin in the past. Some of its messages have no events.
    request = longboat_pb2.WatchRequest(key=key, from_revision=written.revision)
    events = (event for message in store.Watch(request, metadata=auth) for event in message.events)
    print("watch:", next(events).value.decode())
