/**
 * The specs, their models, and the result that each model must give.
 *
 * <p>A model is a TLC configuration file. Tags in its comments state the expected verdict and the exact number of
 * states; {@link dev.quorate.checker.model.Tags} lists all tags. Start at {@link
 * dev.quorate.checker.model.Catalog}.
 */
package dev.quorate.checker.model;
