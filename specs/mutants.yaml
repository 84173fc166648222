# Why some mutants survive. `./quorate mutants` fails if any other survives. Of the protocols, it does not check those
# that are named here.
#
#   code   mutants of the Java code that still do what the spec does; of storage and histories, those that pass all tests
#   spec   mutants of the spec that change neither the verdict nor the number of states of any small or modest model,
#          and that the Java code still follows
#
# If a protocol has no such section, nobody has measured these mutants yet.

abd:
  code:
    "Timestamp.precedes: changed conditional boundary":
      Equivalent. Versions with the same timestamp are the same, so it does not matter which one a node keeps.
  spec:
    "Abd.IsQuorum: 2 * Cardinality(S) >= Cardinality(Node)":
      The model abd/half-quorum makes the same change and violates a property. The others have an odd number of nodes.
    "Abd.Retry: without Asks(n, nodes[n]) # {}":
      Equivalent. If the node has nothing to ask, the step changes nothing.

basic-paxos:
  code:
    "Learner.learn: changed conditional boundary":
      Equivalent. An acceptor votes for one value in a ballot, so its second vote there replaces an equal one.
  spec:
    "BasicPaxos.StartBallot: without n \\in Proposer":
      Equivalent. Only proposers have a request.
    "Learner.Learn: v.ballot > vote.ballot":
      Equivalent. An acceptor votes for one value in a ballot, so its second vote there replaces an equal one.
    "Learner.Learn: without v.value = vote.value":
      Equivalent. All votes in a ballot are for one value. Fast Paxos has other ballots, and its models notice the mutant.

dns-cache:
  code: {}
  spec:
    "DnsCache.AnswerFromCache: without s.reading":
      Equivalent. If no client waits, the step changes nothing.

fast-leader-election:
  code:
    "FastLeaderElection.betterOf: changed conditional boundary": Equivalent. The two votes are the same.
  spec:
    "FastLeaderElection.Decide: without s.state = \"Looking\"":
      Equivalent. A server that leads or follows has forgotten its supporters.
    "FastLeaderElection.Decide: without s.vote # None":
      Equivalent. A server without a vote has no supporters.
    "FastLeaderElection.Receive: without nodes[n].state = \"Looking\"": &cases
      Equivalent. The cases before this one have the other states.
    "FastLeaderElection.Receive: without nodes[n].vote # None": *cases
    "FastLeaderElection.Receive: without nodes[n].vote # None #2": *cases

fast-paxos:
  code:
    "FastPaxos.<init>: Replaced integer multiplication with division #3": &quorums
      The models have correct quorums. FastPaxosTest tries wrong ones.
    "FastPaxos.<init>: changed conditional boundary #5": *quorums
    "FastPaxos.<init>: changed conditional boundary #6": *quorums
    "Learner.learn: changed conditional boundary":
      Equivalent. An acceptor votes for one value in a ballot, so its second vote there replaces an equal one.
  spec:
    "Learner.Learn: v.ballot > vote.ballot":
      Equivalent. An acceptor votes for one value in a ballot, so its second vote there replaces an equal one.

gossip:
  code: {}
  spec:
    "Versions.Older: v.stamp.counts[n] < w.stamp.counts[n]": &vectors
      Only gossip-vector counts the writes of each node.
    "Versions.Older: without \\A n \\in Node : v.stamp.counts[n] <= w.stamp.counts[n]": *vectors
    "Versions.Older: without v.stamp # w.stamp": *vectors

gossip-vector:
  code: {}
  spec:
    "Versions.Older: Rank(v.stamp.node) <= Rank(w.stamp.node)": &counters
      Only gossip compares a counter and a node.
    "Versions.Older: v.stamp.counter <= w.stamp.counter": *counters
    "Versions.Older: without Rank(v.stamp.node) < Rank(w.stamp.node)": *counters
    "Versions.Older: without v.stamp.counter = w.stamp.counter": *counters

majority-register:
  code: {}
  spec:
    "MajorityRegister.Retry: without Asks(n, nodes[n]) # {}":
      Equivalent. If the node has nothing to ask, the step changes nothing.

multi-paxos-complete:
  code:
    "MultiPaxosComplete.compact: changed conditional boundary":
      Equivalent. To compact the same slots again changes nothing.
    "MultiPaxosComplete.higher: changed conditional boundary":
      Equivalent. A ballot has one proposal for each slot.
    "MultiPaxosComplete.leastCommitIndex: changed conditional boundary":
      Equivalent. A slot cannot demand a commit index above its own number.
    "Node.<init>: negated conditional":
      Equivalent. It only decides whether a list is copied.
    "Node.proposalAt: changed conditional boundary":
      The protocol never asks for the last compacted slot. MultiPaxosCompleteTest notices the mutant.
  spec:
    "MultiPaxosComplete.HandleAccepted: m.slot >= s.commitIndex": &noCount
      Equivalent. Only a leader counts, and only in open slots. TLC ignores all other indexes.
    "MultiPaxosComplete.HandleAccepted: without m.slot > s.commitIndex": *noCount
    "MultiPaxosComplete.HandleAccepted: without s.role = \"Leader\"": *noCount
    "MultiPaxosComplete.Higher: q.ballot >= p.ballot":
      Equivalent. A ballot has one proposal for each slot.
    "MultiPaxosComplete.KnowsBallots: without m.from = n":
      Equivalent. Any other node has at least the ballot of its promises.
    "MultiPaxosComplete.Max: a >= b": Equivalent.
    "MultiPaxosComplete.Min: a <= b": Equivalent.

multi-paxos:
  code:
    "MultiPaxos.adopt: changed conditional boundary":
      Equivalent. Only the owner of a ballot leads in it, and the others are followers already.
    "MultiPaxos.longer: changed conditional boundary":
      Equivalent. One log is the beginning of the other, so logs of the same length are the same.
  spec:
    "MultiPaxos.Adopt: ballot >= s.ballot":
      Equivalent. Only the owner of a ballot leads in it, and the others are followers already.
    "MultiPaxos.Longer: Len(told) >= Len(log)":
      Equivalent. One log is the beginning of the other, so logs of the same length are the same.

primary-backup:
  code:
    "PrimaryBackup.merge: changed conditional boundary":
      Equivalent. If the command is the last one of the log, it replaces itself.
  spec:
    "PrimaryBackup.Merge: index < Len(log)":
      Equivalent. If the command is the last one of the log, it replaces itself.
    "PrimaryBackup.SendCopy: without IsPrimary(n, s)":
      Equivalent in all small models. Only a primary waits for backups.
    "PrimaryBackup.Stop: without nodes[n].up":
      Equivalent. To stop again changes nothing.

raft:
  code:
    "Raft.advanceCommitIndex: changed conditional boundary":
      Equivalent. It also looks at the entry at commitIndex, which is committed already.
  spec:
    "Raft.AdvanceCommitIndex: without MayCommit(s, i)":
      The model raft/commit-by-counting makes the same change and violates StateMachineSafety.
    "Raft.Agrees: without TermAt(log, prevLogIndex) = prevLogTerm":
      The model raft/any-entry-agrees makes the same change and violates LogMatching.
    "Raft.HandleRequestVote: without m.term = s.currentTerm":
      Safe. The node still votes once in its term. If it has a committed entry of the request's term or an earlier one,
      so had the candidate, which never loses it. If it has one of a later term, the request is not up to date. The
      Java code would no longer conform.
    "Raft.HandleRequestVoteReply: without m.term = s.currentTerm":
      The model raft/count-old-votes makes the same change and violates ElectionSafety.
    "Raft.Max: a >= b": Equivalent.
    "Raft.Min: a <= b": Equivalent.
    "Raft.Timeout: without s.role # \"Leader\"":
      Safe. A leader that stands for election gives up its term, as a restart would do. The Java code would no longer
      conform.
    "Raft.UpToDate: lastLogTerm >= own": &shorter
      The model raft/shorter-log-wins makes the same change and violates LeaderCompleteness.
    "Raft.UpToDate: without lastLogIndex >= Len(log)": *shorter
    "Raft.UpToDate: without lastLogTerm = own":
      The model raft/earlier-term-wins makes the same change and violates LeaderCompleteness.

raft-complete:
  code:
    "Log.agrees: changed conditional boundary":
      Equivalent. The last compacted entry is committed, so both logs have it with the same term.
    "Log.installed: changed conditional boundary":
      Equivalent. No entry follows the last one.
    "RaftComplete.afterCommit: changed conditional boundary":
      Equivalent. If the last entry is committed, the next condition holds.
    "RaftComplete.handleAppendEntriesReply: changed conditional boundary #2":
      No small or modest model has a guessed nextIndex and a match at the snapshot. RaftCompleteTest notices the mutant.
    "RaftComplete.compact: changed conditional boundary":
      Equivalent. To compact the same entries again changes nothing.
    "RaftComplete.confirm: changed conditional boundary":
      Equivalent. To confirm the same round again changes nothing.
  spec:
    "CompactedLog.Agrees: prevLogIndex <= log.snapshot.lastIndex":
      Equivalent. The last compacted entry is committed, so both logs have it with the same term.
    "CompactedLog.Installed: snapshot.lastIndex < LastIndex(log)":
      Equivalent. No entry follows the last one.
    "CompactedLog.Installed: without snapshot.lastIndex <= LastIndex(log)":
      Equivalent. A log that is too short does not agree with the snapshot.
    "CompactedLog.Max: a >= b": Equivalent.
    "CompactedLog.Min: a <= b": Equivalent.
    "RaftElections.AbortTransfer: without s.leading.transferee # None":
      Equivalent. Without a transfer, the step changes nothing.
    "RaftElections.AbortTransfer: without s.role = \"Leader\"":
      Equivalent. Only a leader has a transferee.
    "RaftElections.Timeout: without s.leader # None":
      Equivalent. If the node has no leader, the step changes nothing.
    "RaftElections.TimeoutNowIfCaughtUp: without s.leading.transferee # None":
      Equivalent. The node has a transferee, or has just stepped down.
    "RaftElections.TimeoutNowIfCaughtUp: without s.role = \"Leader\"":
      Equivalent. Only a leader has a transferee.
    "RaftNodes.Pending: without s.currentTerm = before.currentTerm":
      Equivalent. A leader only leads another term in one step if it gets a TimeoutNow of a later term. But the sender
      of that has had an answer from it in this later term.
    "RaftReads.LeaseExpires: s.leading.expired <= s.leading.round": &expired
      Equivalent. If all rounds have expired, the step changes nothing.
    "RaftReads.LeaseExpires: without s.leading.expired < s.leading.round": *expired
    "RaftReads.LeaseExpires: without s.role = \"Leader\"":
      Equivalent. Only a leader has rounds.
    "RaftReplication.AfterCommit: aware.commitIndex > LastIndex(aware.log)":
      Equivalent. If the last entry is committed, the next condition holds.
    "RaftReplication.HandleAppendEntriesReply: without match > s.log.snapshot.lastIndex": &guessed
      No small or modest model has a guessed nextIndex and a match in the snapshot. It changes only what is sent again.
    "RaftReplication.HandleAppendEntriesReply: match >= s.log.snapshot.lastIndex": *guessed
    "RaftReplication.SendAppendEntries: without s.role = \"Leader\"":
      Equivalent. Only a leader has a nextIndex.

zab-complete:
  code:
    "History.countUpTo: Replaced long addition with subtraction": &guess
      Equivalent. A wrong guess costs a search, and has the same result.
    "History.countUpTo: Replaced long subtraction with addition": *guess
    "History.countUpTo: changed conditional boundary": *guess
    "History.countUpTo: changed conditional boundary #2": *guess
    "ZabComplete.mayCompact: changed conditional boundary":
      Equivalent. To compact the same transactions again changes nothing.
  spec:
    "ZabComplete.Disconnect: without {<<n, p>>, <<p, n>>} \\cap DOMAIN network # {}":
      Equivalent. Without a connection, the step changes nothing.
    "ZabComplete.Establish: without s.phase = \"Synchronization\"":
      Equivalent. Before this phase, no follower has the initial history.
    "ZabComplete.Max: a >= b": Equivalent.
    "ZabComplete.Min: a <= b": Equivalent.
    "ZabComplete.Record: without e.leader = n":
      Equivalent. An epoch has one leader.
    "ZabComplete.TakeOver: without HasChosen(s)":
      Equivalent. Nobody accepts an epoch before it was chosen.

zab:
  code:
    "Zab.followers: removed call to Optional::ifPresent":
      Equivalent. The leader also sends its messages to itself, but a node has no channel to itself.
  spec: {}

histories:
  code:
    "Cut.isWrong: changed conditional boundary": &positions
      Equivalent. It compares the positions of two different events, which are never equal.
    "Cut.isWrong: changed conditional boundary #3": *positions
    "Explanation.replaced: changed conditional boundary": *positions
    "Explanation.replaced: changed conditional boundary #2": *positions
    "Explanation.stillOpen: changed conditional boundary #2": *positions
    "HistoryPage.findPoints: changed conditional boundary": *positions
    "Window.new: changed conditional boundary": *positions
    "Window.isWrongAnyway: changed conditional boundary": *positions
    "Memory$Place.<init>: Replaced integer multiplication with division": &hashes
      Equivalent. Another hash code changes only the speed of a table.
    "Memory$Place.<init>: Replaced integer multiplication with division #2": *hashes
    "Memory$Place.<init>: Replaced integer addition with subtraction": *hashes
    "Memory$Place.<init>: Replaced integer addition with subtraction #2": *hashes
    "Budget.isSpent: changed conditional boundary #2": &clock
      Equivalent. The limit ends one nanosecond later.
    "Budget.allows: changed conditional boundary": *clock
    "Window.removeInChunks: changed conditional boundary #2": &again
      Equivalent. It tries again to remove what is gone already.
    "Window.removeInChunks: removed call to List::clear": *again
    "Window.remove: replaced boolean return with false": *again
    "Checker.search: Replaced long multiplication with division":
      Equivalent. The second round is shorter, and the later ones make up for it.
    "EdnEvents$Lines.close: removed call to Reader::close":
      Equivalent. The parser never closes its input. The method exists because an interface demands it.
    "HistoryWriter.write: removed call to Exception::addSuppressed":
      It adds a second failure of the disk to the first one. No message shows it.
    "LinearizationSearch.resume: Replaced long addition with subtraction":
      Equivalent. The search reads the clock after as many steps.
    "LinearizationSearch.hideUnread: changed conditional boundary":
      Equivalent. The rule does not prune the first operation, so the search places it like any other.
    "LinearizationSearch.place: changed conditional boundary":
      Equivalent. It sets a variable to the value that it has.
    "LinearizationSearch.back: changed conditional boundary #2":
      Equivalent. Event 0 is the first call, and the search never goes back beyond it.
    "Timeline.until: changed conditional boundary":
      Equivalent. A call at the last position adds an operation that need not take effect, after all responses.
    "Window.new: replaced boolean return with true":
      Equivalent. Calls after the fault are removed with the first chunk instead.
    "Window.removeBeginning: changed conditional boundary":
      Equivalent. Before the first operation, there is nothing to remove.
    "Explanation.why: Replaced integer subtraction with addition #2":
      It guards against an operation that fits the last state and is still not placed. We know no such history.
    "Window.removeBeginning: negated conditional #4":
      It tries other places for the cut. Each cut is checked, so only the time changes.
    "Consistency.adjective: replaced return value with \"\"":
      Only the command prints the word. HistoryCommandTest, in another module, notices the mutant.
    "Window.removeBeginning: negated conditional #5":
      Of a short history, the same part remains. The long test WindowTest.soDoesALongOne notices the mutant.

storage:
  code:
    "Batch.makeRoom: changed conditional boundary": &buffers
      Equivalent. If something fits exactly, it takes a new buffer or reads again, with the same contents.
    "Batch.clear: changed conditional boundary": *buffers
    "RecordWriter.add: changed conditional boundary #2": *buffers
    "RecordWriter.write: changed conditional boundary #2": *buffers
    "SegmentReader.fetch: changed conditional boundary #2": *buffers
    "SegmentReader.fetch: changed conditional boundary #3": *buffers
    "SegmentReader.fetch: changed conditional boundary #4": *buffers
    "FileHeader.read: changed conditional boundary": &reads
      Equivalent. A file returns 0 bytes only to a buffer without room.
    "RecordReader.nextBlock: changed conditional boundary #2": *reads
    "RecordReader.fetch: changed conditional boundary #2": *reads
    "Recovery.readTail: changed conditional boundary": &proof
      Equivalent. It changes how many places are looked at, but not whether one of them has a valid header.
    "SegmentReader.proofThatTheNextWasDurable: Replaced long division with multiplication": *proof
    "SegmentReader.proofThatTheNextWasDurable: Replaced long addition with subtraction #2": *proof
    "SegmentReader.proofThatTheNextWasDurable: changed conditional boundary #2": *proof
    "SegmentReader.proofThatTheNextWasDurable: changed conditional boundary #3": *proof
    "SegmentReader.proofThatTheNextWasDurable: Replaced long subtraction with addition": *proof
    "FolderOpening.resume: changed conditional boundary": &zeros
      Equivalent. It changes only how many zeros follow the last record.
    "Segment.fill: changed conditional boundary": *zeros
    "Segment.fill: changed conditional boundary #2": &nothing
      Equivalent. It writes 0 bytes at the end.
    "Segment.rewrite: changed conditional boundary": *nothing
    "RecordHeader.read: changed conditional boundary #3":
      Equivalent. No header with a valid checksum says that its own record was durable before it was written.
    "SegmentReader.tornBytes: changed conditional boundary":
      Equivalent. The next loop skips the same eight zeros.
    "FileDisk.lacksSpace: changed conditional boundary":
      It differs only if a write fails although exactly as many bytes are free as it needs.
    "FileDisk.lockBetweenProcesses: removed call to FileChannel::close":
      Until the next garbage collection, one file stays open. A server that cannot lock its folder ends anyway.
    "Recovery.readWhole: Replaced long addition with subtraction": &whole
      Equivalent. A segment has no records after the first one of the next segment.
    "Recovery.readWhole: changed conditional boundary": *whole
    "SegmentReader.fetch: Replaced long subtraction with addition":
      Equivalent. The last line of the method also notices that the file is too short.
    "SegmentReader.fill: Replaced long subtraction with addition":
      Equivalent. It adds zeros behind the end of the file, and nobody asks for those.
    "FolderOpening.create: removed call to FolderOpening::removeLeftOver":
      Equivalent. Each new file deletes its own temporary file first, and the caller deletes the others.
    "FileDisk.<init>: Replaced long subtraction with addition": &asking
      It changes only when the file system is asked for its free space, and no test may depend on time.
    "FileDisk.freeBytes: Replaced long subtraction with addition": *asking
    "FileDisk.freeBytes: changed conditional boundary": *asking
