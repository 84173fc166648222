#!/usr/bin/env python3
"""A small Raft that speaks the judge's line protocol. See docs/judge-protocol.md.

    ./quorate judge -- python3 conformance/judge/raft.py

It has elections, replication, restarts and linearizable reads. § refers to D. Ongaro and
J. Ousterhout, "In Search of an Understandable Consensus Algorithm" (USENIX ATC 2014).
"""
import json
import random
import sys

BATCH = 3  # entries in one message, at most


class Node:
    """One server. Whatever it sends, stores, applies or answers, it adds to `facts`, in order."""

    def __init__(self, me, nodes, seed):
        self.me = me
        self.peers = [n for n in nodes if n != me]
        self.random = random.Random(seed * 8 + me)
        self.facts = []
        # On disk. log[0] is a placeholder, so that the first entry has the index 1.
        self.term = 0
        self.voted_for = 0
        self.log = [{"term": 0}]
        self.restart()

    def restart(self):
        """Forgets everything that is not on disk."""
        self.role = "follower"
        self.commit = 0
        self.last_command = 0  # the whole state machine: the index of the last command
        self.waiting = set()  # the commands whose clients wait here for an answer
        self.reset_timer()

    def reset_timer(self):
        self.ticks_left = self.random.randint(3, 7)

    def report(self, kind, **fields):
        self.facts.append({"type": kind, **fields})

    def send(self, kind, to, **fields):
        self.report(kind, to=to, term=self.term, **fields)

    def store_term(self, term, voted_for):
        self.term, self.voted_for = term, voted_for
        self.report("StoreTerm", term=term, votedFor=voted_for)

    def store_log(self, index, entries):
        self.log[index:] = entries
        self.report("StoreLog", index=index, entries=entries)

    def last_index(self):
        return len(self.log) - 1

    def is_quorum(self, peers):
        """Whether these peers, together with this node, are a majority."""
        return 2 * (len(peers) + 1) > len(self.peers) + 1

    # Events

    def tick(self):
        if self.role == "leader":
            self.replicate_to_all()
            return
        self.ticks_left -= 1
        if self.ticks_left == 0:
            self.campaign()

    def propose(self, command):
        if self.role == "leader":
            self.store_log(len(self.log), [{"term": self.term, "command": command}])
            self.waiting.add(command)
            self.replicate_to_all()
        else:
            self.report("Refused", command=command)

    def read(self, read):
        """Starts a round of messages, which asks a quorum whether this node still leads (§8)."""
        if self.role == "leader" and self.log[self.commit]["term"] == self.term:
            self.round += 1
            self.reads.append((self.round, read))
            self.replicate_to_all()

    def deliver(self, sender, m):
        if m["term"] > self.term:
            self.store_term(m["term"], 0)
            self.role = "follower"
        if m["term"] < self.term:
            if m["type"] == "AppendEntries":  # tells a deposed leader the new term
                self.send("Other", sender, text="Outdated")
        elif m["type"] == "RequestVote":
            self.on_request_vote(sender, m)
        elif m["type"] == "Vote" and self.role == "candidate":
            self.on_vote(sender)
        elif m["type"] == "AppendEntries":
            self.on_append_entries(sender, m)
        elif m["type"] == "Ack" and self.role == "leader":
            self.on_ack(sender, m)
        elif m.get("text") == "Mismatch" and self.role == "leader":
            self.next[sender] = max(self.match[sender] + 1, min(self.next[sender], m["retryAt"]))
            self.replicate(sender)

    # Elections (§5.2)

    def campaign(self):
        self.store_term(self.term + 1, self.me)
        self.role = "candidate"
        self.votes = set()
        self.reset_timer()
        for peer in self.peers:
            self.send("RequestVote", peer,
                      lastLogIndex=self.last_index(), lastLogTerm=self.log[-1]["term"])

    def on_request_vote(self, candidate, m):
        theirs = (m["lastLogTerm"], m["lastLogIndex"])
        mine = (self.log[-1]["term"], self.last_index())
        if self.voted_for in (0, candidate) and theirs >= mine:  # §5.4.1
            self.store_term(self.term, candidate)
            self.reset_timer()
            self.send("Vote", candidate)

    def on_vote(self, voter):
        self.votes.add(voter)
        if not self.is_quorum(self.votes):
            return
        self.role = "leader"
        self.next = {peer: len(self.log) for peer in self.peers}
        self.match = {peer: 0 for peer in self.peers}
        self.confirmed = {peer: 0 for peer in self.peers}
        self.round = 0
        self.reads = []
        # An entry of its own term lets the leader commit older ones (§8).
        self.store_log(len(self.log), [{"term": self.term}])
        self.replicate_to_all()

    # Replication (§5.3)

    def replicate_to_all(self):
        for peer in self.peers:
            self.replicate(peer)

    def replicate(self, peer):
        first = self.next[peer]
        self.send("AppendEntries", peer,
                  prevLogIndex=first - 1, prevLogTerm=self.log[first - 1]["term"],
                  entries=self.log[first:first + BATCH], leaderCommit=self.commit,
                  round=self.round)

    def on_append_entries(self, leader, m):
        self.role = "follower"
        self.reset_timer()
        previous = m["prevLogIndex"]
        if previous > self.last_index() or self.log[previous]["term"] != m["prevLogTerm"]:
            self.send("Other", leader, text="Mismatch", retryAt=min(previous, len(self.log)))
            return
        for offset, entry in enumerate(m["entries"]):
            index = previous + 1 + offset
            # Only a conflict truncates the log. The message may be an old one.
            if index > self.last_index() or self.log[index]["term"] != entry["term"]:
                self.store_log(index, m["entries"][offset:])
                break
        last = previous + len(m["entries"])
        self.commit_up_to(min(m["leaderCommit"], last))
        self.send("Ack", leader, index=last, round=m["round"])

    def on_ack(self, follower, m):
        is_news = m["index"] > self.match[follower]
        self.match[follower] = max(self.match[follower], m["index"])
        self.next[follower] = max(self.next[follower], m["index"] + 1)
        holders = [peer for peer in self.peers if self.match[peer] >= m["index"]]
        if self.is_quorum(holders) and self.log[m["index"]]["term"] == self.term:  # §5.4.2
            self.commit_up_to(m["index"])
        self.confirmed[follower] = max(self.confirmed[follower], m["round"])
        self.answer_reads()
        if is_news and self.next[follower] <= self.last_index():
            self.replicate(follower)

    def commit_up_to(self, index):
        while self.commit < index:
            self.commit += 1
            if "command" in self.log[self.commit]:
                self.apply(self.commit, self.log[self.commit]["command"])

    def apply(self, index, command):
        self.last_command = index
        self.report("Applied", index=index, command=command)
        if command in self.waiting:
            self.waiting.remove(command)
            self.report("Succeeded", index=index, command=command)

    def answer_reads(self):
        while self.reads:
            started, read = self.reads[0]
            if not self.is_quorum([peer for peer in self.peers if self.confirmed[peer] >= started]):
                return
            self.report("Answered", read=read, index=self.last_command)
            self.reads.pop(0)


def handle(nodes, request):
    """Answers one request of the judge."""
    action = request["do"]
    if action == "hello":
        return {"version": 1, "delivery": "datagrams", "features": ["replies", "restarts", "reads"],
                "sizes": [3, 4, 5, 6, 7]}
    if action == "start":
        nodes[request["node"]] = Node(request["node"], request["nodes"], request["seed"])
    node = nodes[request["node"]]
    if action == "tick":
        node.tick()
    elif action == "deliver":
        node.deliver(request["from"], request["message"])
    elif action == "propose":
        node.propose(request["command"])
    elif action == "read":
        node.read(request["read"])
    elif action == "restart":
        node.restart()
    facts, node.facts = node.facts, []
    return {"facts": facts}


def main():
    nodes = {}
    for line in sys.stdin:
        request = json.loads(line)
        sys.stdout.write(json.dumps({"id": request["id"], **handle(nodes, request)}) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
