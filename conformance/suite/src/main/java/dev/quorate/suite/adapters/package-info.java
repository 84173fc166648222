/** Our own cores as the judge sees them. {@link dev.quorate.suite.adapters.OwnCore} lists them. */
package dev.quorate.suite.adapters;
