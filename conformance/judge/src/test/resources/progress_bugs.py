"""Runs raft.py with a mistake that stops its progress: python3 progress_bugs.py RAFT.PY CLASS

Each mistake follows a public report, as far as so small a Raft allows. "After" marks those that
have the report's symptom, but a simpler or guessed cause.
"""
import runpy
import sys

main = runpy.run_path(sys.argv[1])["main"]
Node = main.__globals__["Node"]


class PreVoting(Node):
    """Correct. It asks before it stands, and stays loyal to a live leader (thesis, §9.6)."""

    def restart(self):
        super().restart()
        self.leader = 0

    def store_term(self, term, voted_for):
        super().store_term(term, voted_for)
        self.leader = 0

    def on_append_entries(self, leader, m):
        super().on_append_entries(leader, m)
        self.leader = leader

    def end_of_log(self):
        return [self.log[-1]["term"], self.last_index()]

    def campaign(self):
        self.role, self.leader, self.votes = "pre-candidate", 0, set()
        self.reset_timer()
        for peer in self.peers:
            self.send("Other", peer, text="PreVote", end=self.end_of_log())

    def deliver(self, sender, m):
        super().deliver(sender, m)
        if m["term"] == self.term and m.get("text") == "PreVote":
            self.on_pre_vote(sender, m)
        elif m["term"] == self.term and m.get("text") == "Granted" and self.role == "pre-candidate":
            self.votes.add(sender)
            if self.is_quorum(self.votes):
                super().campaign()

    def on_pre_vote(self, sender, m):
        if m["end"] >= self.end_of_log() and self.role != "leader" and self.leader in (0, sender):
            self.send("Other", sender, text="Granted")


class CandidateIgnoresPreVotes(PreVoting):
    """rabbitmq/ra#439: a candidate with an old log blocks the node that could win."""

    def campaign(self):
        (Node if self.role == "candidate" else PreVoting).campaign(self)

    def on_pre_vote(self, sender, m):
        if self.role != "candidate":
            super().on_pre_vote(sender, m)


class GrantsPreVoteInOldTerm(PreVoting):
    """canonical/raft#279: the answer is dropped as outdated."""

    def deliver(self, sender, m):
        if m.get("text") == "PreVote" and m["term"] > self.term:
            self.on_pre_vote(sender, m)
        else:
            super().deliver(sender, m)


class IgnoresTermOfRefusal(PreVoting):
    """After redpanda-data/redpanda#31547: a follower with a higher term never joins again."""

    def deliver(self, sender, m):
        has_leader = self.role == "leader" or self.leader
        if m.get("text") != "Outdated" and not (m.get("text") == "PreVote" and has_leader):
            super().deliver(sender, m)


class RefusesShorterLog(Node):
    """hashicorp/raft#94: even if that log ends in a later term."""

    def on_request_vote(self, candidate, m):
        if m["lastLogIndex"] >= self.last_index():
            super().on_request_vote(candidate, m)


class HeartbeatDoesNotCommit(Node):
    """ktoso/akka-raft#33."""

    def on_append_entries(self, leader, m):
        super().on_append_entries(leader, m if m["entries"] else {**m, "leaderCommit": 0})


class HeartbeatNamesFirstEntry(Node):
    """ktoso/akka-raft#41. Here, it keeps a follower from committing the later ones."""

    def send(self, kind, to, **fields):
        if kind == "AppendEntries" and not fields["entries"]:
            fields.update(prevLogIndex=1, prevLogTerm=self.log[1]["term"])
        super().send(kind, to, **fields)


class NoHeartbeats(Node):
    """Factual/skuld#95: an idle cluster holds one election after the other."""

    def tick(self):
        if self.role != "leader" or min(self.match.values()) < self.last_index():
            super().tick()


class CommitNeedsOneMore(Node):
    """After ben-ng/gaggle#15: three of three nodes, or four of five."""

    def is_quorum(self, peers):
        return super().is_quorum(peers[1:] if self.role == "leader" else peers)


class TimeoutIsDrawnOnce(Node):
    """databendlabs/openraft#1838: nodes with the same timeout split the vote for ever."""

    def restart(self):
        self.timeout = self.random.randint(3, 7)
        super().restart()

    def reset_timer(self):
        self.ticks_left = self.timeout


class DeposedLeaderHasNoTimer(Node):
    """After redpanda-data/redpanda#21345: the node with the best log never stands."""

    def on_vote(self, voter):
        super().on_vote(voter)
        if self.role == "leader":
            self.ticks_left = float("inf")


class LostMessagesFillTheWindow(Node):
    """After matrixarkai/TemporalStore#114: only an answer makes room, not a heartbeat."""

    def restart(self):
        super().restart()
        self.in_flight = {}

    def replicate(self, peer):
        self.in_flight[peer] = self.in_flight.get(peer, 0) + 1
        if self.in_flight[peer] <= 8:
            super().replicate(peer)
        else:
            self.send("Heartbeat", peer, leaderCommit=0)

    def deliver(self, sender, m):
        self.in_flight[sender] = 0
        super().deliver(sender, m)
        if m["type"] == "Heartbeat" and m["term"] == self.term:
            self.role = "follower"
            self.reset_timer()


class ReplyWaitsForTheNext(Node):
    """Not from a report. A client is answered only when the next command is applied."""

    held = None

    def report(self, kind, **fields):
        if kind == "Succeeded":
            fields, self.held = self.held, fields
        if fields is not None:
            super().report(kind, **fields)


class WaitsForAllAtFirst(Node):
    """Not from a report. A new node stands only when it has met all others, or a candidate."""

    met = frozenset()

    def tick(self):
        if self.term > 0 or len(self.met) == len(self.peers):
            super().tick()
        for peer in self.peers if self.term == 0 else []:
            self.send("Other", peer, text="Hello")

    def deliver(self, sender, m):
        self.met |= {sender}
        super().deliver(sender, m)


class IdleLeaderNeedsAll(Node):
    """Not from a report. Without clients, a leader steps down if one follower is silent."""

    silence = {}

    def on_vote(self, voter):
        super().on_vote(voter)
        self.silence = dict.fromkeys(self.peers, 0)

    def propose(self, command):
        self.silence = dict.fromkeys(self.peers, 0)
        super().propose(command)

    def on_ack(self, follower, m):
        self.silence[follower] = 0
        super().on_ack(follower, m)

    def tick(self):
        self.silence = {peer: ticks + 1 for peer, ticks in self.silence.items()}
        if self.role == "leader" and max(self.silence.values()) > 10:
            self.role = "follower"
        super().tick()


main.__globals__["Node"] = globals()[sys.argv[2]]
main()
