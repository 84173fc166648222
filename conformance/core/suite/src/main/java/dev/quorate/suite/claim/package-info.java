/**
 * Claims of textbooks and papers, each with the command that decides it.
 *
 * <p>Start at {@link dev.quorate.suite.claim.Claims}, which reads {@code specs/claims.yaml}.
 */
package dev.quorate.suite.claim;
