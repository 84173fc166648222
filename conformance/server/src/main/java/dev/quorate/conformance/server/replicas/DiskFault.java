package dev.quorate.conformance.server.replicas;

/** A fault that can strike in one step of a {@link FaultyDisk}. */
public enum DiskFault {
    /**
     * The machine loses power. Each sector of 512 bytes keeps the state that it had at some time since it was last
     * forced. Renames, new files and deletions that were not forced may be lost.
     */
    POWER_LOSS,

    /**
     * The process is killed. The disk keeps everything that was written. Only a part of the current write may be there.
     */
    KILL,

    /**
     * The operation fails. A write has written some of its bytes. A force has written only some of the changes; a read
     * still returns all of them, but another force does not write them again.
     */
    FAILURE,

    /**
     * The disk is full. A write has written some of its bytes. Operations that need no space, such as deletions,
     * succeed.
     */
    FULL
}
