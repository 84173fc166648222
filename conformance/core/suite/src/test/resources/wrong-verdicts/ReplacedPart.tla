---- MODULE ReplacedPart ----
EXTENDS LazyBase
CONSTANT Ok(_)
Safe(v) == Ok(v)
====
