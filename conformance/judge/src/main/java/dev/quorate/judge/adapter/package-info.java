/**
 * What an adapter sees of the judge. Start with {@link dev.quorate.judge.adapter.Adapter}.
 *
 * <p>Nodes are numbered from 1, and so are the entries of a log.
 */
package dev.quorate.judge.adapter;
