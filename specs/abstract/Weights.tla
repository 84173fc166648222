------------------------------- MODULE Weights ------------------------------
(***************************************************************************)
(* Weighted choices for TLC's simulation mode. With equal chances, a       *)
(* cluster would do little but restart and time out. The idea is from      *)
(* microsoft/CCF (SIMccfraft.tla).                                         *)
(***************************************************************************)
LOCAL INSTANCE Naturals
LOCAL INSTANCE Sequences
LOCAL INSTANCE TLC

\* An option is a pair: a weight, and a set of events. These are the events of a random one.
LOCAL Winner(options) ==
    LET sum[i \in 0..Len(options)] == IF i = 0 THEN 0 ELSE sum[i - 1] + options[i][1]
        Holder(ticket) == CHOOSE i \in DOMAIN options : ticket \in sum[i - 1] + 1..sum[i]
    IN  UNION {options[Holder(ticket)][2] : ticket \in {RandomElement(1..sum[Len(options)])}}

\* A set with one random event. TLC would evaluate a LET again for each use, so `open` is a bound
\* variable.
Draw(options) ==
    {RandomElement(Winner(open)) : open \in {SelectSeq(options, LAMBDA option : \E e \in option[2] : TRUE)}}

\* A drawn event may be disabled. TLC makes an action of each attempt, and tries actions until one
\* is enabled. That is much faster than asking ENABLED.
Attempts == 1..5000

\* The options of a network that is a set. It keeps a message that has arrived, so the next step
\* usually loses this message.
NetworkOptions(messages, last) ==
    << <<300, {[type |-> "Receive", node |-> m.to, message |-> m] : m \in messages}>>,
       <<10, [type : {"Lose"}, message : messages]>>,
       <<4000, [type : {"Lose"}, message : IF last.type = "Receive" THEN {last.message} ELSE {}]>> >>
=============================================================================
