// Command etcd hosts nodes of etcd's Raft for the judge. See README.md and docs/judge-protocol.md.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"unsafe"

	pb "go.etcd.io/etcd/raft/raftpb"
)

// The library draws its timeouts from a private generator, which it seeds with the time.
//
//go:linkname timeouts go.etcd.io/etcd/raft.globalRand
var timeouts unsafe.Pointer

type lockedRandom struct {
	sync.Mutex
	random *rand.Rand
}

// The library answers either all reads with a lease, or none.
var usesLeases = len(os.Args) > 1 && os.Args[1] == "leases"

type object = map[string]any

type request struct {
	ID, Node, Read, Peer uint64
	Do, Command          string
	Voters               []uint64
	Seed                 int64
	Message              struct{ Raw []byte }
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	nodes := map[uint64]*node{}
	for {
		var r request
		if err := in.Decode(&r); err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		}
		answer := handle(nodes, r)
		answer["id"] = r.ID
		check(out.Encode(answer))
	}
}

func hello() object {
	reads := "reads"
	if usesLeases {
		reads = "leases"
	}
	return object{
		"version":  1,
		"delivery": "datagrams",
		"features": []string{"replies", "restarts", reads, "snapshots", "transfers", "membership", "sick_minority"},
		"design":   []string{"applied_configurations", "first_entries"},
		"sizes":    []int{3, 4, 5, 6, 7},
	}
}

func handle(nodes map[uint64]*node, r request) (answer object) {
	defer func() {
		if problem := recover(); problem != nil {
			answer = object{"error": fmt.Sprint(problem)}
		}
	}()
	if r.Do == "hello" {
		return hello()
	} else if r.Do == "start" {
		nodes[r.Node] = newNode(r.Node, r.Seed)
	}
	n := nodes[r.Node]
	n.facts, (*lockedRandom)(timeouts).random = []object{}, n.random
	if !n.state.Removed[n.id] {
		call(n, r)
		n.work()
	}
	return object{"facts": n.facts}
}

func call(n *node, r request) {
	switch r.Do {
	case "start":
		n.start(r.Voters)
	case "restart":
		n.boot()
	case "tick":
		n.raw.Tick()
	case "deliver":
		var m pb.Message
		check(m.Unmarshal(r.Message.Raw))
		n.receive(m)
	case "propose":
		n.propose(r.Command)
	case "read", "lease-read":
		n.raw.ReadIndex([]byte(strconv.FormatUint(r.Read, 10)))
	case "snapshot":
		n.compact()
	case "transfer":
		n.raw.TransferLeader(r.Peer)
	case "add", "remove":
		n.reconfigure(r.Do == "add", r.Peer)
	}
}

// describe says what a message means to the judge.
func describe(m pb.Message) (string, object) {
	switch {
	case m.Type == pb.MsgVote:
		return "RequestVote", object{"lastLogIndex": m.Index, "lastLogTerm": m.LogTerm}
	case m.Type == pb.MsgVoteResp && !m.Reject:
		return "Vote", object{}
	case m.Type == pb.MsgApp:
		return "AppendEntries", object{
			"prevLogIndex": m.Index, "prevLogTerm": m.LogTerm, "entries": entries(m.Entries), "leaderCommit": m.Commit}
	case m.Type == pb.MsgHeartbeat:
		return "Heartbeat", object{"leaderCommit": m.Commit}
	case m.Type == pb.MsgSnap:
		return "InstallSnapshot", object{"lastIndex": m.Snapshot.Metadata.Index, "lastTerm": m.Snapshot.Metadata.Term}
	case m.Type == pb.MsgAppResp && !m.Reject:
		return "Ack", object{"index": m.Index}
	case m.Reject:
		return "Other", object{"text": fmt.Sprintf("%s term %d, refused", m.Type, m.Term)}
	}
	return "Other", object{"text": fmt.Sprintf("%s term %d", m.Type, m.Term)}
}

// entries translates entries. A change names only a difference, so its context carries the resulting voters.
func entries(all []pb.Entry) []object {
	translated := []object{}
	for _, e := range all {
		one := object{"term": e.Term}
		if e.Type != pb.EntryNormal {
			check(json.Unmarshal(changeIn(e).Context, &one))
		} else if len(e.Data) > 0 {
			one["command"] = string(e.Data)
		}
		translated = append(translated, one)
	}
	return translated
}

func changeIn(e pb.Entry) (change pb.ConfChangeV2) {
	if e.Type == pb.EntryConfChange {
		var old pb.ConfChange
		check(old.Unmarshal(e.Data))
		return old.AsV2()
	}
	check(change.Unmarshal(e.Data))
	return change
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
