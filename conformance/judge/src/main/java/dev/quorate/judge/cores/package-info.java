/** Our own cores as the judge sees them. {@link dev.quorate.judge.cores.OwnCore} lists them. */
package dev.quorate.judge.cores;
