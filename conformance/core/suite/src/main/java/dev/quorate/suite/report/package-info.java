/**
 * Writes {@link dev.quorate.checker.verdict.Result}s: as text, as pages for people, and as JUnit XML and SARIF for CI systems.
 *
 * <p>Start at {@link dev.quorate.suite.report.ResultOf}, which says what each kind of result contains.
 */
package dev.quorate.suite.report;
