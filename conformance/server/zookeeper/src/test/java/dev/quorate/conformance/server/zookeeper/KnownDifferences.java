package dev.quorate.conformance.server.zookeeper;

import dev.quorate.server.zookeeper.ExtremeRequest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips the few of ZooKeeper's tests that Quorate does not pass, and says why. JUnit finds this class by itself. */
public final class KnownDifferences implements ExecutionCondition {
    /** The flags of a container. The next two numbers stand for a time to live. */
    private static final int CONTAINER = 4;

    /** The requests that leave the connection open, and concern only the tree and its watches. */
    private static final Set<Integer> COMPARED = Set.of(
            OpCode.create,
            OpCode.create2,
            OpCode.createTTL,
            OpCode.delete,
            OpCode.setData,
            OpCode.setACL,
            OpCode.exists,
            OpCode.getData,
            OpCode.getACL,
            OpCode.getChildren,
            OpCode.getChildren2,
            OpCode.getEphemerals,
            OpCode.getAllChildrenNumber,
            OpCode.sync,
            OpCode.multi,
            OpCode.multiRead,
            OpCode.addWatch,
            OpCode.checkWatches,
            OpCode.removeWatches,
            OpCode.setWatches,
            OpCode.setWatches2);

    private static final String PLANTED = "the test plants a fault in ZooKeeper's own server";

    private static final String LIMITS = "the test sets a limit inside ZooKeeper's own server";

    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry("ClientTest#testPathValidation", PLANTED),
            Map.entry("ChrootClientTest#testPathValidation", PLANTED),
            Map.entry(
                    "DigestAuthDisabledTest#testDigestAuthDisabledTriggersAuthFailed",
                    "Quorate has no option that disables passwords"),
            Map.entry(
                    "FourLetterWordsTest#testFourLetterWords",
                    "Quorate has no words to reset statistics or trace requests"),
            Map.entry(
                    "FourLetterWordsTest#testSetTraceMask",
                    "Quorate has no words to reset statistics or trace requests"),
            Map.entry("MultiOperationTest#testMultiReadLimitsDisabled", LIMITS),
            Map.entry("MultiOperationTest#testMultiReadOpCountLimitAtBoundaryAllowed", LIMITS),
            Map.entry("MultiOperationTest#testMultiReadOpCountLimitRejected", LIMITS),
            Map.entry("MultiOperationTest#testMultiReadResponseByteLimitRejected", LIMITS),
            Map.entry("MultiOperationTest#testMultiReadResponseByteLimitUnderBudgetAllowed", LIMITS));

    /**
     * Whether ZooKeeper and Quorate must answer a request in the same way. The exceptions are requests that no client
     * sends and that ZooKeeper handles by accident, its configuration, which a single server keeps empty, and the scheme
     * x509, which it knows only with TLS.
     */
    static boolean isComparable(ExtremeRequest request) {
        boolean isMulti = request.type() == OpCode.multi;
        return COMPARED.contains(request.type())
                && !request.toString().contains(ZooDefs.CONFIG_NODE)
                && request.body().stream().allMatch(part -> isComparable(part, isMulti));
    }

    private static boolean isComparable(Record part, boolean isInMulti) {
        // The server deletes containers, and znodes whose time has run out, at a time of its choice.
        return switch (part) {
            case CreateRequest create ->
                hasKnownIds(create.getAcl())
                        && (isInMulti
                                ? create.getFlags() >= 0 && create.getFlags() < CONTAINER
                                : create.getFlags() != CONTAINER);
            case CreateTTLRequest create -> {
                boolean hasTime = create.getFlags() == CONTAINER + 1 || create.getFlags() == CONTAINER + 2;
                yield hasTime
                        ? hasKnownIds(create.getAcl()) && (create.getTtl() <= 0 || create.getTtl() >= Integer.MAX_VALUE)
                        : !isInMulti && create.getTtl() >= 0;
            }
            case SetACLRequest set -> hasKnownIds(set.getAcl());
            case SetWatches set ->
                Stream.of(set.getDataWatches(), set.getExistWatches(), set.getChildWatches())
                        .allMatch(KnownDifferences::isComplete);
            case SetWatches2 set ->
                Stream.of(
                                set.getDataWatches(),
                                set.getExistWatches(),
                                set.getChildWatches(),
                                set.getPersistentWatches(),
                                set.getPersistentRecursiveWatches())
                        .allMatch(KnownDifferences::isComplete);
            case null, default -> !(part instanceof GetAllChildrenNumberRequest count && "".equals(count.getPath()));
        };
    }

    private static boolean hasKnownIds(List<ACL> acl) {
        return acl != null
                && acl.stream()
                        .allMatch(entry -> entry.getId().getScheme() != null
                                && entry.getId().getId() != null
                                && !entry.getId().getScheme().equals("x509"));
    }

    private static boolean isComplete(List<String> paths) {
        return paths != null && paths.stream().allMatch(Objects::nonNull);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getTestMethod()
                .map(method -> REASONS.get(context.getRequiredTestClass().getSimpleName() + "#" + method.getName()))
                .map(ConditionEvaluationResult::disabled)
                .orElse(ConditionEvaluationResult.enabled("expected to pass"));
    }
}
