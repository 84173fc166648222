/** A solution of the exercise, as it was written from the paper and the messages of the judge alone. */
final class MyRaft extends Node {
    @Override
    void timeout() {
        if (role == Role.LEADER) {
            return;
        }
        currentTerm++;
        role = Role.CANDIDATE;
        votedFor = id;
        votesGranted.clear();
        votesGranted.add(id);
        for (String peer : peers) {
            send(new RequestVote(id, peer, currentTerm, lastLogIndex(), termAt(lastLogIndex())));
        }
    }

    private void adopt(int term) {
        if (term > currentTerm) {
            currentTerm = term;
            votedFor = null;
            role = Role.FOLLOWER;
        }
    }

    @Override
    void handleRequestVote(RequestVote m) {
        adopt(m.term());
        int lastTerm = termAt(lastLogIndex());
        boolean isUpToDate =
                m.lastLogTerm() > lastTerm || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastLogIndex();
        boolean granted =
                m.term() == currentTerm && (votedFor == null || votedFor.equals(m.from())) && isUpToDate;
        if (granted) {
            votedFor = m.from();
        }
        send(new RequestVoteReply(id, m.from(), currentTerm, granted));
    }

    @Override
    void handleRequestVoteReply(RequestVoteReply m) {
        adopt(m.term());
        if (role != Role.CANDIDATE || m.term() < currentTerm || !m.granted()) {
            return;
        }
        votesGranted.add(m.from());
        if (isMajority(votesGranted.size())) {
            role = Role.LEADER;
            for (String peer : peers) {
                nextIndex.put(peer, lastLogIndex() + 1);
                matchIndex.put(peer, 0);
            }
        }
    }

    private boolean isMajority(int count) {
        return 2 * count > peers.size() + 1;
    }

    @Override
    void clientRequest(String command) {
        if (role == Role.LEADER) {
            log.add(new Entry(currentTerm, command));
        }
    }

    @Override
    void sendAppendEntries(String peer) {
        if (role == Role.LEADER) {
            int prev = nextIndex.get(peer) - 1;
            send(new AppendEntries(
                    id, peer, currentTerm, prev, termAt(prev), log.subList(prev, log.size()), commitIndex));
        }
    }

    @Override
    void handleAppendEntries(AppendEntries m) {
        adopt(m.term());
        if (m.term() < currentTerm) {
            send(new AppendEntriesReply(id, m.from(), currentTerm, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        int index = m.prevLogIndex();
        if (index > lastLogIndex() || termAt(index) != m.prevLogTerm()) {
            send(new AppendEntriesReply(id, m.from(), currentTerm, false, Math.min(lastLogIndex(), index - 1)));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            if (index <= lastLogIndex() && termAt(index) != entry.term()) {
                log.subList(index - 1, log.size()).clear();
            }
            if (index > lastLogIndex()) {
                log.add(entry);
            }
        }
        commitIndex = Math.max(commitIndex, Math.min(m.leaderCommit(), index));
        send(new AppendEntriesReply(id, m.from(), currentTerm, true, index));
    }

    @Override
    void handleAppendEntriesReply(AppendEntriesReply m) {
        adopt(m.term());
        if (role != Role.LEADER || m.term() < currentTerm) {
            return;
        }
        int match = matchIndex.get(m.from());
        if (!m.success()) {
            nextIndex.put(m.from(), Math.max(match + 1, Math.min(nextIndex.get(m.from()), m.matchIndex() + 1)));
            return;
        }
        match = Math.max(match, m.matchIndex());
        matchIndex.put(m.from(), match);
        nextIndex.put(m.from(), match + 1);
        int copies = 1;
        for (int index : matchIndex.values()) {
            copies += index >= match ? 1 : 0;
        }
        if (match > commitIndex && termAt(match) == currentTerm && isMajority(copies)) {
            commitIndex = match;
        }
    }

    @Override
    void restart() {
        role = Role.FOLLOWER;
        commitIndex = 0;
    }
}
