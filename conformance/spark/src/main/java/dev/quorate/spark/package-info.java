/** Model checks on Apache Spark. Start at {@link dev.quorate.spark.LevelJob}. */
package dev.quorate.spark;
