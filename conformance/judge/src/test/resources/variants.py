"""Runs raft.py with another design, or with a mistake: python3 variants.py RAFT.PY CLASS

The mistakes that stop its progress follow public reports, as far as so small a Raft allows. "After"
marks those that have the report's symptom, but a simpler or guessed cause.
"""
import runpy
import sys

main = runpy.run_path(sys.argv[1])["main"]
Node, handle = main.__globals__["Node"], main.__globals__["handle"]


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


class SendsEachCommitOnce(Node):
    """Not from a report. A follower that restarts in an idle cluster never learns the commit index."""

    def on_vote(self, voter):
        self.known = dict.fromkeys(self.peers, 0)
        super().on_vote(voter)

    def on_ack(self, follower, m):
        self.known[follower] = max(self.known[follower], m["commit"])
        super().on_ack(follower, m)

    def send(self, kind, to, **fields):
        if kind == "AppendEntries" and not fields["entries"] and self.known[to] == self.commit:
            fields["leaderCommit"] = 0
        super().send(kind, to, commit=self.commit, **fields)


class GroupCommit(Node):
    """Correct. It flushes its log only now and then. Until then, its votes and answers wait."""

    flushed = ({"term": 0},)

    def restart(self):
        super().restart()
        self.log, self.held = list(self.flushed), []

    def report(self, kind, **fields):
        if kind in ("RequestVote", "Vote", "Ack") and (self.held or self.log != list(self.flushed)):
            self.held.append({"type": kind, **fields})
        else:
            super().report("BufferLog" if kind == "StoreLog" else kind, **fields)

    def flush(self):
        self.flushed = tuple(self.log)
        self.report("Flush", index=self.last_index())
        self.facts += self.held
        self.held = []

    def tick(self):
        self.flush()
        super().tick()

    def on_ack(self, follower, m):
        self.flush()
        super().on_ack(follower, m)


class RefusalConfirmsRead(Node):
    """A leader counts an answer for its reads before it looks at the term."""

    def deliver(self, sender, m):
        if m["type"] == "AppendEntries" and m["term"] < self.term:
            self.send("Other", sender, text="Outdated", round=m["round"], request=m["term"])
            return
        if m.get("request") == self.term and self.role == "leader":
            self.confirmed[sender] = max(self.confirmed[sender], m["round"])
            self.answer_reads()
        super().deliver(sender, m)


class ReadsAtFollowers(Node):
    """Correct. A follower asks for its leader's commit index, and answers a read when it has applied
    that (thesis, §6.4). It loads a received snapshot only at its next tick."""

    features = ["snapshots"]
    compacted = 0  # the log stays in memory, but these entries count as gone

    def restart(self):
        super().restart()
        self.leader, self.asked, self.due = 0, {}, []
        self.commit = self.compacted
        self.load()

    def snapshot(self):
        if self.applied > self.compacted:
            self.compact(self.applied)

    def compact(self, index):
        self.compacted = index
        self.report("StoreSnapshot", lastIndex=index, lastTerm=self.log[index]["term"])

    def load(self):
        self.applied = self.compacted
        self.last_command = max([0] + [i for i in range(self.applied + 1) if "command" in self.log[i]])
        self.report("Restored", index=self.last_command)

    def catch_up(self):
        if self.applied < self.compacted:
            self.load()
            self.commit_up_to(self.commit)

    def tick(self):
        self.catch_up()
        super().tick()

    def commit_up_to(self, index):
        self.commit = max(self.commit, index)
        while self.compacted <= self.applied < self.commit:
            self.applied += 1
            if "command" in self.log[self.applied]:
                self.apply(self.applied, self.log[self.applied]["command"])
        for due in [due for due in self.due if due[0] <= self.applied]:
            self.due.remove(due)
            super().report("Answered", read=due[1], index=self.last_command)

    def replicate(self, peer):
        if self.next[peer] > self.compacted:
            super().replicate(peer)
        else:
            self.send("InstallSnapshot", peer, lastIndex=self.compacted, round=self.round,
                      lastTerm=self.log[self.compacted]["term"], state=self.log[:self.compacted + 1])

    def on_snapshot(self, leader, m):
        self.role, self.leader, last = "follower", leader, m["lastIndex"]
        self.reset_timer()
        if last > self.commit:
            fits = self.log[:last + 1] == m["state"]
            self.log = self.log if fits else list(m["state"])
            self.compact(last)
            if not fits:
                self.store_log(last + 1, [])
            self.commit_up_to(last)
        self.send("Ack", leader, index=last, round=m["round"])

    def on_append_entries(self, leader, m):
        self.leader = leader
        super().on_append_entries(leader, m)

    def read(self, read):
        if self.role == "leader":
            super().read(read)
        elif self.leader:
            self.send("Other", self.leader, text="Read", read=read)

    def report(self, kind, **fields):
        """The leader has confirmed a read, which may be a follower's."""
        if kind != "Answered":
            super().report(kind, **fields)
        elif fields["read"] in self.asked:
            self.send("Other", self.asked[fields["read"]], text="ReadIndex", read=fields["read"], index=self.commit)
        else:
            self.wait(self.commit, fields["read"])

    def wait(self, index, read):
        self.due.append((index, read))
        self.commit_up_to(self.commit)

    def deliver(self, sender, m):
        super().deliver(sender, m)
        if m["type"] == "InstallSnapshot" and m["term"] == self.term:
            self.on_snapshot(sender, m)
        elif m.get("text") == "Read":
            self.asked[m["read"]] = sender
            super().read(m["read"])
        elif m.get("text") == "ReadIndex":
            self.wait(m["index"], m["read"])


class ReadsBeforeItLoads(ReadsAtFollowers):
    """A follower answers its waiting reads when it gets a snapshot, and only then loads that."""

    def on_snapshot(self, leader, m):
        for index, read in self.due:
            if index <= m["lastIndex"]:
                self.facts.append({"type": "Answered", "read": read, "index": self.last_command})
        super().on_snapshot(leader, m)
        self.catch_up()


class IgnoresKnownSnapshot(ReadsAtFollowers):
    """Not from a report. If the answer to a snapshot is lost, the leader sends it again for ever."""

    def on_snapshot(self, leader, m):
        self.reset_timer()
        if m["lastIndex"] > self.commit:
            super().on_snapshot(leader, m)


def handle_more(nodes, request):
    if request["do"] == "snapshot":
        nodes[request["node"]].snapshot()
    answer = handle(nodes, request)
    if request["do"] == "hello":
        answer["features"] += getattr(globals()[sys.argv[2]], "features", [])
    return answer


main.__globals__["handle"] = handle_more
main.__globals__["Node"] = globals()[sys.argv[2]]
main()
