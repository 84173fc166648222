# What textbooks and papers claim of the protocols here, and what decides it.
# `./quorate claims` decides all of them, `./quorate claims raft/split-vote` one.
#
#   id        a name for the command line. It may state the lesson, so the verdict is printed with the sentence only
#   command   what decides it: `./quorate` runs it as it stands
#   finds     what that finds, in its own words; anything else fails the run
#   verdict   proved: the claim holds for any size, as `./quorate prove` shows
#             checked: all behaviours of a bounded model are as the claim says
#             tested: a sample is as the claim says: simulated runs
#             refuted: the claim says that something always holds, and there is a behaviour in which it does not
#             shown: the claim says that something can happen, and there is a behaviour in which it does
#             counted: the claim says a number
#   trace     a behaviour that shows it, in traces/; it is replayed on the Java code

# ---------------------------------------------------------------------------------------------------------------------
# State machine replication

- id: state-machine/query-is-a-function
  claim: What a replica answers depends only on the commands that it has applied.
  source: Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach (1990), section 1
  command: check state-machine/small
  finds: verified
  verdict: checked

- id: state-machine/order-matters
  claim: Replicas that have applied the same commands are in the same state, whatever the order.
  source: Schneider (1990), section 3, which requires the same order
  command: check state-machine/any-order
  finds: violates OrderDoesNotMatter
  verdict: refuted

- id: state-machine/retry-applies-once
  claim: A client that gets no answer may send its command again, and the command is applied only once.
  source: Ongaro, Consensus, Bridging Theory and Practice (2014), section 6.3, which says that this requires sessions
  command: check raft/applied-twice
  finds: violates NeverAppliedTwice
  verdict: refuted
  trace: raft/applied-twice

- id: state-machine/exactly-once-without-sessions
  claim: Without sessions, clients that retry their requests still see a linearizable store.
  source: Ongaro (2014), section 6.3
  command: simulate raft --seed 5 --steps 300000 --set sessions=0
  finds: not linearizable
  verdict: refuted

- id: state-machine/exactly-once-with-sessions
  claim: With sessions, clients that retry their requests see a linearizable store.
  source: Ongaro (2014), section 6.3
  command: simulate raft --seed 5 --steps 300000
  finds: linearizable
  verdict: tested

# ---------------------------------------------------------------------------------------------------------------------
# Client sessions

- id: sessions/take-effect-once
  claim: >-
    With sessions, a request takes effect once and has one answer, however often it arrives and whatever crashes in
    between.
  source: Ongaro (2014), section 6.3; Liskov and Cowling, Viewstamped Replication Revisited (2012), section 4
  command: check sessions/small
  finds: verified
  verdict: checked

- id: sessions/snapshots-of-the-store
  claim: A snapshot needs only the data that clients have stored, and may leave out their sessions.
  source: Ongaro (2014), section 6.3, where sessions are part of the state machine's state
  command: check sessions/snapshot-of-store
  finds: violates StateIsFold
  verdict: refuted

- id: sessions/each-by-its-own-clock
  claim: Each replica may decide on its own when a session expires.
  source: Ongaro (2014), section 6.3, where the servers agree on it
  command: check sessions/own-clock
  finds: violates SameState
  verdict: refuted

- id: sessions/open-with-the-first-request
  claim: A request without a known session may open a new one, so clients need not open sessions themselves.
  source: Ongaro (2014), section 6.3, which says that such a request cannot be told from one whose session has expired
  command: check sessions/expired-is-new
  finds: violates AppliedOnce
  verdict: refuted

- id: sessions/names-come-back
  claim: The name of an expired session may be given to another client.
  source: Ongaro (2014), section 6.3, where the name is a log index
  command: check sessions/name-again
  finds: violates AppliedOnce
  verdict: refuted

- id: sessions/expired-after-the-fact
  claim: A request may have taken effect although its client is told that its session has expired.
  source: Ongaro (2014), section 6.3
  command: check sessions/too-late
  finds: violates NeverTooLate
  verdict: shown

- id: sessions/expire-under-clients
  claim: Clients whose sessions expire still see a linearizable store, if they do not repeat a request after that.
  source: Ongaro (2014), section 6.3
  command: simulate raft --seed 5 --steps 300000 --set sessions=2
  finds: linearizable
  verdict: tested

# ---------------------------------------------------------------------------------------------------------------------
# Primary-backup

- id: primary-backup/acknowledged-is-everywhere
  claim: >-
    If a command is acknowledged only when all backups have it, it survives every take-over, as long as the failure
    detector is never wrong.
  source: >-
    Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources (1976); Budhiraja, Marzullo, Schneider and Toueg,
    The Primary-Backup Approach (1993), section 8.3
  command: check primary-backup/small
  finds: verified
  verdict: checked

- id: primary-backup/linearizable
  claim: Clients see a linearizable store, even when primaries stop for good and backups take over.
  source: Budhiraja, Marzullo, Schneider and Toueg (1993), section 8.2, Pb4
  command: simulate primary-backup --seed 5 --steps 100000
  finds: linearizable
  verdict: tested

- id: primary-backup/acknowledge-first
  claim: A primary may answer its client before it has copied the command to the backups.
  source: Budhiraja, Marzullo, Schneider and Toueg (1993), section 8.3, which assumes that the network loses nothing
  command: check primary-backup/acknowledge-first
  finds: violates AcknowledgedSurvives
  verdict: refuted
  trace: primary-backup/acknowledge-first

- id: primary-backup/live
  claim: While all nodes are up, every command is acknowledged.
  source: Alsberg and Day (1976)
  command: check primary-backup/all-up
  finds: verified
  verdict: checked

- id: primary-backup/dead-backup
  claim: Without a failure detector, one dead backup blocks the primary forever.
  source: Budhiraja, Marzullo, Schneider and Toueg (1993), section 8.2
  command: check primary-backup/dead-backup
  finds: violates Acknowledged
  verdict: shown
  trace: primary-backup/dead-backup

- id: primary-backup/perfect-detector
  claim: >-
    With a failure detector that is never wrong and eventually reports every failure, the last node that is up goes on
    alone.
  source: Chandra and Toueg, Unreliable Failure Detectors for Reliable Distributed Systems (1996), section 2
  command: check primary-backup/detector
  finds: verified
  verdict: checked

- id: primary-backup/two-primaries
  claim: If the failure detector is wrong, there may be two primaries.
  source: Budhiraja, Marzullo, Schneider and Toueg (1993), section 8.2, Pb1
  command: check primary-backup/two-primaries
  finds: violates OnePrimary
  verdict: shown
  trace: primary-backup/two-primaries

- id: primary-backup/lost-write
  claim: A new primary has every acknowledged command, whatever the failure detector says.
  source: Chandra and Toueg (1996), section 1
  command: check primary-backup/lost-write
  finds: violates NothingIsLost
  verdict: refuted
  trace: primary-backup/lost-write

- id: primary-backup/split-brain
  claim: Two nodes that take each other for dead may acknowledge different histories.
  source: Chandra and Toueg (1996), section 1
  command: check primary-backup/split-brain
  finds: violates OneHistory
  verdict: shown
  trace: primary-backup/split-brain

- id: primary-backup/waiting-for-all
  claim: >-
    If primaries wait for all backups, there is only one history of acknowledged commands, even if the failure detector
    is wrong.
  source: follows from Alsberg and Day (1976), where backups take over in a fixed order
  command: check primary-backup/no-exclusion
  finds: verified
  verdict: checked

# ---------------------------------------------------------------------------------------------------------------------
# Majorities without an order

- id: majority-register/hears-the-latest
  claim: If one node writes, every read hears of the latest write, because any two majorities overlap.
  source: Gifford, Weighted Voting for Replicated Data (1979)
  command: check majority-register/small
  finds: verified
  verdict: checked

- id: majority-register/reads-the-latest
  claim: If one node writes, a read that begins after the write has ended returns the new value.
  source: Gifford (1979), which uses version numbers for this
  command: check majority-register/stale-read
  finds: violates ReadsSettled
  verdict: refuted
  trace: majority-register/a-read-guesses-wrong

- id: majority-register/never-goes-back
  claim: A read never returns an older value than the read before it.
  source: Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems (1995)
  command: check majority-register/new-old-new
  finds: violates NeverNewOldNew
  verdict: refuted
  trace: majority-register/new-old-new

- id: majority-register/converges
  claim: Once all writes have arrived everywhere, all nodes store the same value.
  source: Thomas, A Majority Consensus Approach to Concurrency Control (1979), which uses timestamps for this
  command: check majority-register/diverged
  finds: violates Converges
  verdict: refuted
  trace: majority-register/replicas-diverge

- id: majority-register/linearizable
  claim: A register that is written to a majority and read from a majority is linearizable.
  source: Attiya, Bar-Noy and Dolev (1995)
  command: check majority-register/atomic
  finds: violates RefinesAtomicRegister
  verdict: refuted
  trace: majority-register/not-atomic

- id: majority-register/in-java
  claim: Clients of the Java code see a linearizable register, as long as no message is lost and no node stops.
  source: Attiya, Bar-Noy and Dolev (1995)
  command: simulate majority-register --seed 5 --steps 50000 --profile calm --consistency linearizable
  finds: not linearizable
  verdict: refuted

# ---------------------------------------------------------------------------------------------------------------------
# ABD: an order, and no consensus

- id: abd/atomic
  claim: With timestamps, and with reads that write back what they return, the register is atomic.
  source: Attiya, Bar-Noy and Dolev (1995); Lynch and Shvartsman (1997)
  command: check abd/atomic
  finds: verified
  verdict: checked

- id: abd/in-java
  claim: >-
    Clients of the Java code see a linearizable register, even if messages are lost, late or duplicated and nodes
    restart.
  source: Attiya, Bar-Noy and Dolev (1995)
  command: simulate abd --seed 5 --steps 300000
  finds: linearizable
  verdict: tested

- id: abd/reads-need-not-write
  claim: A read need not write back what it returns.
  source: Attiya, Bar-Noy and Dolev (1995), where a read does write back
  command: check abd/no-write-back-atomic
  finds: violates RefinesAtomicRegister
  verdict: refuted
  trace: abd/no-write-back-atomic

- id: abd/order-is-settled
  claim: When a write ends, it comes after every write that has already ended.
  source: >-
    Attiya, Enea and Welch, Impossibility of Strongly-Linearizable Message-Passing Objects (2021), which says that the
    order cannot be settled so early
  command: check abd/behind
  finds: violates NeverBehind
  verdict: refuted
  trace: abd/a-write-ends-and-is-not-the-last

- id: abd/wait-free
  claim: Every operation ends as long as a majority of the nodes is up, whatever other clients do.
  source: Attiya, Bar-Noy and Dolev (1995)
  command: check abd/liveness
  finds: verified
  verdict: checked

- id: abd/minority
  claim: A node that reaches no majority can still read.
  source: Attiya, Bar-Noy and Dolev (1995); Gilbert and Lynch, Brewer’s conjecture (2002)
  command: check abd/no-majority
  finds: violates OperationsEnd
  verdict: refuted
  trace: abd/no-majority

- id: abd/compare-and-set
  claim: A read followed by a write makes a compare-and-set.
  source: Herlihy, Wait-Free Synchronization (1991), theorem 2, which says that registers cannot do it
  command: check abd/compare-and-set
  finds: violates OneWinner
  verdict: refuted
  trace: abd/both-win

- id: abd/consensus-can
  claim: On a replicated log, a compare-and-set is a single command, and only one client wins.
  source: Herlihy (1991); Schneider (1990)
  command: check compare-and-set/log
  finds: verified
  verdict: checked

# ---------------------------------------------------------------------------------------------------------------------
# Gossip

- id: gossip/converges
  claim: When writes stop, all copies become equal, whether nodes use push, pull or push-pull.
  source: Demers et al., Epidemic Algorithms for Replicated Database Maintenance (1987), section 1.3
  command: check gossip/liveness
  finds: verified
  verdict: checked

- id: gossip/converges-with-vectors
  claim: When writes stop, all copies end up with the same siblings.
  source: DeCandia et al., Dynamo (2007), section 4.7
  command: check gossip-vector/liveness
  finds: verified
  verdict: checked

- id: gossip/strong-eventual-consistency
  claim: >-
    Replicas that have received the same updates are in the same state, in whatever order and however often the updates
    arrived.
  source: Shapiro et al., Conflict-free Replicated Data Types (2011), strong eventual consistency
  command: check gossip-vector/same-writes
  finds: verified
  verdict: checked

- id: gossip/reads-are-current
  claim: A read shows every write that was acknowledged before.
  source: Vogels, Eventually Consistent (2009), which says that it need not
  command: check gossip/stale-read
  finds: violates NeverStale
  verdict: refuted
  trace: gossip/stale-read

- id: gossip/linearizable-in-java
  claim: Clients of the Java code see a linearizable register.
  source: Vogels (2009)
  command: simulate gossip --seed 5 --steps 100000 --consistency linearizable
  finds: not linearizable
  verdict: refuted

- id: gossip/acknowledged-writes-stay
  claim: If the last writer wins, an acknowledged write is never lost.
  source: >-
    Lakshman and Malik, Cassandra (2009); Kingsbury, Call Me Maybe, Cassandra (2013), which says that it may be lost
  command: check gossip/lost-write
  finds: violates NoWriteLost
  verdict: refuted
  trace: gossip/last-writer-wins-loses-a-write

- id: gossip/only-concurrent-writes-are-lost
  claim: With a Lamport clock, a write can be lost only to one that has not seen it.
  source: Lamport, Time, Clocks, and the Ordering of Events in a Distributed System (1978)
  command: check gossip/small
  finds: verified
  verdict: checked

- id: gossip/real-time-will-do
  claim: With clocks that are not synchronized, a write can be lost only to one that has not seen it.
  source: Kingsbury, The Trouble with Timestamps (2013)
  command: check gossip/skewed-clock
  finds: violates OnlyConcurrentLost
  verdict: refuted
  trace: gossip/skewed-clock-loses-a-write

- id: gossip/vectors-lose-nothing
  claim: >-
    With version vectors, no acknowledged write is lost, and two versions are siblings exactly when neither has seen the
    other.
  source: Parker et al., Detection of Mutual Inconsistency in Distributed Systems (1983); Mattern (1989)
  command: check gossip-vector/three-writes
  finds: verified
  verdict: checked

- id: gossip/rounds
  claim: >-
    An update reaches every node after log2 n + ln n rounds by push, log2 n + log2 ln n by pull, and log3 n + log2 ln n
    by push-pull, give or take a constant.
  source: Pittel (1987); Karp et al. (2000); Doerr and Kostrygin, Randomized Rumor Spreading Revisited (2017)
  command: spread --nodes 10,100,1000
  finds: means within 1.5 rounds of theory
  verdict: counted

# ---------------------------------------------------------------------------------------------------------------------
# Caches with a time to live, as in DNS

- id: dns-cache/bounded-staleness
  claim: A resolver's answer was correct at some time within the last TTL, if the TTL starts when the query is sent.
  source: Mockapetris, RFC 1034 (1987), section 3.6; Gray and Cheriton, Leases (1989)
  command: check dns-cache/small
  finds: verified
  verdict: checked

- id: dns-cache/from-arrival
  claim: A resolver's answer was correct at some time within the last TTL, if the TTL starts when the response arrives.
  source: Mockapetris, RFC 1035 (1987), section 6.1.3, where a cached time to live counts down
  command: check dns-cache/from-arrival
  finds: violates BoundedStaleness
  verdict: refuted
  trace: dns-cache/from-arrival

- id: dns-cache/stale-reads
  claim: A resolver may answer with a value that the authority has already replaced.
  source: Mockapetris, RFC 1034 (1987), section 2.3
  command: check dns-cache/stale-read
  finds: violates NeverStale
  verdict: shown
  trace: dns-cache/stale-read

- id: dns-cache/resolvers-disagree
  claim: Two resolvers may give different answers at the same time.
  source: Mockapetris, RFC 1034 (1987), section 2.3
  command: check dns-cache/disagree
  finds: violates NeverDisagree
  verdict: shown
  trace: dns-cache/disagree

- id: dns-cache/monotonic-reads
  claim: A client that reads at one resolver and then at another never sees an older value than before.
  source: Terry, Demers, Petersen, Spreitzer, Theimer and Welch, Session Guarantees (1994), section 3.2
  command: check dns-cache/new-then-old
  finds: violates MonotonicReads
  verdict: refuted
  trace: dns-cache/new-then-old

- id: dns-cache/linearizable
  claim: Clients that write at the authority and read at resolvers see a linearizable register.
  source: Herlihy and Wing, Linearizability (1990), section 2
  command: simulate dns-cache --seed 5 --steps 20000 --profile calm --consistency linearizable
  finds: not linearizable
  verdict: refuted

- id: dns-cache/convergence
  claim: After the last change at the authority, every client eventually gets the last value.
  source: Vogels, Eventually Consistent (2009), which names DNS
  command: check dns-cache/liveness
  finds: verified
  verdict: checked

# ---------------------------------------------------------------------------------------------------------------------
# CAP and BASE: one partition, two designs

- id: cap/consensus-stays-consistent
  claim: >-
    While a partition cuts off a Raft leader, the answers on the two sides do not contradict each other, and the
    majority gets answers.
  source: Gilbert and Lynch, Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services (2002)
  command: check raft/cut-off-majority
  finds: verified
  verdict: checked

- id: cap/consensus-is-not-available
  claim: While a partition cuts off a Raft leader, its clients still get answers.
  source: Gilbert and Lynch (2002), theorem 1
  command: check raft/cut-off-minority
  finds: violates MinorityAnswered
  verdict: refuted
  trace: raft/cut-off-minority

- id: cap/registers-are-not-available-either
  claim: A register needs no consensus, so a node that reaches no majority can read it.
  source: Gilbert and Lynch (2002), theorem 1, which is about a register
  command: check abd/no-majority
  finds: violates OperationsEnd
  verdict: refuted
  trace: abd/no-majority

- id: cap/gossip-is-available-and-disagrees
  claim: During a partition, gossip answers on both sides, and the answers are the same.
  source: Pritchett, BASE, An ACID Alternative (2008), which gives up consistency for availability
  command: check gossip/partition
  finds: violates SidesAgree
  verdict: refuted
  trace: gossip/partition

- id: cap/healed-consensus
  claim: When a partition heals, a leader that was cut off may have to drop commands, but none that it has acknowledged.
  source: Ongaro and Ousterhout (2014), section 5.3
  command: check raft/lost-suffix
  finds: violates NeverLostSuffix
  verdict: shown
  trace: raft/leader-crash-with-uncommitted-suffix

- id: cap/healed-gossip
  claim: When a partition heals, the last writer wins, and a write that was acknowledged on the other side may be lost.
  source: Kingsbury, Call Me Maybe, Cassandra (2013)
  command: check gossip/lost-write
  finds: violates NoWriteLost
  verdict: shown
  trace: gossip/last-writer-wins-loses-a-write

# ---------------------------------------------------------------------------------------------------------------------
# Consensus, and Basic Paxos

- id: consensus/one-value
  claim: If acceptors vote in ballots, and only for values that a quorum shows to be safe, at most one value is chosen.
  source: Lamport, The Part-Time Parliament (1998), section 2
  command: check voting/small
  finds: verified
  verdict: checked

- id: consensus/votes-at-any-size
  claim: With any number of acceptors and ballots, and any quorums that overlap, safe votes choose at most one value.
  source: Lamport (1998), section 2.1, theorem 1
  command: prove voting
  finds: proved Consensus!Agreement
  verdict: proved

- id: consensus/quorums-meet
  claim: Half of the acceptors are enough for a quorum.
  source: Lamport (1998), section 2.1, condition B2, which says that any two quorums overlap
  command: check voting/half-quorum
  finds: violates RefinesConsensus
  verdict: refuted

- id: basic-paxos/agreement
  claim: >-
    Two proposers never get two different values chosen, even if messages are lost, late or duplicated and nodes
    restart.
  source: Lamport, Paxos Made Simple (2001), section 2.2
  command: check basic-paxos/small
  finds: verified
  verdict: checked

- id: basic-paxos/safe-at-any-size
  claim: >-
    With any number of nodes, ballots and messages, Basic Paxos chooses at most one value, which a client has asked for,
    and no learner learns another.
  source: Lamport, Paxos Made Simple (2001), sections 2.1 and 2.2
  command: prove basic-paxos
  finds: proved Agreement, Nontriviality
  verdict: proved

- id: basic-paxos/first-round
  claim: The first round can succeed, with Prepare, Promise, Accept and Accepted.
  source: Lamport (2001), section 2.2
  command: check basic-paxos/first-round
  finds: violates NeverFirstRound
  verdict: shown
  trace: basic-paxos/first-round-is-successful

- id: basic-paxos/slow
  claim: A learner learns the value five message delays after a client has asked for it.
  source: Lamport, Fast Paxos (2006), section 2.2.1, which has the two phases
  command: show --delays basic-paxos/first-round-is-successful
  finds: 5 message delays
  verdict: counted
  trace: basic-paxos/first-round-is-successful

- id: basic-paxos/adopts
  claim: A proposer may have to give up its own value for one that was accepted before.
  source: Lamport (2001), section 2.2, P2c
  command: check basic-paxos/adopted
  finds: violates NeverAdopted
  verdict: shown
  trace: basic-paxos/second-proposer-adopts-a-value

- id: basic-paxos/must-adopt
  claim: A proposer may keep its own value, whatever the promises report.
  source: Lamport (2001), section 2.2, P2c
  command: check basic-paxos/own-value
  finds: violates Agreement
  verdict: refuted
  trace: basic-paxos/own-value

- id: basic-paxos/promises-on-disk
  claim: An acceptor that restarts may forget what it has promised.
  source: Lamport (2001), section 2.5, which says that it must not
  command: check basic-paxos/forget-promise
  finds: violates Agreement
  verdict: refuted
  trace: basic-paxos/forget-promise

- id: basic-paxos/ballots-are-unique
  claim: Two proposers may use the same ballot.
  source: Lamport (2001), section 2.5, which forbids it
  command: check basic-paxos/shared-ballot
  finds: violates OneValuePerBallot
  verdict: refuted
  trace: basic-paxos/shared-ballot

- id: basic-paxos/livelock
  claim: If no node stops and no message is lost, a value is eventually chosen.
  source: Lamport (2001), section 2.4; Fischer, Lynch and Paterson (1985), which explain why no protocol can promise it
  command: check basic-paxos/livelock
  finds: violates ValueLearned
  verdict: refuted
  trace: basic-paxos/livelock

- id: basic-paxos/left-open
  claim: >-
    Basic Paxos does not say when a proposer should try again. If only one proposer keeps trying, a value is learned.
  source: >-
    Lamport (2001), section 2.4, on a distinguished proposer; basic-paxos/livelock shows what happens if all try again
    at once
  command: check basic-paxos/stable-proposer
  finds: verified
  verdict: checked

- id: basic-paxos/linearizable
  claim: Clients that propose to any node, even under faults, are all told the same value, and one of them proposed it.
  source: Lamport (2001), section 2.1
  command: simulate basic-paxos --seed 5 --steps 200000
  finds: linearizable
  verdict: tested

# ---------------------------------------------------------------------------------------------------------------------
# Multi-Paxos

- id: multi-paxos/safe-for-any-size
  claim: The rules of Multi-Paxos commit one command in each slot, with any number of nodes, ballots and slots.
  source: Lamport (2001), sections 2.2 and 3
  command: prove multi-paxos-rules
  finds: proved ChosenStays, Agreement, HighestSuffices
  verdict: proved

- id: multi-paxos/forgetting-is-safe
  claim: >-
    The rules of Multi-Paxos stay safe with each node's own log, with snapshots, and with new disks that ask all other
    nodes at one instant, after which no message of the lost disk arrives. One disk is lost at a time.
  source: Chandra, Griesemer and Redstone, Paxos Made Live (2007), sections 5.1 and 5.5; the rule for disks is ours
  command: prove multi-paxos-log-rules
  finds: proved AppliedIsCommitted, Agreement, Consistency
  verdict: proved

- id: multi-paxos/read-index-is-safe
  claim: >-
    Under the rules of Multi-Paxos, a leader's read that asks a quorum sees all that was committed when it began.
  source: Ongaro (2014), section 6.4, which is about Raft
  command: prove multi-paxos-read-rules
  finds: proved ReadsLinearizable
  verdict: proved

- id: multi-paxos/keeps-the-rules
  claim: The textbook version of Multi-Paxos keeps the rules that are proved safe.
  source: Lamport (2001), section 3
  command: check multi-paxos/rules
  finds: verified
  verdict: checked

- id: multi-paxos/complete-keeps-the-rules
  claim: >-
    Multi-Paxos with snapshots, reads and replaced disks keeps the rules that are proved safe, in one scripted situation
    for each pair of its features.
  source: Chandra, Griesemer and Redstone, Paxos Made Live (2007), section 5
  command: check multi-paxos-complete/rules
  finds: verified
  verdict: checked

- id: multi-paxos/refines-the-log
  claim: One instance of Paxos per slot gives one log that only grows.
  source: Lamport (2001), section 3
  command: check multi-paxos-complete/small
  finds: verified
  verdict: checked

- id: multi-paxos/three-delays
  claim: A stable leader knows that a command is chosen three message delays after a client has asked for it.
  source: Lamport (2006), section 2.4.2
  command: show --delays multi-paxos-complete/first-commit
  finds: 3 message delays
  verdict: counted
  trace: multi-paxos-complete/first-commit

- id: multi-paxos/gaps
  claim: A slot may be chosen before the one in front of it. A new leader fills the gap with a no-op.
  source: Lamport (2001), section 3
  command: check multi-paxos-complete/gap-filled
  finds: violates NeverFilled
  verdict: shown
  trace: multi-paxos-complete/gap-filled

- id: multi-paxos/two-leaders
  claim: There is never more than one leader.
  source: Lamport (2001), section 3, which does not require it
  command: check multi-paxos-complete/two-leaders
  finds: violates NeverTwoLeaders
  verdict: refuted
  trace: multi-paxos-complete/two-leaders

- id: multi-paxos/phase-one-for-all-slots
  claim: A new leader needs phase 1 only for the slots that it knows of, and may use the next slot without it.
  source: Lamport (2001), section 3, where phase 1 covers all slots at once
  command: check multi-paxos-complete/uncovered-slot
  finds: violates ChosenStays
  verdict: refuted
  trace: multi-paxos-complete/uncovered-slot

- id: multi-paxos/live
  claim: In a stable cluster, a leader is elected, its proposals are committed, and lagging nodes catch up.
  source: Lamport (2001), section 3
  command: check multi-paxos-complete/liveness
  finds: verified
  verdict: checked

- id: multi-paxos/linearizable
  claim: A store that Multi-Paxos replicates is linearizable under faults.
  source: Herlihy and Wing, Linearizability (1990), which defines the word
  command: simulate multi-paxos-complete --seed 5 --steps 200000
  finds: linearizable
  verdict: tested

- id: multi-paxos/snapshots
  claim: A node may replace the first slots of its log by a snapshot, and send the snapshot to a node that lacks them.
  source: Chandra, Griesemer and Redstone, Paxos Made Live (2007), section 5.5
  command: check multi-paxos-complete/compaction
  finds: verified
  verdict: checked

- id: multi-paxos/promise-of-nothing
  claim: >-
    An acceptor may report a compacted slot as empty in a promise, because another acceptor still knows its command.
  source: >-
    Van Renesse and Altinbuken, Paxos Made Moderately Complex (2015), section 4.2, where the promise says how far the
    acceptor has compacted its log
  command: check multi-paxos-complete/compacted-as-empty
  finds: violates CompactedStays
  verdict: refuted
  trace: multi-paxos-complete/compacted-as-empty

- id: multi-paxos/emptied-disk
  claim: A node whose disk was lost may join again as a new one, because a quorum still has every chosen command.
  source: Chandra, Griesemer and Redstone (2007), section 5.1, on disk corruption
  command: check multi-paxos-complete/emptied-disk
  finds: violates RefinesReplicatedLog
  verdict: refuted
  trace: multi-paxos-complete/emptied-disk

- id: multi-paxos/replaced-disk
  claim: A node with a new disk may accept proposals at once, if it votes only when it knows what was chosen before.
  source: Chandra, Griesemer and Redstone (2007), section 5.1, where it does not accept proposals either
  command: check multi-paxos-complete/replaced
  finds: verified
  verdict: checked

- id: multi-paxos/leader-reads-alone
  claim: A leader may answer reads from its own copy, because every command goes through it.
  source: >-
    Chandra, Griesemer and Redstone (2007), section 5.2, which says that this requires a lease or an instance of Paxos
  command: check multi-paxos-complete/unasked-read
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: multi-paxos-complete/unasked-read

- id: multi-paxos/new-leader-reads
  claim: A newly elected leader may answer reads as soon as a quorum confirms them.
  source: Ongaro (2014), section 6.4, where the leader must commit an entry first
  command: check multi-paxos-complete/early-read
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: multi-paxos-complete/early-read

- id: multi-paxos/reads-by-quorum
  claim: Reads that take no slot are linearizable under faults, if a quorum confirms them.
  source: Ongaro (2014), section 6.4
  command: simulate multi-paxos-complete --seed 5 --steps 200000 --reads quorum
  finds: linearizable
  verdict: tested

# ---------------------------------------------------------------------------------------------------------------------
# Fast Paxos

- id: fast-paxos/agreement
  claim: Fast Paxos chooses at most one value, although acceptors vote for values that clients send them directly.
  source: Lamport, Fast Paxos (2006), section 3
  command: check fast-paxos/small
  finds: verified
  verdict: checked

- id: fast-paxos/two-delays
  claim: A learner learns the value two message delays after a client has asked for it, if no other client asks.
  source: Lamport (2006), sections 1 and 3
  command: show --delays fast-paxos/two-delays
  finds: 2 message delays
  verdict: counted
  trace: fast-paxos/two-delays

- id: fast-paxos/collision
  claim: The values of clients that ask at the same time may collide, and the coordinator has to pick one of them.
  source: Lamport (2006), section 3.2
  command: check fast-paxos/collision
  finds: violates NeverResolved
  verdict: shown
  trace: fast-paxos/collision

- id: fast-paxos/larger-quorums
  claim: A fast quorum may be as small as a classic one, because any two quorums overlap.
  source: Lamport (2006), section 3.1, the quorum requirement
  command: check fast-paxos/small-fast-quorum
  finds: violates Agreement
  verdict: refuted
  trace: fast-paxos/small-fast-quorum

# ---------------------------------------------------------------------------------------------------------------------
# Raft

- id: raft/safe
  claim: >-
    Raft guarantees Election Safety, Leader Append-Only, Log Matching, Leader Completeness and State Machine Safety.
  source: Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (2014), figure 3
  command: check raft/small
  finds: verified
  verdict: checked

- id: raft/rules-are-safe
  claim: >-
    With any number of nodes, terms and entries, the rules of Raft guarantee Election Safety, Leader Append-Only, Log
    Matching, Leader Completeness and State Machine Safety, also through changes of members whose quorums overlap.
  source: Ongaro and Ousterhout (2014), figure 3; Ongaro (2014), chapter 4 and appendix B, with the fix of 2015
  command: prove raft-log-rules
  finds: proved ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, LeaderAppendOnly
  verdict: proved

- id: raft/snapshots-are-safe
  claim: The rules of Raft stay safe if snapshots replace committed entries, and are sent in their place.
  source: Ongaro (2014), chapter 5
  command: prove raft-snapshot-rules
  finds: proved SnapshotsAreCommitted, SnapshotsOnlyGrow
  verdict: proved

- id: raft/read-index-is-safe
  claim: Under the rules of Raft, a leader's read by ReadIndex sees all that was committed when it began.
  source: Ongaro (2014), section 6.4, but the read is served from the leader's present commit index
  command: prove raft-read-rules
  finds: proved ReadsLinearizable
  verdict: proved

- id: raft/single-changes-are-safe
  claim: If one voter joins or leaves, old and new majorities overlap, and the rules of Raft stay safe.
  source: Ongaro (2014), section 4.1
  command: prove raft-member-rules
  finds: proved MajoritiesMeet
  verdict: proved

- id: raft/keeps-the-rules
  claim: Raft as in the paper keeps the rules that are proved safe.
  source: Ongaro and Ousterhout (2014), figure 2
  command: check raft/rules
  finds: verified
  verdict: checked

- id: raft/complete-keeps-the-rules
  claim: With snapshots, restarts, membership changes and leadership transfers, Raft keeps the rules that are proved safe.
  source: Ongaro (2014), chapters 3 to 5
  command: check raft-complete/rules
  finds: verified
  verdict: checked

- id: raft/refines-the-log
  claim: Raft gives one log that only grows.
  source: Ongaro and Ousterhout (2014), section 2
  command: check raft/refinement
  finds: verified
  verdict: checked

- id: raft/two-leaders
  claim: There is never more than one leader.
  source: Ongaro and Ousterhout (2014), figure 3, which promises it only within a term
  command: check raft/two-leaders
  finds: violates NeverTwoLeaders
  verdict: refuted
  trace: raft/two-leaders

- id: raft/split-vote
  claim: Votes may be split, so that no leader is elected.
  source: Ongaro and Ousterhout (2014), section 5.2
  command: check raft/split-vote
  finds: violates NeverSplitVote
  verdict: shown
  trace: raft/split-vote

- id: raft/random-timeouts
  claim: A leader is eventually elected, even if all election timeouts are equal.
  source: Ongaro and Ousterhout (2014), section 5.2, which explains why they are random
  command: check raft/endless-split-vote
  finds: violates LeaderElected
  verdict: refuted
  trace: raft/endless-split-vote

- id: raft/live
  claim: In a stable cluster, a leader is elected and commits the requests of its clients.
  source: Ongaro and Ousterhout (2014), section 5.6
  command: check raft/liveness
  finds: verified
  verdict: checked

- id: raft/figure-8
  claim: An entry that a quorum holds is committed, whatever its term.
  source: Ongaro and Ousterhout (2014), section 5.4.2 and figure 8, which refute it
  command: check raft/commit-by-counting
  finds: violates StateMachineSafety
  verdict: refuted
  trace: raft/figure-8

- id: raft/completeness-by-entry-term
  claim: A leader has every committed entry whose term is earlier than its own.
  source: github.com/microsoft/CCF/pull/7970, which corrects this form of Leader Completeness
  command: check raft/completeness-by-entry-term
  finds: violates CompletenessByEntryTerm
  verdict: refuted
  trace: raft/completeness-by-entry-term

- id: raft/up-to-date
  claim: A node may vote for any candidate, whatever the candidate's log.
  source: Ongaro and Ousterhout (2014), section 5.4.1, the election restriction
  command: check raft/any-log-wins
  finds: violates LeaderCompleteness
  verdict: refuted
  trace: raft/any-log-wins

- id: raft/votes-on-disk
  claim: A node that restarts may forget whom it has voted for.
  source: Ongaro and Ousterhout (2014), figure 2, which keeps the vote on disk
  command: check raft/forget-vote
  finds: violates ElectionSafety
  verdict: refuted
  trace: raft/forget-vote

- id: raft/uncommitted-is-overwritten
  claim: A later leader may overwrite an uncommitted entry of an earlier leader.
  source: Ongaro and Ousterhout (2014), section 5.3 and figure 7
  command: check raft/lost-suffix
  finds: violates NeverLostSuffix
  verdict: shown
  trace: raft/leader-crash-with-uncommitted-suffix

- id: raft/timed-out-and-kept
  claim: A write may be committed after its client has given up on it.
  source: Ongaro and Ousterhout (2014), section 8
  command: check raft/committed-after-timeout
  finds: violates NeverCommittedAfterTimeout
  verdict: shown
  trace: raft/client-timeout-then-committed

- id: raft/timed-out-and-lost
  claim: A write may be lost after its client has given up on it.
  source: Ongaro and Ousterhout (2014), section 8
  command: check raft/overwritten-after-timeout
  finds: violates NeverOverwrittenAfterTimeout
  verdict: shown
  trace: raft/client-timeout-then-overwritten

- id: raft/three-delays
  claim: A leader knows that a command is committed three message delays after a client has asked for it.
  source: Ongaro and Ousterhout (2014), section 5.3, a single round of messages
  command: show --delays raft/first-commit
  finds: 3 message delays
  verdict: counted
  trace: raft/first-commit

- id: raft/linearizable
  claim: A store that Raft replicates is linearizable under faults, if reads go through the log.
  source: Ongaro and Ousterhout (2014), section 8
  command: simulate raft --seed 7 --steps 200000
  finds: linearizable
  verdict: tested

- id: raft/local-reads
  claim: A store that Raft replicates is linearizable, even if any node answers reads from its own copy.
  source: Ongaro and Ousterhout (2014), section 8, on stale reads
  command: simulate raft --seed 5 --steps 300000 --reads local --consistency linearizable
  finds: not linearizable
  verdict: refuted

# ---------------------------------------------------------------------------------------------------------------------
# Raft, complete

- id: raft-complete/safe
  claim: Raft keeps its guarantees with snapshots, membership changes, leadership transfers and reads, in any order.
  source: Ongaro (2014), chapters 3 to 6
  command: check raft-complete/whole
  finds: verified
  verdict: checked

- id: raft-complete/linearizable
  claim: >-
    A store that Raft replicates is linearizable under faults, even during membership changes, leadership transfers and
    compaction.
  source: Ongaro (2014), chapters 3 to 6
  command: simulate raft-complete --seed 5 --steps 200000
  finds: linearizable
  verdict: tested

- id: raft/rejoining
  claim: Even without PreVote, a node whose link comes and goes does no harm.
  source: Ongaro (2014), section 9.6, which says that it does
  command: check raft/flapping
  finds: violates LeaderForGood
  verdict: refuted
  trace: raft/flapping

- id: raft-complete/pre-vote
  claim: With PreVote, a node whose link comes and goes deposes no leader.
  source: Ongaro (2014), section 9.6
  command: check raft-complete/sick-node
  finds: verified
  verdict: checked

- id: raft-complete/pre-votes-bind
  claim: A node that grants a pre-vote may move to the candidate's term at once.
  source: Ongaro (2014), section 9.6, where granting a pre-vote changes nothing
  command: check raft-complete/go-along
  finds: violates GrantsBindNobody
  verdict: refuted
  trace: raft-complete/go-along

- id: raft-complete/candidates-are-heard
  claim: >-
    A node that hears from its leader may still answer another candidate and move to its term, because that deposes no
    leader.
  source: Ongaro (2014), section 4.2.3, where the node keeps its term
  command: check raft-complete/regards
  finds: violates CandidatesDeposeNobody
  verdict: refuted
  trace: raft-complete/regards

- id: raft-complete/check-quorum
  claim: With check-quorum, a leader that is cut off steps down after a while.
  source: Ongaro (2014), section 6.2
  command: check raft-complete/sick-node
  finds: verified
  verdict: checked

- id: raft-complete/no-check-quorum
  claim: A leader that is cut off steps down after a while, even if it does not check who answers.
  source: Ongaro (2014), section 6.2, on stale leaders
  command: check raft-complete/no-check-quorum
  finds: violates StepsDown
  verdict: refuted
  trace: raft-complete/no-check-quorum

- id: raft-complete/snapshots
  claim: A node may replace committed entries by a snapshot, and send the snapshot to a node that lacks them.
  source: Ongaro (2014), section 5.1
  command: check raft-complete/snapshots
  finds: verified
  verdict: checked

- id: raft-complete/late-snapshot
  claim: A snapshot contains only committed entries, so a follower may always replace its log by it.
  source: Ongaro (2014), figure 5.3, where the entries after the snapshot may stay
  command: check raft-complete/late-snapshot
  finds: violates CommitIndexMonotonic
  verdict: refuted
  trace: raft-complete/late-snapshot

- id: raft-complete/drop-what-follows
  claim: A follower that installs a snapshot may drop the entries after it, because the leader sends them again.
  source: Ongaro (2014), figure 5.3, where they stay if they also follow it in the leader's log
  command: check raft-complete/drop-what-follows
  finds: violates MatchedIsHeld
  verdict: refuted
  trace: raft-complete/drop-what-follows

- id: raft-complete/term-zero
  claim: The term of a compacted entry no longer matters, and may count as 0.
  source: Ongaro and Ousterhout (2014), section 7, where a snapshot keeps the term of its last entry
  command: check raft-complete/term-zero
  finds: violates StateMachineSafety
  verdict: refuted
  trace: raft-complete/term-zero

- id: raft-complete/without-configuration
  claim: A snapshot needs only the state machine's state, and the index and term of its last entry.
  source: Ongaro and Ousterhout (2014), section 7, where a snapshot also keeps the configuration
  command: check raft-complete/without-configuration
  finds: violates StateMachineSafety
  verdict: refuted
  trace: raft-complete/without-configuration

- id: raft-complete/one-voter-at-a-time
  claim: The cluster may change by one voter at a time while it runs.
  source: Ongaro (2014), section 4.1
  command: check raft-complete/membership
  finds: verified
  verdict: checked

- id: raft-complete/two-majorities
  claim: >-
    A new leader may change the cluster by one voter at once, because quorums of the old and the new configuration
    overlap.
  source: Ongaro (2014), section 4.1; refuted by its author, "bug in single-server membership changes" (raft-dev, 10 July 2015)
  command: check raft-complete/two-majorities
  finds: violates StateMachineSafety
  verdict: refuted
  trace: raft-complete/two-majorities

- id: raft-complete/learners-count
  claim: A learner may count towards a quorum, because it holds what it acknowledges.
  source: Ongaro (2014), section 4.2.1, where it does not count
  command: check raft-complete/learners-count
  finds: violates LeaderCompleteness
  verdict: refuted
  trace: raft-complete/learners-count

- id: raft-complete/learner-votes
  claim: >-
    A node votes even if its own log does not list it as a voter, so a new leader is elected after the one that added it
    has died.
  source: Ongaro (2014), section 4.1, where a node votes without looking at its configuration
  command: check raft-complete/learner-votes
  finds: verified
  verdict: checked

- id: raft-complete/learner-refuses
  claim: A node may refuse to vote if its own log does not list it as a voter, because there are other voters.
  source: Ongaro (2014), section 4.1, where a node votes without looking at its configuration
  command: check raft-complete/learner-refuses
  finds: violates AnotherLeads
  verdict: refuted
  trace: raft-complete/learner-refuses

- id: raft-complete/demoted
  claim: >-
    A node whose log removes it as a voter still stands for election until that change is committed, so the cluster gets
    a leader.
  source: Ongaro (2014), section 4.2.2
  command: check raft-complete/demoted
  finds: verified
  verdict: checked

- id: raft-complete/only-voters-stand
  claim: A node need not stand for election if its own log does not list it as a voter.
  source: Ongaro (2014), section 4.2.2, where it must until that change is committed
  command: check raft-complete/only-voters-stand
  finds: violates SomebodyLeads
  verdict: refuted
  trace: raft-complete/only-voters-stand

- id: raft-complete/stands-by-committed
  claim: >-
    A node can tell whether it may stand for election from its latest configuration and the last one that it knows to be
    committed.
  source: >-
    found by the simulator; Ongaro (2014), section 4.2.2, says only that a server outside its latest configuration may
    campaign
  command: check raft-complete/stands-by-committed
  finds: violates SomebodyLeads
  verdict: refuted
  trace: raft-complete/stands-by-committed

- id: raft-complete/stays-in-contact
  claim: A node that may not stand for election need not notice that its leader is gone.
  source: found by the simulator; Ongaro (2014), section 4.2.3, where a node that has a leader does not vote
  command: check raft-complete/stays-in-contact
  finds: violates AnotherLeads
  verdict: refuted

- id: raft-complete/transferred
  claim: A leader may transfer leadership to another node, which stands for election at once and wins.
  source: Ongaro (2014), section 3.10
  command: check raft-complete/transferred
  finds: violates NeverTransferred
  verdict: shown
  trace: raft-complete/transfer

- id: raft-complete/transfers-are-safe
  claim: A leadership transfer is safe, even if the leader aborts it.
  source: Ongaro (2014), section 3.10
  command: check raft-complete/transfer
  finds: verified
  verdict: checked

- id: raft-complete/reads
  claim: >-
    A leader may answer a read without a log entry, once a quorum has answered a message that it sent after the read
    began.
  source: Ongaro (2014), section 6.4
  command: check raft-complete/reads-left-behind
  finds: verified
  verdict: checked

- id: raft-complete/nobody-is-asked
  claim: A leader may answer reads from its own copy, because every command goes through it.
  source: Ongaro (2014), section 6.4, which explains why not
  command: check raft-complete/nobody-is-asked
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: raft-complete/nobody-is-asked

- id: raft-complete/read-early
  claim: A newly elected leader has every committed entry, so it may answer reads as soon as a quorum confirms them.
  source: Ongaro (2014), section 6.4, step 1, where it commits an entry of its own first
  command: check raft-complete/read-early
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: raft-complete/read-early

- id: raft-complete/late-answer
  claim: A node that answers a leader follows it, so any answer confirms all reads that have begun.
  source: Ongaro (2014), section 6.4, step 3, where the leader waits for a new round of heartbeats
  command: check raft-complete/late-answer
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: raft-complete/late-answer

- id: raft-complete/reads-in-java
  claim: Reads without a log entry are linearizable under faults, if a quorum confirms them.
  source: Ongaro (2014), section 6.4
  command: simulate raft-complete --seed 5 --steps 200000 --reads quorum
  finds: linearizable
  verdict: tested

- id: raft-complete/lease
  claim: >-
    A leader that a quorum has just answered may answer a read at once, if clocks run at about the same rate and
    restarts take long enough.
  source: Ongaro (2014), section 6.4.1
  command: check raft-complete/lease
  finds: verified
  verdict: checked

- id: raft-complete/any-clock
  claim: A leader that a quorum has just answered may answer a read at once, whatever the clocks do.
  source: Ongaro (2014), section 6.4.1, which says that this requires bounded clock drift
  command: check raft-complete/any-clock
  finds: violates LeaseReadsLinearizable
  verdict: refuted
  trace: raft-complete/any-clock

- id: raft-complete/lease-through-transfer
  claim: A leader keeps its lease after it has asked another node to take over.
  source: Ongaro (2014), sections 3.10 and 6.4.1
  command: check raft-complete/lease-through-transfer
  finds: violates LeaseReadsLinearizable
  verdict: refuted
  trace: raft-complete/lease-through-transfer

- id: raft-complete/leases-in-java
  claim: Reads by lease are linearizable under faults, if clocks behave as leases assume.
  source: Ongaro (2014), section 6.4.1
  command: simulate raft-complete --seed 5 --steps 200000 --reads lease
  finds: linearizable
  verdict: tested

- id: raft-complete/pipelined
  claim: A leader may send a batch of entries while the previous one is still in flight.
  source: Ongaro (2014), section 10.2
  command: check raft-complete/pipelined
  finds: violates NeverPipelined
  verdict: shown
  trace: raft-complete/pipelined

- id: raft-complete/pipelines-are-safe
  claim: Pipelining batches is safe, even if messages are lost or overtake each other.
  source: Ongaro (2014), section 10.2
  command: check raft-complete/pipeline
  finds: verified
  verdict: checked

- id: raft-complete/send-and-believe
  claim: A leader that pipelines batches may assume that a follower holds everything it was sent.
  source: Ongaro (2014), section 10.2, where sending moves only nextIndex
  command: check raft-complete/send-and-believe
  finds: violates MatchedIsHeld
  verdict: refuted
  trace: raft-complete/send-and-believe

# ---------------------------------------------------------------------------------------------------------------------
# ZAB and ZooKeeper

- id: zab/safe
  claim: Zab guarantees integrity, total order, agreement, local and global primary order, and primary integrity.
  source: Junqueira, Reed and Serafini, Zab, High-performance broadcast for primary-backup systems (2011), section 3
  command: check zab-complete/small
  finds: verified
  verdict: checked

- id: zab/proved
  claim: >-
    With any number of servers, epochs and transactions, Zab's rules guarantee one leader per epoch, agreement, local
    and global primary order, and primary integrity.
  source: Junqueira, Reed and Serafini (2011), section 3
  command: prove zab-rules
  finds: proved OneLeaderPerEpoch, Agreement, LocalPrimaryOrder, GlobalPrimaryOrder, PrimaryIntegrity
  verdict: proved

- id: zab/forgetting-is-safe
  claim: >-
    The rules of Zab stay safe with each node's own log, with snapshots, and with new disks that ask all other nodes at
    one instant, after which no message of the lost disk arrives. One disk is lost at a time.
  source: Junqueira, Reed and Serafini (2011), section IV; the rule for disks is ours
  command: prove zab-log-rules
  finds: proved DeliveredIsCommitted, Agreement, PrimaryIntegrity, SnapshotsKept
  verdict: proved

- id: zab/read-index-is-safe
  claim: >-
    Under the rules of Zab, a leader's read that asks a quorum sees all that was committed when it began.
  source: Ongaro (2014), section 6.4, which is about Raft
  command: prove zab-read-rules
  finds: proved ReadsLinearizable
  verdict: proved

- id: zab/keeps-the-rules
  claim: Zab as in the paper keeps the rules that are proved safe.
  source: Junqueira, Reed and Serafini (2011), section 4
  command: check zab/rules
  finds: verified
  verdict: checked

- id: zab/complete-keeps-the-rules
  claim: >-
    Zab with ZooKeeper's synchronization keeps the rules that are proved safe, in scripted situations with snapshots,
    restarts and lost disks.
  source: Medeiros, ZooKeeper's atomic broadcast protocol, theory and practice (2012)
  command: check zab-complete/rules
  finds: verified
  verdict: checked

- id: zab/one-epoch
  claim: Zab needs only one epoch, so a server may report the epoch that it accepts as that of its history.
  source: Junqueira, Reed and Serafini (2011), section 4, which keeps two
  command: check zab-rules/one-epoch
  finds: violates Agreement
  verdict: refuted

- id: zab/same-as-raft
  claim: Like Raft, Zab gives one log that only grows.
  source: the textbook, which calls Zab basically the same as Raft
  command: check zab-complete/refinement
  finds: verified
  verdict: checked

- id: zab/not-the-same-as-raft
  claim: Like a Zab leader, a Raft leader commits the entries of earlier leaders before it accepts a command.
  source: Junqueira, Reed and Serafini (2011), section 3, primary integrity
  command: check raft/primary-integrity
  finds: violates PrimaryIntegrity
  verdict: refuted
  trace: raft/primary-integrity

- id: zab/late-follower
  claim: A primary may leave a late follower out of its proposals until that follower has acknowledged its history.
  source: Junqueira, Reed and Serafini (2011), section 4, steps l.3.3 and l.3.4
  command: check zab/leave-out
  finds: violates TotalOrder
  verdict: refuted
  trace: zab/leave-out

- id: zab/takes-over-the-latest-history
  claim: A new leader may keep its own history, whatever the others have.
  source: Junqueira, Reed and Serafini (2011), section 4, step l.1.2
  command: check zab-complete/own-history
  finds: violates DeliveredSurvives
  verdict: refuted
  trace: zab-complete/own-history

- id: zab/lost
  claim: A transaction that a leader has broadcast may be lost with it.
  source: Junqueira, Reed and Serafini (2011), section 3
  command: check zab-complete/lost
  finds: violates NeverLost
  verdict: shown
  trace: zab-complete/lost

- id: zab/wiped-disk
  claim: A server whose disk was wiped may vote as if it were new.
  source: ZOOKEEPER-261
  command: check zab-complete/wiped
  finds: violates DeliveredSurvives
  verdict: refuted
  trace: zab-complete/wiped

- id: zab/replaced-disk
  claim: >-
    A server that has lost its disk may return with an empty one, if it does not vote before it has received the history
    of a current epoch.
  source: Liskov and Cowling, Viewstamped Replication Revisited (2012), section 4.3, for that protocol
  command: check zab-complete/replaced
  finds: verified
  verdict: checked

- id: zab/history-before-epoch
  claim: A follower may write a new epoch to disk before the initial history of that epoch.
  source: ZOOKEEPER-4643
  command: check zab-complete/epoch-first
  finds: violates DeliveredSurvives
  verdict: refuted
  trace: zab-complete/epoch-first

- id: zab/live
  claim: In a stable cluster, a leader is established, and all servers that are up follow it and deliver its requests.
  source: Medeiros, ZooKeeper's atomic broadcast protocol (2012)
  command: check zab-complete/liveness
  finds: verified
  verdict: checked

- id: zab/elected
  claim: Zab that uses Fast Leader Election to find its leaders is still Zab.
  source: Medeiros (2012)
  command: check zookeeper/small
  finds: verified
  verdict: checked

- id: zab/compacts
  claim: Servers that replace delivered transactions by snapshots still give one log that only grows.
  source: Hunt, Konar, Junqueira and Reed (2010), section 4.3
  command: check zab-complete/compaction-refinement
  finds: verified
  verdict: checked

- id: zab/dirty-snapshot
  claim: A server may include everything that it has logged in a snapshot.
  source: ZOOKEEPER-1549, 1558
  command: check zab-complete/cut-snapshot
  finds: violates SnapshotsKept
  verdict: refuted
  trace: zab-complete/cut-snapshot

- id: zookeeper/local-reads-are-sequential
  claim: A client that reads from any server's own copy never goes back in time, and sees all writes in one order.
  source: Hunt, Konar, Junqueira and Reed, ZooKeeper (2010), section 2.3
  command: check zab-complete/local-reads
  finds: verified
  verdict: checked

- id: zookeeper/local-reads-are-stale
  claim: A client that reads from any server's own copy sees everything that other clients have seen before.
  source: Hunt, Konar, Junqueira and Reed (2010), section 2.3, which says that it need not
  command: check zab-complete/stale-read
  finds: violates LocalReadsLinearizable
  verdict: refuted
  trace: zab-complete/stale-read

- id: zookeeper/sync
  claim: A read after a sync sees everything that other clients have seen before.
  source: Hunt, Konar, Junqueira and Reed (2010), section 2.3; ZOOKEEPER-1675, which says that sync asks no quorum
  command: check zab-complete/sync-asks-no-quorum
  finds: violates SyncedReadsLinearizable
  verdict: refuted
  trace: zab-complete/sync-asks-no-quorum

- id: zookeeper/sync-in-java
  claim: Clients of the Java code that sync before they read see a linearizable store.
  source: ZOOKEEPER-1675
  command: >-
    simulate zab-complete --nodes 3 --seed 1 --steps 100000 --reads sync --consistency linearizable
    --profile partitions --set clients=5 --set think=1000 --set skew=2
  finds: not linearizable
  verdict: refuted

- id: zookeeper/read-behind-a-write
  claim: A client that writes before it reads sees everything that other clients have seen before.
  source: ZOOKEEPER-1675, which proposes this
  command: check zab-complete/read-behind-write
  finds: verified
  verdict: checked

- id: zab/round-of-reads
  claim: >-
    If a quorum answers a leader after a read began, the leader has delivered everything that any server had delivered
    by then.
  source: Ongaro, Consensus, Bridging Theory and Practice (2014), section 6.4, for Raft
  command: check zab-complete/reads-three
  finds: verified
  verdict: checked

- id: zab/asks-nobody
  claim: A leader that knows of no other leader may answer reads from what it has delivered.
  source: ZOOKEEPER-1675
  command: check zab-complete/read-without-round
  finds: violates ReadsLinearizable
  verdict: refuted
  trace: zab-complete/read-without-round

- id: zab/round-of-reads-in-java
  claim: Clients of Zab's Java code see a linearizable store if a quorum confirms their reads.
  source: Ongaro (2014), section 6.4, for Raft
  command: >-
    simulate zab-complete --nodes 3 --seed 1 --steps 100000 --reads quorum
    --profile partitions --set clients=5 --set think=1000 --set skew=2
  finds: linearizable
  verdict: tested

- id: zookeeper/sessions-remember
  claim: A client may go on at any server, whatever it has seen before, and never goes back in time.
  source: Hunt, Konar, Junqueira and Reed (2010), section 4.4, where a server refuses a client that has seen more
  command: check zab-complete/any-server
  finds: violates SequentiallyConsistent
  verdict: refuted
  trace: zab-complete/any-server

# ---------------------------------------------------------------------------------------------------------------------
# etcd's data

- id: etcd/watch-guarantees
  claim: A client's watch is ordered, unique, reliable, atomic, resumable and bookmarkable, at any server.
  source: etcd, "KV API guarantees"
  command: check etcd-watches/small
  finds: verified
  verdict: checked

- id: etcd/progress-of-the-server
  claim: A progress notification may name the revision of the server.
  source: etcd #15220, where it did
  command: check etcd-watches/progress
  finds: violates Reliable
  verdict: refuted

- id: etcd/compacted-deletions
  claim: A compaction may forget the deletions of its own revision.
  source: etcd #18089, where it did
  command: check etcd/lost-deletion
  finds: violates EventsAreKept
  verdict: refuted

# ---------------------------------------------------------------------------------------------------------------------
# Forwarding, reads at followers, and the expiry of sessions

- id: forwarding/reads-at-followers
  claim: A follower that waits until it has applied the leader's read index gives linearizable reads.
  source: Ongaro (2014), section 6.4
  command: check forwarding/restart
  finds: verified
  verdict: checked

- id: forwarding/numbered-questions
  claim: A follower that counts its questions from 1 in each process can tell which question an answer belongs to.
  source: Quorate's own server, which once did this
  command: check forwarding/former-life
  finds: violates ReadsLinearizable
  verdict: refuted

- id: forwarding/sessions-last
  claim: A session expires only if no sign of life was confirmed within its timeout.
  source: Hunt et al., ZooKeeper (2010), sections 2.1 and 4.4
  command: check forwarding/leads-again
  finds: verified
  verdict: checked

- id: forwarding/expiry-by-a-plain-entry
  claim: It is enough that only a leader proposes the entry that ends a session.
  source: Quorate's own server, which once did this over Multi-Paxos
  command: check forwarding/deposed-leader
  finds: violates SessionsLast
  verdict: refuted
