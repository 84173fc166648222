---- MODULE Shelf ----
EXTENDS Naturals, Sequences
VARIABLE slot
Top(boxes) ==
    Head(boxes)
Fetch == slot' = IF slot = 2 THEN Top(<<>>) ELSE slot + 1
====
