package dev.quorate.suite.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.core.Command;
import dev.quorate.harness.scenario.ScenarioFile;
import dev.quorate.harness.trace.Clients;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the clients of a scenario are told. */
class ClientsTest {
    /** LEADS stands for an election of n1, and SPREADS for one round of AppendEntries. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
            raft ! LEADS; propose n1 a; SPREADS                                    ! WAITS ANSWERED
            raft ! LEADS; propose n1 a; partition n1; SPREADS                      ! WAITS
            raft ! LEADS; propose n1 a; cut n1 n2; SPREADS                         ! WAITS ANSWERED
            raft ! LEADS; propose n1 a; cut n1 n2; cut n3 n1; SPREADS              ! WAITS
            raft ! LEADS; propose n1 a; cut n1 *; heal n3 n1; SPREADS              ! WAITS ANSWERED
            raft ! LEADS; propose n1 a; give-up n1; SPREADS                        ! WAITS UNANSWERED
            raft ! LEADS; propose n1 a; crash n2; SPREADS                          ! WAITS ANSWERED
            raft ! LEADS; propose n1 a; append n1 *; crash n1; stabilize           ! WAITS UNANSWERED
            raft ! LEADS; propose n2 a                                             ! REFUSED
            gossip ! write n1 a; read n1; read n2                                  ! ANSWERED ANSWERED=a ANSWERED
            abd ! write n1 a; stabilize; partition n3; read n3; read n2; stabilize ! WAITS ANSWERED=a WAITS WAITS ANSWERED=a
            basic-paxos ! propose n1 a; propose n2 b; start n2; stabilize          ! WAITS WAITS ANSWERED=b ANSWERED=b
            """)
    void aClientKnowsOnlyWhatItsNodeTellsIt(String protocol, String steps, String told) {
        String lines = steps.replace("LEADS", "timeout n1; stabilize")
                .replace("SPREADS", "append n1 *; stabilize")
                .replace("; ", "\n");
        Trace trace = ScenarioFile.of("my.txt", "protocol " + protocol + "\nnodes n1 n2 n3\n" + lines)
                .play()
                .trace()
                .get();
        assertEquals(
                told,
                Clients.of(trace).stream()
                        .flatMap(List::stream)
                        .map(request -> request.status()
                                + request.answer()
                                        .map(Command::name)
                                        .map("="::concat)
                                        .orElse(""))
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aClientOfANodeInAnImpossibleStateDoesNotVanish() {
        Trace trace = Itf.read(Repository.TRACES.named("dns-cache/ill-typed"));
        assertEquals(
                List.of(Clients.Status.WAITS, Clients.Status.UNKNOWN),
                Clients.of(trace).stream()
                        .flatMap(List::stream)
                        .map(Clients.Request::status)
                        .toList());
    }
}
