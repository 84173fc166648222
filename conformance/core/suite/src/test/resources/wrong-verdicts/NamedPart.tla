---- MODULE NamedPart ----
EXTENDS Unnamed
====
