package main

import (
	"encoding/json"
	"io"
	"log"
	"math/rand"
	"strconv"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// Each of these bits of the seed turns a setting on, for all nodes of a run.
const (
	largeBatches = 2 << iota
	startsWithSnapshot
	usesLearners
	usesJointConsensus
)

// machine is the replicated state. As in etcd's server, a removed node stops, is not heard, and never returns.
type machine struct {
	LastCommand uint64
	Removed     map[uint64]bool
}

// node does for a RawNode what etcd's server does.
type node struct {
	id     uint64
	seed   int64
	random *rand.Rand
	disk   *raft.MemoryStorage
	facts  []object

	// A restart forgets these.
	raw     *raft.RawNode
	state   machine
	applied uint64
	members pb.ConfState
	reads   []raft.ReadState
	waiting map[string]bool
}

func newNode(id uint64, seed int64) *node {
	return &node{id: id, seed: seed, random: rand.New(rand.NewSource(seed*8 + int64(id))), disk: raft.NewMemoryStorage()}
}

func (n *node) has(setting int64) bool { return n.seed&setting != 0 }

func (n *node) report(kind string, fact object) {
	fact["type"] = kind
	n.facts = append(n.facts, fact)
}

// start founds the cluster in one of the library's two ways. A node that will be added begins with nothing.
func (n *node) start(voters []uint64) {
	isFounder := contains(voters, n.id)
	if isFounder && n.has(startsWithSnapshot) {
		n.write(raft.Ready{HardState: pb.HardState{Term: 1, Commit: 1}, Snapshot: pb.Snapshot{
			Data: []byte("{}"), Metadata: pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: pb.ConfState{Voters: voters}}}})
	}
	n.boot()
	if isFounder && !n.has(startsWithSnapshot) {
		var peers []raft.Peer
		for i, id := range voters {
			peers = append(peers, raft.Peer{ID: id, Context: must(json.Marshal(object{"voters": voters[:i+1]}))})
		}
		check(n.raw.Bootstrap(peers))
	}
}

func (n *node) boot() {
	n.reads, n.waiting = nil, map[string]bool{}
	n.load(must(n.disk.Snapshot()))
	config := raft.Config{
		ID: n.id, Storage: n.disk, Applied: n.applied, ElectionTick: 5, HeartbeatTick: 1, PreVote: true, CheckQuorum: true,
		MaxInflightMsgs: 4, MaxCommittedSizePerReady: 1000, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}}
	if n.has(largeBatches) {
		config.MaxSizePerMsg = 1000
	}
	if usesLeases {
		config.ReadOnlyOption = raft.ReadOnlyLeaseBased
	}
	n.raw = must(raft.NewRawNode(&config))
}

func (n *node) load(s pb.Snapshot) {
	n.state, n.applied, n.members = machine{Removed: map[uint64]bool{}}, s.Metadata.Index, s.Metadata.ConfState
	if !raft.IsEmptySnap(s) {
		check(json.Unmarshal(s.Data, &n.state))
		n.report("Restored", object{"index": n.state.LastCommand})
	}
}

func (n *node) receive(m pb.Message) {
	if !n.state.Removed[m.From] {
		_ = n.raw.Step(m) // An error only says that the message was dropped.
	}
}

func (n *node) propose(command string) {
	if n.raw.Propose([]byte(command)) == raft.ErrProposalDropped {
		n.report("Refused", object{"command": command})
	} else {
		n.waiting[command] = true
	}
}

func (n *node) compact() {
	if s, err := n.disk.CreateSnapshot(n.applied, &n.members, must(json.Marshal(n.state))); err != raft.ErrSnapOutOfDate {
		check(n.disk.Compact(n.applied))
		n.report("StoreSnapshot", object{"lastIndex": n.applied, "lastTerm": s.Metadata.Term})
	}
}

// reconfigure takes one step towards adding or removing a node. In a joint configuration, that step is to leave it.
func (n *node) reconfigure(adds bool, peer uint64) {
	old := n.members.Voters
	change, result := pb.ConfChangeV2{}, object{"voters": old}
	step := func(kind pb.ConfChangeType, voters []uint64) {
		change.Changes, result["voters"] = []pb.ConfChangeSingle{{Type: kind, NodeID: peer}}, voters
		if n.has(usesJointConsensus) && len(voters) != len(old) {
			change.Transition, result["outgoing"] = pb.ConfChangeTransitionJointExplicit, old
		}
	}
	switch {
	case n.raw.BasicStatus().RaftState != raft.StateLeader:
		return
	case len(n.members.VotersOutgoing) > 0:
	case n.state.Removed[peer] || adds == contains(old, peer):
		return
	case adds && n.has(usesLearners) && !contains(n.members.Learners, peer):
		step(pb.ConfChangeAddLearnerNode, old)
	case adds:
		step(pb.ConfChangeAddNode, append(without(old, peer), peer))
	case len(old) > 2:
		step(pb.ConfChangeRemoveNode, without(old, peer))
	default:
		return // The library's manual warns that two voters can get stuck if one of them is removed.
	}
	change.Context = must(json.Marshal(result))
	_ = n.raw.ProposeConfChange(change) // It is dropped during a transfer.
}

// work does all that the library asks for. A leader sends before it writes (thesis, section 10.2.1).
func (n *node) work() {
	for n.raw.HasReady() {
		ready := n.raw.Ready()
		if n.raw.BasicStatus().RaftState == raft.StateLeader {
			n.send(ready.Messages)
			n.write(ready)
		} else {
			n.write(ready)
			n.send(ready.Messages)
		}
		if !raft.IsEmptySnap(ready.Snapshot) {
			n.load(ready.Snapshot)
		}
		for _, e := range ready.CommittedEntries {
			n.apply(e)
		}
		n.reads = append(n.reads, ready.ReadStates...)
		n.raw.Advance(ready)
	}
	for ; len(n.reads) > 0 && n.reads[0].Index <= n.applied; n.reads = n.reads[1:] {
		n.report("Answered", object{"read": must(strconv.Atoi(string(n.reads[0].RequestCtx))), "index": n.state.LastCommand})
	}
}

func (n *node) send(messages []pb.Message) {
	for _, m := range messages {
		if m.Type == pb.MsgSnap {
			// etcd's server also sends its present state. An older one may not name the receiver as a member.
			m.Snapshot = pb.Snapshot{Data: must(json.Marshal(n.state)), Metadata: pb.SnapshotMetadata{
				Index: n.applied, Term: must(n.disk.Term(n.applied)), ConfState: n.members}}
			n.raw.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
		kind, fact := describe(m)
		fact["to"], fact["term"], fact["raw"] = m.To, m.Term, must(m.Marshal())
		n.report(kind, fact)
	}
}

func (n *node) write(ready raft.Ready) {
	if !raft.IsEmptyHardState(ready.HardState) {
		check(n.disk.SetHardState(ready.HardState))
		n.report("StoreTerm", object{"term": ready.Term, "votedFor": ready.Vote})
	}
	if last := ready.Snapshot.Metadata; last.Index > 0 {
		check(n.disk.ApplySnapshot(ready.Snapshot))
		n.report("StoreSnapshot", object{"lastIndex": last.Index, "lastTerm": last.Term})
		n.report("StoreLog", object{"index": last.Index + 1, "entries": entries(nil)})
	}
	if len(ready.Entries) > 0 {
		check(n.disk.Append(ready.Entries))
		n.report("StoreLog", object{"index": ready.Entries[0].Index, "entries": entries(ready.Entries)})
	}
}

func (n *node) apply(e pb.Entry) {
	n.applied = e.Index
	if command := string(e.Data); e.Type != pb.EntryNormal {
		before := allVoters(n.members)
		n.members = *n.raw.ApplyConfChange(changeIn(e))
		for _, id := range before {
			n.state.Removed[id] = !contains(allVoters(n.members), id)
		}
	} else if command != "" {
		n.state.LastCommand = e.Index
		n.report("Applied", object{"index": e.Index, "command": command})
		if n.waiting[command] {
			delete(n.waiting, command)
			n.report("Succeeded", object{"index": e.Index, "command": command})
		}
	}
}

func allVoters(members pb.ConfState) []uint64 {
	return append(append([]uint64{}, members.Voters...), members.VotersOutgoing...)
}

func contains(ids []uint64, id uint64) bool { return len(without(ids, id)) < len(ids) }

func without(ids []uint64, id uint64) (others []uint64) {
	for _, other := range ids {
		if other != id {
			others = append(others, other)
		}
	}
	return others
}
