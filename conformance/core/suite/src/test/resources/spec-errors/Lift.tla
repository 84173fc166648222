---- MODULE Lift ----
\* A lift that goes up and drops to the first floor. Each test picks one of the mistakes below.
EXTENDS Naturals, Sequences, TLC
CONSTANT Top
VARIABLES floor, load
vars == <<floor, load>>
ASSUME Top \in Nat
ASSUME Tall ==
    Top > 1
ASSUME 6 \div (5 - Top) > 0

Init == floor = 0 /\ load = 0
Up(by) == floor < Top /\ floor' = floor + by /\ UNCHANGED load
Drop == floor = Top /\ floor' = 1 /\ UNCHANGED load
Next == Drop \/ \E by \in {1} : Up(by)
Idle == Init /\ [][Next]_vars
Spec == Idle /\ WF_vars(Next)
Home == []<>(floor = 0)
Leaves == <>(floor = 1)

sign == [at \in 0..1 |-> at]
Store == INSTANCE Shelf WITH slot <- floor
RECURSIVE Weight(_)
Weight(at) == IF at = 2 THEN 1 + Weight(at) ELSE 0

Anywhere == floor \in 0..2 /\ load = sign[floor]
Unloaded == floor = 0
Asserting == Next /\ Assert(floor < 2, <<"too high", floor>>)
Fetching == Store!Fetch /\ UNCHANGED load
Weighing == floor' = floor + 1 /\ load' = Weight(floor)
Loading == floor' = floor + 1 /\ load' = 1073741824 * floor
Forgetting == Up(1) \/ (floor = 2 /\ floor' = 0)
Signed == sign[floor] >= 0
Labelled == LET label == [text |-> floor] IN
    floor < 2 \/ label.colour = 1
SignedSteps == [][sign[floor'] >= 0]_vars
SignedAgain == []<>(sign[floor] = 0)
Signs == <<sign[floor], load>>

Chatting == Next /\ \A i \in 1..100 : PrintT(<<floor, i>>)
Relabelling == Next /\ [sign EXCEPT ![floor + 7] = 1] = sign
Greeting == PrintT("doors close") /\ Init
Inside == floor <= Top \/ Print("through the roof", FALSE)
====
