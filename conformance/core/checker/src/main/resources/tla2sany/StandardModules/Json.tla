-------------------------------- MODULE Json --------------------------------
(* The operators of a newer TLC's module Json. The compiler gives them their *)
(* meaning; the bundled TLC cannot evaluate them.                            *)

ToJson(value) == CHOOSE text : TRUE
ToJsonArray(value) == CHOOSE text : TRUE
ToJsonObject(value) == CHOOSE text : TRUE

JsonSerialize(file, value) == CHOOSE isWritten : TRUE
JsonDeserialize(file) == CHOOSE value : TRUE

ndJsonSerialize(file, values) == CHOOSE isWritten : TRUE
ndJsonDeserialize(file) == CHOOSE values : TRUE
=============================================================================
