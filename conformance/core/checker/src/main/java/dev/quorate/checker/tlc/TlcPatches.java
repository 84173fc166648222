package dev.quorate.checker.tlc;

import static dev.quorate.checker.tlc.Patch.argument;
import static dev.quorate.checker.tlc.Patch.before;
import static dev.quorate.checker.tlc.Patch.body;
import static dev.quorate.checker.tlc.Patch.call;
import static dev.quorate.checker.tlc.Patch.instanceOf;
import static dev.quorate.checker.tlc.Patch.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * All changes to the bundled TLC. {@link TlcLoader} loads the patched classes, and {@code TlcRun} puts them on the
 * classpath of TLC's process. The helpers explain each bug, and {@code docs/tlc.md} names TLC's issues.
 */
public final class TlcPatches {
    // Class names have slashes, because that is how the result cache finds the helpers in this class's constant pool.
    private static final String ARGUMENTS = "tlc2/corrections/LazyArguments.";
    private static final String CHARACTERS = "tlc2/corrections/Characters.";
    private static final String CLOSURES = "tlc2/corrections/Closures.";
    private static final String FUNCTIONS = "tlc2/corrections/Functions.";
    private static final String INTERVALS = "tlc2/corrections/Intervals.";
    private static final String SIMULATIONS = "tlc2/corrections/Simulations.";
    private static final String RANDOMS = "tlc2/corrections/Randoms.";
    private static final String SHARED = "tlc2/value/impl/SharedValues.";
    private static final String SETS = "tlc2/corrections/EmptySets.";
    private static final String LIVENESS = "tlc2/tool/liveness/LivenessCorrections.";
    private static final String TREES = "tla2sany/parser/SyntaxTrees.";
    private static final String SAVINGS = "tlc2/tool/impl/Savings.";
    private static final String KEYWORDS = "tlc2/additions/NewKeywords.";
    private static final String COMPOSITION = "tlc2/tool/impl/ActionComposition.";
    private static final String COVERAGE = "tlc2/tool/impl/Coverage.";
    private static final String ERRORS = "tlc2/tool/ErrorReplay.";

    private static final String VALUE = "tlc2/value/impl/";
    private static final String TOOL = "tlc2/tool/impl/Tool.";
    private static final String CONFIGURATION = "tlc2/tool/impl/ModelConfig.";
    private static final String PROCESSOR = "tlc2/tool/impl/SpecProcessor.";
    private static final String SEARCH = "tlc2/tool/ModelChecker.";
    private static final String SIMULATOR = "tlc2/tool/Simulator.";
    private static final String WALKER = "tlc2/tool/SimulationWorker.";
    private static final String LIVE = "tlc2/tool/liveness/";
    private static final String LAZY = VALUE + "LazyValue.";
    private static final String LAMBDA = VALUE + "FcnLambdaValue";
    private static final String INTERVAL = VALUE + "IntervalValue.";
    private static final String EVERY_EVALUATION = TOOL + "evalImpl(";
    private static final String EVAL = "tlc2/tool/ITool.eval";

    /** The numbers are those of the issues of tlaplus/tlaplus. */
    private static final List<Patch> ALL = List.of(
            // 798
            call(TOOL + "evalApplImpl(", LAZY + "setValue", ARGUMENTS + "remember", "this", "s0", "s1"),
            call(TOOL + "evalApplImpl(", LAZY + "getValue", ARGUMENTS + "recall", "this", "s0", "s1"),
            call(TOOL + "evalApplImpl(", "tlc2/tool/EvalControl.isEnabled", ARGUMENTS + "forgetsIn"),
            call(TOOL + "evalApplImpl(", "tla2sany/semantic/LevelNode.getLevel", ARGUMENTS + "level"),
            call(TOOL + "evalApplImpl(", TOOL + "lookup", ARGUMENTS + "lookUp", "s1", "control"),
            call(TOOL + "getNextStatesApplImpl(", LAZY + "getValue", ARGUMENTS + "recallAsAction", "this", "s0", "s1"),
            call(TOOL + "getInitStatesAppl(", LAZY + "getValue", ARGUMENTS + "recallInInit", "this", "ps"),
            // 725
            call(VALUE + "OpLambdaValue.apply(", EVAL, CLOSURES + "evaluate"),
            call(LAMBDA + ".apply(", EVAL, CLOSURES + "evaluate"),
            call(TOOL + "evalApplImpl(", "tlc2/util/Context.branch", CLOSURES + "enterEnabled", "s0"),
            call(LIVE + "LNStateEnabled.eval(", "tlc2/util/Context.branch", CLOSURES + "enterEnabled", "s1"),
            call(
                    "tlc2/tool/impl/SymbolNodeValueLookupProvider.getVal(",
                    "tlc2/util/Context.lookup",
                    CLOSURES + "lookUpArgument"),
            // The test may be one of the CommunityModules' operators that we have in Java.
            instanceOf("tlc2/module/Sequences.SelectSeq(", VALUE + "OpLambdaValue", CLOSURES + "isOperator"),
            // 1145, 1302 and 726
            body(LAMBDA + ".toTuple(", FUNCTIONS + "toTuple", "this"),
            before(LAMBDA + ".toFcnRcd(", FUNCTIONS + "applyExcepts", "this"),
            instanceOf(TOOL + "getInitStatesAppl(", LAMBDA, FUNCTIONS + "isBodyIn", "ps"),
            instanceOf(TOOL + "getNextStatesApplSwitch(", LAMBDA, FUNCTIONS + "isBodyIn", "s0"),
            instanceOf(TOOL + "enabledApplImpl(", LAMBDA, FUNCTIONS + "isBodyIn", "s0"),
            instanceOf(LIVE + "Liveness.astToLiveAppl(", "tlc2/value/IFcnLambdaValue", FUNCTIONS + "isBody"),
            before(VALUE + "FcnRcdValue.deepCopy(", FUNCTIONS + "sort", "this"),
            // 1407
            result(VALUE + "SetOfFcnsValue.equals(", SETS + "areEqual", "this", "obj"),
            result(VALUE + "SetOfFcnsValue.isFinite(", SETS + "areFunctionsFinite", "this"),
            result(VALUE + "SetOfRcdsValue.isFinite(", SETS + "isProductFinite", "this"),
            result(VALUE + "SetOfTuplesValue.isFinite(", SETS + "isProductFinite", "this"),
            result("tlc2/module/Sequences.isFinite(", SETS + "areSequencesFinite", "this.range"),
            // A string passes for the sequence of its letters.
            result("tlc2/module/Sequences.member(", CHARACTERS + "isSequenceIn", "s"),
            result(VALUE + "SetOfTuplesValue.member(", CHARACTERS + "isSequenceIn", "elem"),
            result("tlc2/module/Sequences.Concat(", CHARACTERS + "joined", "s2"),
            result("tlc2/module/TLC.TLCEval(", FUNCTIONS + "evaluated", "val"),
            // SUBSET {} has one enumerator for everybody.
            result(VALUE + "SubsetValue.elementsNormalized(", SETS + "subsets", "this"),
            // 1433
            result(INTERVAL + "elements()", INTERVALS + "elements", "this"),
            body(INTERVAL + "diff(", INTERVALS + "difference", "this", "val"),
            body(INTERVAL + "cap(", INTERVALS + "intersection", "this", "val"),
            body(INTERVAL + "cup(", INTERVALS + "union", "this", "set"),
            body(INTERVAL + "fingerPrint(", INTERVALS + "fingerprint", "this", "fp"),
            result(VALUE + "FcnRcdValue.compareToInterval(", INTERVALS + "compareDomains", "this", "fcn"),
            result(VALUE + "FcnRcdValue.compareOtherInterval(", INTERVALS + "compareDomains", "this", "fcn"),
            // Naturals rounds -1 \div 2 to 0. Integers has the right code.
            body("tlc2/module/Naturals.Divide(", "tlc2/module/Integers.Divide", "x", "y"),
            // A sample is drawn again. This needs the next patch: of two at a method's start, the later one runs first.
            before(
                    PROCESSOR + "processConstantDefns()",
                    "tlc2/additions/KeptValues.evaluate",
                    "this.rootModule",
                    "this.opDefEvaluator"),
            // A constant that uses one of the CommunityModules is evaluated at each use.
            result(
                    "tlc2/tool/impl/SymbolNodeValueLookupProvider.getLevelBound(",
                    "tlc2/additions/Overrides.level",
                    "this",
                    "expr",
                    "c"),
            // An instance sees constants of the spec.
            before(
                    PROCESSOR + "processConstantDefns()",
                    "tlc2/corrections/Instances.find",
                    "this.rootModule",
                    "this.config"),
            call(
                    PROCESSOR + "processConstantDefns(L",
                    "tlc2/tool/impl/WorkerValue.demux(Ltlc2/tool/impl/OpDefEvaluator;Ltla2sany/semantic/OpDefNode;",
                    "tlc2/corrections/Instances.evaluateOnce"),
            // Violations that go unseen.
            before("tlc2/tool/AbstractChecker.setErrState(", ERRORS + "keepFirstError", "this"),
            before(PROCESSOR + "processConfigProps(", "tlc2/corrections/SafetyProperties.begin", "name", "pred"),
            result(
                    PROCESSOR + "processConfigProps(",
                    "tlc2/corrections/SafetyProperties.split",
                    "this",
                    "this.opDefEvaluator"),
            // EXCEPT changes or reads the wrong entry.
            body(VALUE + "FcnRcdValue.takeExcept(Ltlc2", FUNCTIONS + "except", "this", "ex"),
            call(TOOL + "evalApplImpl(", "tlc2/util/Context.cons", "tlc2/corrections/OldValues.bind", "expr"),
            call(EVERY_EVALUATION, "tlc2/util/Context.lookup", "tlc2/corrections/OldValues.lookUp", "expr"),

            // What a VIEW hides goes to disk without being evaluated.
            call(
                    "tlc2/tool/Worker.addElement(",
                    "tlc2/tool/queue/IStateQueue.sEnqueue",
                    "tlc2/corrections/Views.enqueue"),
            call(VALUE + "SetPredValue.write(", VALUE + "Value.write", "tlc2/corrections/Views.write", "this"),
            before("tlc2/tool/queue/StateQueue.enqueue(", "tlc2/corrections/Views.evaluate", "state"),
            // Another name of a variable cannot be assigned.
            result(
                    "tlc2/tool/impl/SymbolNodeValueLookupProvider.getVar(",
                    "tlc2/corrections/Instances.variable",
                    "this",
                    "expr",
                    "c",
                    "cutoff"),
            // 361
            before(PROCESSOR + "processSpec(", SHARED + "forget"),
            before("tlc2/tool/AbstractChecker.<init>(", SHARED + "shareContexts", "tool"),
            before("tlc2/tool/AbstractChecker.setAllValues(", SHARED + "share", "val"),
            before(SIMULATOR + "setAllValues(", SHARED + "share", "val"),
            before(LIVE + "LNState.<init>(", SHARED + "share", "con"),
            before(LIVE + "LNAction.<init>(", SHARED + "share", "con"),
            before(VALUE + "FcnRcdValue.deepNormalize(", SHARED + "sortKeys", "this"),
            result("tlc2/tool/impl/ModelConfig.parseValue(", SHARED + "constant"),
            result(VALUE + "MethodValue.get(Ljava/lang/reflect/Method;I", SHARED + "constant"),
            Patch.makeVolatile(VALUE + "SetPredValue.converted"),
            call(VALUE + "SetPredValue.", VALUE + "SetPredValue.toSetEnum", SHARED + "list"),
            call(VALUE + "SetDiffValue.toSetEnum(", VALUE + "Value.isNormalized", SHARED + "wasSorted"),
            call(VALUE + "SetPredValue.toSetEnum(", VALUE + "SetPredValue.isNormalized", SHARED + "wasSorted"),
            call(VALUE + "SetCapValue.toSetEnum(", VALUE + "SetCapValue.isNormalized", SHARED + "wasSorted"),
            call(VALUE + "SetOfFcnsValue.toSetEnum(", VALUE + "SetOfFcnsValue.isNormalized", SHARED + "wasSorted"),
            call(VALUE + "SetOfRcdsValue.toSetEnum(", VALUE + "SetOfRcdsValue.isNormalized", SHARED + "wasSorted"),
            call(VALUE + "SetOfTuplesValue.toSetEnum(", VALUE + "SetOfTuplesValue.isNormalized", SHARED + "wasSorted"),
            // A string with a backtick ends in the wrong place.
            call(
                    "tla2sany/parser/TLAplusParserTokenManager.jjMoveNfa_2(",
                    "tla2sany/parser/SimpleCharStream.readChar",
                    "tlc2/corrections/Characters.nextOfToken"),
            // Random values.
            before(PROCESSOR + "processSpec(", RANDOMS + "forget"),
            before("tlc2/tool/impl/WorkerValue.demux(", RANDOMS + "watch"),
            call("tlc2/tool/impl/WorkerValue.demux(", "tlc2/value/IValue.mutates", RANDOMS + "needsCopies"),
            call(TOOL + "getActionsAppl(", TOOL + "eval", "tlc2/tool/impl/ActionSplitting.argument"),
            call("tlc2/module/TLC.RandomElement(", VALUE + "Value.toSetEnum", RANDOMS + "candidates", "val"),
            result("tlc2/module/Randomization.RandomSubset(", RANDOMS + "subset", "v2"),
            // A counterexample lacks its last step, or takes one that a constraint excludes.
            call(
                    "tlc2/tool/TLCTrace.printTrace(",
                    "tlc2/tool/TraceApp.getState(Ltlc2/tool/TLCState;",
                    "tlc2/corrections/Counterexamples.step"),
            result(
                    TOOL + "getState(JLtlc2/tool/TLCState;",
                    "tlc2/corrections/Counterexamples.allowedStep",
                    "this",
                    "fp",
                    "s"),
            result(TOOL + "getState(J)", "tlc2/corrections/Counterexamples.allowedStart", "this", "fp"),
            // It is lost with more than 128 workers.
            body(
                    "tlc2/util/BufferedRandomAccessFile.readShortNat(",
                    "tlc2/corrections/Counterexamples.readWorker",
                    "this"),
            // UNCHANGED of a constant is an error.
            call(
                    TOOL + "processUnchangedImpl0Arity(",
                    "util/Assert.fail",
                    ARGUMENTS + "failUnlessConstant",
                    "this",
                    "opNode",
                    "c"),
            // Each worker has its own registers.
            before("tlc2/util/IdThread.setLocalValue(", "tlc2/additions/SearchOperators.noteWrite", "this", "idx"),
            // 742, 604 and 971
            before(LIVE + "LNConj.toDNF(", LIVENESS + "refuseTooManyCases", "this"),
            result(LIVE + "TBPar.isLocallyConsistent(", LIVENESS + "isConsistent", "this"),
            call(LIVE + "TableauDiskGraph.recordNode(", LIVE + "TableauNodePtrTable.put", LIVENESS + "record"),
            // After a check of liveness, a write to the graph's file may be lost.
            body("tlc2/util/BufferedRandomAccessFile.write([BII", LIVENESS + "write", "this", "b", "off", "len"),
            // Two threads read that file for a counterexample.
            Patch.synchronize(LIVE + "AbstractDiskGraph.getNode(JIJ"),
            Patch.synchronize(LIVE + "AbstractDiskGraph.getNodeFromDisk("),
            // Two successors may have values that cannot be compared.
            call("tlc2/util/SetOfStates.put(J", "java/lang/Object.equals", LIVENESS + "areEqual"),
            // The tableau ignores a negated temporal formula.
            result(LIVE + "Liveness.parseLiveness(", LIVENESS + "withNegatedAtoms"),
            // The parser's level of a formula may be too low.
            body(
                    LIVE + "Liveness.astToLive(Ltlc2/tool/ITool;Ltla2sany/semantic/ExprNode;Ltlc2/util/Context;I",
                    LIVENESS + "atom",
                    "tool",
                    "expr",
                    "con",
                    "level"),
            call(LIVE + "Liveness.astToLiveAppl(", EVAL, LIVENESS + "argument", "expr"),
            call(LIVE + "Liveness.astToLiveAppl(", "tlc2/tool/ITool.contexts", LIVENESS + "bounds"),
            // 1224
            before(
                    "pcal/ParseAlgorithm.SubstituteInStmt(",
                    "tlc2/corrections/Macros.refuseCapture",
                    "stmt",
                    "args",
                    "params"),
            // 1524
            call(
                    "pcal/PcalFixIDs.FixCallGoto(",
                    "pcal/PcalSymTab.UseThis",
                    "tlc2/corrections/CallGotos.renamed",
                    "ast"),
            // Simulations.
            call("tlc2/module/TLC.TLCSet(", "tlc2/tool/AbstractChecker.stop", "tlc2/additions/SearchOperators.stop"),
            before(SIMULATOR + "<init>(", RANDOMS + "beginSimulation", "seed"),
            before(WALKER + "randomNextStates(", SIMULATIONS + "settle", "state"),
            call(SIMULATOR + "simulate(", "tlc2/tool/ITool.getInitStates", SIMULATIONS + "initialStates"),
            call(SIMULATOR + "printBehavior(", "tlc2/tool/ITool.getState", "tlc2/corrections/Counterexamples.step"),
            call(SIMULATOR + "printBehavior(", "tlc2/tool/TLCState.fingerPrint", SIMULATIONS + "fingerprint"),
            call(
                    SIMULATOR + "printBehavior(",
                    "tlc2/output/StatePrinter.printState(Ltlc2/tool/TLCStateInfo;",
                    SIMULATIONS + "print"),
            call(SIMULATOR + "<init>(", "tlc2/tool/ITool.livenessIsTrue", SIMULATIONS + "skipsLiveness"),
            call(WALKER + "randomNextStates(", "tlc2/tool/ITool.getNextStates", SIMULATIONS + "nextStates"),
            result(WALKER + "randomNextStates(", SIMULATIONS + "chosen"),
            // Strings beyond ASCII.
            argument(
                    "tla2sany/parser/SimpleCharStream.<init>(Ljava/io/InputStream;III",
                    "java/io/InputStreamReader.<init>",
                    CHARACTERS + "encoding"),
            result("tlc2/util/FP64.Extend(JLjava/lang/String;", CHARACTERS + "fingerprint", "s"),
            call("util/UniqueString.write(", "java/lang/String.length", CHARACTERS + "length"),
            call("util/UniqueString.write(", "util/IDataOutputStream.writeString", CHARACTERS + "write"),
            call("util/UniqueString.read(", "util/IDataInputStream.readString", CHARACTERS + "read"),
            // No bugs: what newer versions have.
            call(
                    PROCESSOR + "processSpec(",
                    "tlc2/tool/impl/TLAClass.loadClass",
                    "tlc2/additions/Overrides.loadClass",
                    "this.moduleTbl",
                    "this.defns",
                    "this.toolId",
                    "this.resolver"),
            call(LAMBDA + ".<init>(", "tlc2/tool/TLCState.copy", "tlc2/additions/SearchOperators.copy"),
            call(VALUE + "SetPredValue.<init>(", "tlc2/tool/TLCState.copy", "tlc2/additions/SearchOperators.copy"),
            result("tlc2/module/Strings.member(", "tlc2/additions/FileOperators.isString", "val"),
            before(CONFIGURATION + "parse(", KEYWORDS + "forget"),
            call(
                    CONFIGURATION + "getNextToken(",
                    "tla2sany/parser/TLAplusParserTokenManager.getNextToken",
                    KEYWORDS + "nextToken"),
            before(PROCESSOR + "processConfig(", KEYWORDS + "checkNames", "this.defns", "this.config"),
            result(SEARCH + "modelCheckImpl(", KEYWORDS + "checkPostconditions", "this"),
            call(
                    "tlc2/tool/impl/FastTool.getNextStatesAppl(",
                    "tlc2/tool/impl/FastTool.getNextStatesApplImpl",
                    COMPOSITION + "getNextStates"),
            call(
                    "tlc2/tool/impl/CallStackTool.getNextStatesAppl(",
                    "tlc2/tool/impl/CallStackTool.getNextStatesApplImpl",
                    COMPOSITION + "getNextStates"),
            result(SEARCH + "getStatesGenerated(", COMPOSITION + "generated"),
            // No wrong results: an error gets its trace and its place.
            call("tlc2/tool/Worker.run(", "tlc2/output/MP.printError", ERRORS + "printWithTrace", "curState"),
            before(
                    SIMULATOR + "printBehavior(Ltlc2/tool/TLCState;",
                    ERRORS + "keepLastStep",
                    "this.tool",
                    "state",
                    "stateTrace"),
            before("tlc2/tool/FingerprintException.getNewHead(", ERRORS + "keepCalls"),
            // No bug: the number of states decides when liveness is checked.
            call(SEARCH + "doPeriodicWork(", LIVE + "ILiveCheck.doLiveCheck", "tlc2/tool/EarlyLiveness.isDueByClock"),
            call(
                    "tlc2/tool/Worker.run(",
                    "tlc2/tool/queue/IStateQueue.sDequeue",
                    "tlc2/tool/EarlyLiveness.dequeue",
                    "this.tlc"),
            call(
                    "tlc2/tool/Worker.doNextCheckLiveness(",
                    LIVE + "ILiveCheck.addNextState",
                    "tlc2/tool/EarlyLiveness.add"),
            // No bugs: what a search has covered.
            before(CONFIGURATION + "parse(", COVERAGE + "forget"),
            result(TOOL + "<init>(Ljava/lang/String;Ljava/lang/String;Ljava/lang/String;", COVERAGE + "begin", "this"),
            before(TOOL + "getActionsAppl(", COVERAGE + "beforeSplit", "next", "this.actionVec"),
            result(TOOL + "getActionsAppl(", COVERAGE + "afterSplit", "next", "this.actionVec"),
            call(
                    TOOL + "getNextStatesAllAssigned(",
                    TOOL
                            + "eval(Ltla2sany/semantic/SemanticNode;Ltlc2/util/Context;Ltlc2/tool/TLCState;Ltlc2/tool/TLCState;",
                    COVERAGE + "evaluate"),
            before("tlc2/module/Randomization.Random", RANDOMS + "note"),
            before("tlc2/module/TLC.RandomElement(", RANDOMS + "note"),
            result(EVERY_EVALUATION, "tlc2/additions/LogLines.evaluated", "this", "expr", "c", "s0", "control"),
            // No bug: the time limit. Nearly every long evaluation creates values.
            before(VALUE + "Value.<init>(", "dev/quorate/checker/tlc/TimeLimit.check"),
            // No bugs: these only save time.
            call(
                    "tla2sany/modanalyzer/ParseUnit.parseFile(",
                    "tla2sany/st/ParseTree.parse",
                    TREES + "parse",
                    "this.nis"),
            before("util/InternTable.put(Ljava/lang/String;", TREES + "note", "str"),
            call(VALUE + "MethodValue.<init>(", "java/lang/invoke/MethodHandle.asSpreader", SAVINGS + "spreader", "md"),
            body(VALUE + "FcnRcdValue.select(Ltlc2", FUNCTIONS + "select", "this", "arg"),
            body("util/TLAFlightRecorder.message(", SAVINGS + "unrecorded", "message"),
            body("util/TLAFlightRecorder.progress(", SAVINGS + "unrecordedProgress"),
            // No bug: the check of a log does not list the values of a quantifier.
            call(TOOL + "getActionsAppl(", TOOL + "contexts", "tlc2/tool/impl/ActionSplitting.contexts"));

    private static final Map<String, List<Patch>> BY_CLASS = ALL.stream().collect(Collectors.groupingBy(Patch::type));
    private static final Map<String, byte[]> PATCHED = new ConcurrentHashMap<>();

    private TlcPatches() {}

    /** The patched code of a class, whose name has slashes; empty if it has no patches. */
    static Optional<byte[]> code(String type) {
        return Optional.ofNullable(BY_CLASS.get(type))
                .map(patches -> PATCHED.computeIfAbsent(type, each -> Patch.apply(each, patches)));
    }

    /** Writes all patched classes to a folder, which must come before TLC on a classpath. */
    public static void write(Path folder) throws IOException {
        for (String type : BY_CLASS.keySet()) {
            Path file = folder.resolve(type + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, code(type).orElseThrow());
        }
    }
}
