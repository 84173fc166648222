package dev.quorate.toolkit.driver;

import static dev.quorate.toolkit.driver.SmallSpecs.assertHas;
import static dev.quorate.toolkit.driver.SmallSpecs.failure;
import static dev.quorate.toolkit.driver.SmallSpecs.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.quorate.checker.model.BadInputException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which method carries out an action. A test that calls another one, or none, would pass wrong code. */
@SuppressWarnings("unused") // The toolkit finds the methods by their names.
class MethodsTest {
    private static final String ACCOUNT = """
            VARIABLE balance
            Init == balance = 0
            Change(to) == to \\in 0..2 /\\ balance' = to
            Deposit(n) == Change(balance + n)
            Withdraw(n) == n <= balance /\\ Change(balance - n)
            Get == UNCHANGED balance
            Next == Get \\/ \\E n \\in 1..2 : Deposit(n) \\/ Withdraw(n)
            """;
    private static final String WITH_RESULT = ACCOUNT + "GetResult == balance\n";

    @TempDir
    private Path folder;

    static class Account {
        record State(int balance) {}

        int balance;

        void deposit(int n) {
            change(balance + n);
        }

        void withdraw(int n) {
            change(balance - n);
        }

        private void change(int to) {
            balance = to >= 0 && to <= 2 ? to : balance;
        }

        State state() {
            return new State(balance);
        }
    }

    @Test
    void aPrivateHelperIsNotCalledInsteadOfTheMethodsThatUseIt() {
        class Wrong extends Account {
            @Override
            void withdraw(int n) {
                deposit(n);
            }
        }
        spec(folder, ACCOUNT).isFollowedBy(Account::new);
        assertHas("withdraw", failure(spec(folder, ACCOUNT), Wrong::new));
    }

    @Test
    void methodsForAnActionAndItsPartAreRefused() {
        class Both extends Account {
            void change(int to) {}
        }
        assertHas("has methods for both Deposit and its part Change", refusal(ACCOUNT, Both::new));
    }

    @Test
    void aMethodWithWrongParametersOrAPrivateOneIsNamed() {
        class Misfit {
            void deposit() {}

            private void withdraw(int n) {}

            private void change(int to) {}

            Account.State state() {
                return new Account.State(0);
            }
        }
        String refusal = refusal(ACCOUNT, Misfit::new);
        assertHas("// instead of deposit()", refusal);
        assertHas("// instead of the private withdraw(int)", refusal);
    }

    @Test
    void anActionThatIsAlsoAPartOfAnotherIsTestedBesideIt() {
        String register = """
                VARIABLE balance
                Init == balance = 0
                Put(n) == balance' = n
                Clear == Put(0)
                Next == Clear \\/ \\E n \\in 1..2 : Put(n)
                """;
        class OnlyPut extends Account {
            void put(int n) {
                balance = n;
            }
        }
        class Wrong extends OnlyPut {
            void clear() {
                balance = 1;
            }
        }
        assertHas("no method, but its parts have: Clear", spec(folder, register).isFollowedBy(OnlyPut::new));
        assertHas("clear does not do what the spec does", failure(spec(folder, register), Wrong::new));
    }

    @Test
    void theReportNamesAnOverloadThatWasNotCalled() {
        class Twice extends Account {
            void deposit(String n) {}
        }
        assertHas("never carried out: Deposit(String)", spec(folder, ACCOUNT).isFollowedBy(Twice::new));
    }

    @Test
    void anOverriddenGenericMethodIsNoOverload() {
        abstract class Generic<T> extends Account {
            abstract void put(T n);
        }
        class Register extends Generic<Integer> {
            @Override
            void put(Integer n) {
                balance = n;
            }
        }
        Spec spec = spec(folder, "VARIABLE balance\nInit == balance = 0\nPut(n) == balance' = n\nNext == Put(1)\n");
        assertEquals(Set.of("Put"), spec.isFollowedBy(Register::new).actions().keySet());
    }

    sealed interface Shown {
        record State(int balance) implements Shown {}
    }

    @Test
    void theStateMayImplementASealedInterface() {
        class Sealed {
            void get() {}

            Shown.State state() {
                return new Shown.State(0);
            }
        }
        spec(folder, "VARIABLE balance\nInit == balance = 0\nGet == UNCHANGED balance\nNext == Get\n")
                .isFollowedBy(Sealed::new);
    }

    @Test
    void aReadNeedsAMethodIfTheSpecDefinesItsResult() {
        assertHas("has no method for the action Get", refusal(WITH_RESULT, Account::new));
        assertHas("never carried out: Get", spec(folder, ACCOUNT).isFollowedBy(Account::new));
    }

    @Test
    void aReadThatNextLeavesOutIsRefused() {
        class Wrong extends Account implements Reads {}
        assertHas("get was never called", refusal(WITH_RESULT.replace("Next == Get \\/", "Next =="), Wrong::new));
    }

    interface Reads {
        default int get() {
            return 42;
        }
    }

    @Test
    void aDefaultMethodIsCalled() {
        class Wrong extends Account implements Reads {}
        assertHas("get returns 42", failure(spec(folder, WITH_RESULT), Wrong::new));
    }

    @Test
    void theReportSaysThatAVoidMethodHasNoResultToCompare() {
        class Silent extends Account {
            void get() {}
        }
        assertEquals(
                Set.of("GetResult"),
                spec(folder, WITH_RESULT).isFollowedBy(Silent::new).notCompared());
    }

    private String refusal(String text, Supplier<?> code) {
        return assertThrows(BadInputException.class, () -> spec(folder, text).isFollowedBy(code))
                .getMessage();
    }
}
