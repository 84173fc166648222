-------------------------------- MODULE Json --------------------------------
(* The operators of a newer TLC's module Json, for the bundled TLC.          *)
(* The class tlc2.additions.FileOperators gives them their meaning.          *)

ToJson(value) == CHOOSE text : TRUE
ToJsonArray(value) == CHOOSE text : TRUE
ToJsonObject(value) == CHOOSE text : TRUE

JsonSerialize(file, value) == CHOOSE isWritten : TRUE
JsonDeserialize(file) == CHOOSE value : TRUE

ndJsonSerialize(file, values) == CHOOSE isWritten : TRUE
ndJsonDeserialize(file) == CHOOSE values : TRUE
=============================================================================
