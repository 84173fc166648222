package dev.quorate.zab.zookeeper;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.core.Sets;
import dev.quorate.zab.zookeeper.ServerMessage.Connectivity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class SurvivingCliqueProperties {
    /** Links are cut at random, in each direction, except among a bare majority. */
    @Property
    void aQuorumAgreesOnItsClique(@ForAll @IntRange(min = 1, max = 9) int size, @ForAll Random random) {
        List<NodeId> servers = new ArrayList<>(
                IntStream.range(0, size).mapToObj(i -> new NodeId("n" + i)).toList());
        Collections.shuffle(servers, random);
        List<NodeId> healthy = servers.subList(0, size / 2 + 1);
        double loss = random.nextDouble();
        Map<NodeId, Set<NodeId>> hears = new HashMap<>();
        for (NodeId n : servers) {
            hears.put(
                    n,
                    servers.stream()
                            .filter(p ->
                                    !p.equals(n) && (healthy.containsAll(List.of(n, p)) || random.nextDouble() > loss))
                            .collect(Collectors.toSet()));
        }

        Map<NodeId, Integer> failures = servers.stream().collect(Collectors.toMap(n -> n, n -> random.nextInt(3)));
        int worstHealthy = healthy.stream().mapToInt(failures::get).max().orElseThrow();
        Map<Set<NodeId>, Set<NodeId>> chosenBy = new HashMap<>();
        for (NodeId n : servers) {
            Map<NodeId, Connectivity> reports = hears.get(n).stream()
                    .collect(Collectors.toMap(
                            p -> p, p -> new Connectivity(p, Set.of(n), hears.get(p), failures.get(p))));
            SurvivingClique.of(n, failures.get(n), reports, Set.copyOf(servers))
                    .ifPresent(clique -> chosenBy.computeIfAbsent(clique, none -> new HashSet<>())
                            .add(n));
        }

        for (Set<NodeId> clique : chosenBy.keySet()) {
            assertTrue(2 * clique.size() > size, clique::toString);
            assertTrue(clique.stream().allMatch(n -> Sets.plus(hears.get(n), n).containsAll(clique)), hears::toString);
        }
        assertTrue(
                chosenBy.keySet().stream()
                        .filter(clique -> clique.stream().allMatch(n -> failures.get(n) <= worstHealthy))
                        .anyMatch(clique -> chosenBy.get(clique).equals(clique)),
                hears::toString);
    }
}
