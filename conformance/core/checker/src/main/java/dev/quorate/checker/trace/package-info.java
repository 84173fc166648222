/** Traces: behaviours of a spec, state by state, in the format ITF (Apalache's ADR-015). */
package dev.quorate.checker.trace;
