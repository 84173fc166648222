/** What searches of untrusted code share: they end a call that hangs, and shrink a failure. */
package dev.quorate.harness.search;
