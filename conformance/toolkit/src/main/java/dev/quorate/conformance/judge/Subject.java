package dev.quorate.conformance.judge;

import dev.quorate.conformance.check.Watchdog;
import dev.quorate.conformance.judge.adapter.Adapter;
import dev.quorate.conformance.judge.adapter.Traits;
import dev.quorate.conformance.judge.rules.Rules;

/** The implementation that is judged, and the watchdog over its calls. */
record Subject(Rules rules, Adapter.Factory factory, Traits traits, Watchdog<JudgedRun> watchdog) {}
