package dev.quorate.zab.complete;

import dev.quorate.zab.Zxid;

/**
 * A follower as its leader knows it.
 *
 * @param zxid in the stages {@link Stage#ANSWERED} and {@link Stage#ACCEPTED}, the last transaction in the follower's
 *     history; in stage {@link Stage#SYNCHRONIZING}, the last one that it was sent, if it was sent several batches at
 *     once; in stage {@link Stage#ACTIVE}, the last transaction of the leader's history that it has on disk
 */
public record Learner(Stage stage, Zxid zxid) {}
