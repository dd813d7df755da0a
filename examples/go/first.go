// Logs in, puts, gets and watches: go run . [HOST:PORT]. See docs/api.md.
package main

import (
	"context"
	"fmt"
	"log"
	"os"

	pb "first/longboat/v1"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
)

func main() {
	address, transport := "localhost:50051", grpc.WithInsecure()
	if len(os.Args) > 1 {
		address = os.Args[1]
	}
	if ca := os.Getenv("LONGBOAT_CA"); ca != "" {
		transport = grpc.WithTransportCredentials(must(credentials.NewClientTLSFromFile(ca, "")))
	}
	limit := grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(16 << 20)) // The default is 4 MiB.
	connection := must(grpc.Dial(address, transport, limit))
	defer connection.Close()

	ctx, token := context.Background(), os.Getenv("LONGBOAT_TOKEN")
	if user := os.Getenv("LONGBOAT_USER"); user != "" {
		login := &pb.LoginRequest{User: user, Password: os.Getenv("LONGBOAT_PASSWORD")}
		token = must(pb.NewAccessClient(connection).Login(ctx, login)).Token
	}
	if token != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
	}
	store, key := pb.NewLongboatClient(connection), []byte("greeting")

	// A missing key is no error, and its value reads as empty. Only the version tells.
	if old := must(store.Get(ctx, &pb.GetRequest{Key: key})); old.Version != nil {
		fmt.Println("before:", old.Version.ValueBytes, "bytes")
	} else {
		fmt.Println("before: missing")
	}

	written := must(store.Set(ctx, &pb.SetRequest{Key: key, Value: []byte("hello")})).Written
	fmt.Printf("get: %s\n", must(store.Get(ctx, &pb.GetRequest{Key: key})).Value)

	// A watch can begin in the past. Some of its messages have no events.
	watch := must(store.Watch(ctx, &pb.WatchRequest{Selector: &pb.WatchRequest_Key{Key: key}, FromRevision: written.Revision}))
	var events []*pb.WatchEvent
	for len(events) == 0 {
		events = must(watch.Recv()).Events
	}
	fmt.Printf("watch: %s\n", events[0].Value)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
