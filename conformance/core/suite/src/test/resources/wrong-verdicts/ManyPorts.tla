---- MODULE ManyPorts ----
EXTENDS Naturals
VARIABLE free
Spec == free = {1} /\ [][free' = free \cup (1024..65535)]_free
Inv == 80 \notin free
====
